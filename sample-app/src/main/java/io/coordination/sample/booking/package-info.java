/** A booking as a state machine that all instances share, with a guard and transitions that are rolled back. */
@NullMarked
package io.coordination.sample.booking;

import org.jspecify.annotations.NullMarked;

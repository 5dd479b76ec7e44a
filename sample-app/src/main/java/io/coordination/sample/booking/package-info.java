/** A booking as a state machine, with a guard and a transition that is rolled back. */
@NullMarked
package io.coordination.sample.booking;

import org.jspecify.annotations.NullMarked;

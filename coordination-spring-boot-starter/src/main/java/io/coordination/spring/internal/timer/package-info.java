/** Timers, and the timeouts of shared states. */
@NullMarked
package io.coordination.spring.internal.timer;

import org.jspecify.annotations.NullMarked;

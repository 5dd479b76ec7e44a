/** Fires the timers and state timeouts of an application under test, without waiting. */
@NullMarked
package io.coordination.test.timer;

import org.jspecify.annotations.NullMarked;

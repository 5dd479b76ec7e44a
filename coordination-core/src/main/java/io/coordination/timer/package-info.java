/** Timers: durable messages that enter their topic later, unless they are cancelled. */
@NullMarked
package io.coordination.timer;

import org.jspecify.annotations.NullMarked;

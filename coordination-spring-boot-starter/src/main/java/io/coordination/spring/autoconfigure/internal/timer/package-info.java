/** The beans of timers and of state timeouts. */
@NullMarked
package io.coordination.spring.autoconfigure.internal.timer;

import org.jspecify.annotations.NullMarked;

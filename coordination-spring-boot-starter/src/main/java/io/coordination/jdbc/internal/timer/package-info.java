/** The statements that set and fire timers. */
@NullMarked
package io.coordination.jdbc.internal.timer;

import org.jspecify.annotations.NullMarked;

/** The timers behind the timeouts of shared states. */
@NullMarked
package io.coordination.state.internal;

import org.jspecify.annotations.NullMarked;

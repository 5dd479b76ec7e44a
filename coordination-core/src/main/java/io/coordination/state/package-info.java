/**
 * Atomic state machines. A {@link io.coordination.state.StateDefinition} declares the allowed transitions, and an
 * {@link io.coordination.state.AtomicStateManager} runs them or rolls them back.
 */
@NullMarked
package io.coordination.state;

import org.jspecify.annotations.NullMarked;

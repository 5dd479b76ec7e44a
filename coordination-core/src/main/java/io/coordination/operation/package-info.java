/**
 * Operations that take their turn one at a time, or one at a time for each key: their order, their time limits, and
 * their rollbacks.
 *
 * <p>An application submits an {@link io.coordination.operation.Operation} to an {@link
 * io.coordination.operation.AtomicOperationExecutor}. State machines without threads or clocks decide everything:
 * {@code Turns} which operation is next, {@code Run} what becomes of it. {@code Lifecycle} connects them.
 */
@NullMarked
package io.coordination.operation;

import org.jspecify.annotations.NullMarked;

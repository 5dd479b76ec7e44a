/**
 * Operations that run one at a time, or one at a time per key, with ordering, timeouts and rollbacks.
 *
 * <p>An application submits an {@link io.coordination.operation.Operation} to an
 * {@link io.coordination.operation.AtomicOperationExecutor}. All decisions are made by state machines without threads
 * or clocks: {@code OperationScheduler} selects the next operation, and {@code OperationRun} determines its outcome.
 * {@code Lifecycle} connects them.
 */
@NullMarked
package io.coordination.operation;

import org.jspecify.annotations.NullMarked;

/**
 * Operations that run in a limited number of slots, one at a time per key, with ordering, timeouts and rollbacks.
 *
 * <p>An application submits an {@link io.coordination.operation.Operation} to an
 * {@link io.coordination.operation.AtomicOperationExecutor}.
 *
 * <h2>Reading the implementation</h2>
 *
 * <ol>
 *   <li>{@code DefaultOperationExecutor} takes a call, and {@code OperationSubmitter} admits or rejects it.
 *   <li>{@code OperationLifecycle} drives it to its end. It connects two state machines without threads or clocks:
 *       {@code OperationScheduler} selects the next operation, and {@code OperationRun} determines its outcome.
 *   <li>Each step runs under the {@code StepLock}, and collects {@code StepEffects} that run afterwards.
 *   <li>{@code CallRunner} runs the body with its {@code CallLease}, and after a failure its {@code RollbackStack}.
 * </ol>
 *
 * <p>The other features build on that: {@code DependencyResolver} for dependencies, {@code NestedOperationRunner} for
 * nested operations, {@code SlotLender} and {@code OperationWait} for operations that wait for each other, and
 * {@code CallingThreadRegistry} for the caller's transaction.
 */
@NullMarked
package io.coordination.operation;

import org.jspecify.annotations.NullMarked;

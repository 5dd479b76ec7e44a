package io.coordination.operation;

import io.coordination.lock.Lease;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.operation.ResultFuture.Milestone;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A submitted operation. It serves as the handle and as the context of the body, and holds the state that its threads
 * need in addition to the scheduling state in {@link OperationTask}.
 */
final class OperationCall<T extends @Nullable Object> extends OperationTask
        implements ResultFuture.Source, OperationHandle<T>, OperationContext, InterceptedCall.Source {

    /** The executor that runs the operation. */
    interface Owner {

        <R extends @Nullable Object> R withLock(Supplier<R> action);

        Moment now();

        OperationLifecycle lifecycle();

        <R> R runStep(BiFunction<Moment, LifecycleEffects, R> step);

        /**
         * Waits until an operation has reached the given milestone, and lends it the calling thread's execution slot if
         * necessary. Returns immediately if the thread has no slot. Returns false on timeout.
         */
        boolean await(OperationCall<?> call, Milestone milestone, long nanos) throws InterruptedException;

        <R extends @Nullable Object> OperationHandle<R> startNested(Operation<R> operation, OperationCall<?> outer)
                throws InterruptedException;

        /** See {@link OperationContext#attach}. */
        Runnable attach(OperationCall<?> call);

        void awaitNested(OperationCall<?> call);

        /** See {@link CallingThreadRegistry#shareLease}. */
        void shareLease(OperationCall<?> call, Lease lease);
    }

    final Owner owner;
    final @Nullable CallLease lease;

    private final long submittedMicros;

    private final ResultFuture<T> result = new ResultFuture<>(this, Milestone.CALLER_NOTIFIED);

    /** Created on demand. */
    private volatile @Nullable ResultFuture<OperationReport> settled;

    /** The leases of nested operations that may still be rolled back. */
    private List<CallLease> retainedLeases = List.of();
    /** Signaled when the operation is granted an execution slot. Null if no thread is waiting for that. */
    @Nullable
    Condition grantedCondition;

    /**
     * Unregisters the listener for the completion of the transaction in which the body runs. Null if there is no such
     * transaction.
     */
    @Nullable
    Runnable unregisterTransaction;

    @Nullable
    InterruptibleThread interruptible;

    /** The actions to run when the body is cancelled. Guarded by the executor's lock. */
    private List<Runnable> onCancel = List.of();

    /** The reason why the body must stop. Written under the executor's lock. */
    volatile @Nullable Throwable cancellation;

    volatile @Nullable OperationInterceptor interceptor;
    volatile @Nullable RunningBody runningBody;
    volatile @Nullable RunningBody runningRollback;
    volatile @Nullable String thread;

    OperationCall(
            Owner owner,
            Operation<T> operation,
            String id,
            @Nullable String key,
            OperationOptions options,
            boolean boundToThread,
            Surrounding surrounding,
            @Nullable CallLease lease,
            Moment now) {
        super(operation, id, key, options, boundToThread, surrounding, now.nanos());
        this.owner = owner;
        this.lease = lease;
        this.submittedMicros = now.micros();
    }

    @Override
    public String id() {
        if (!isIdKnown) {
            owner.withLock(() -> {
                isIdKnown = true;
                if (report != null && outer == null) {
                    // Other operations may now depend on it
                    Completion completion =
                            new Completion(report.outcome(), null, owner.now().nanos());
                    owner.lifecycle().scheduler.registry.retainOutcome(this, completion);
                }
                return id;
            });
        }
        return id;
    }

    @Override
    public String name() {
        return operation.name();
    }

    @Override
    public Runnable attach() {
        return owner.attach(this);
    }

    @Override
    public OperationState state() {
        return owner.withLock(() -> OperationReports.stateOf(this));
    }

    OperationStatus status(Moment now) {
        return OperationReports.createStatus(this, submittedMicros, thread, now);
    }

    @Override
    public CompletableFuture<T> result() {
        return result;
    }

    @Override
    public CompletableFuture<OperationReport> settled() {
        return owner.withLock(() -> {
            ResultFuture<OperationReport> future = settled;
            if (future == null) {
                future = new ResultFuture<>(this, Milestone.SETTLED);
                settled = future;
                if (report != null) {
                    future.setResult(report);
                    future.propagateResult();
                }
            }
            return future;
        });
    }

    @Override
    public T await() throws InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause();
            if (cause instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            if (cause instanceof Error error) {
                throw error;
            }
            throw new OperationFailedException(id, cause == null ? failed : cause);
        }
    }

    @Override
    public boolean cancel(String reason) {
        return cancel(new OperationCancelledException(this, reason));
    }

    boolean cancel(Throwable cause) {
        return owner.runStep((now, effects) -> owner.lifecycle().cancel(this, cause, now, effects));
    }

    @Override
    public int attempt() {
        return owner.withLock(() -> requireRun().attempt);
    }

    @Override
    public InterceptedCall interceptedCall() {
        return new CallView(this);
    }

    @Override
    public String attemptId() {
        OperationInterceptor currentInterceptor = interceptor;
        return currentInterceptor == null || operation.interceptor() == null ? id() : currentInterceptor.attemptId();
    }

    @Override
    public boolean isCancelled() {
        return cancellation() != null;
    }

    @Override
    public @Nullable Throwable cancellation() {
        Throwable own = cancellation;
        return own == null && saga instanceof OperationCall<?> enclosing ? enclosing.cancellation() : own;
    }

    @Override
    public void onCancel(Runnable action) {
        Objects.requireNonNull(action, "action");
        boolean isAlreadyCancelled = owner.withLock(() -> {
            onCancel = cancellation == null ? addTo(onCancel, action) : onCancel;
            return cancellation != null;
        });
        if (isAlreadyCancelled) {
            action.run();
        }
    }

    /**
     * Returns the actions to run on cancellation, or an empty list on subsequent calls. Must be called under the
     * executor's lock.
     */
    List<Runnable> takeCancelActions() {
        List<Runnable> actions = onCancel;
        onCancel = List.of();
        return actions;
    }

    @Override
    public Optional<Duration> remaining() {
        long deadline = owner.withLock(() -> requireRun().bodyDeadline);
        return deadline == Alarm.NEVER
                ? Optional.empty()
                : Optional.of(
                        Duration.ofNanos(Math.max(0, deadline - owner.now().nanos())));
    }

    @Override
    public Optional<Lease> lease() {
        return Optional.ofNullable(nearestLease()).map(CallLease::heldLease);
    }

    @Override
    public <R extends @Nullable Object> R execute(Operation<R> nested) throws InterruptedException {
        return start(nested).await();
    }

    @Override
    public <R extends @Nullable Object> OperationHandle<R> start(Operation<R> nested) throws InterruptedException {
        return owner.startNested(nested, this);
    }

    /** Must be called under the executor's lock. */
    boolean hasReached(Milestone milestone) {
        return report != null || milestone == Milestone.CALLER_NOTIFIED && run != null && run.isCallerNotified;
    }

    @Override
    public boolean await(Milestone milestone, long nanos) throws InterruptedException {
        return owner.await(this, milestone, nanos);
    }

    /** Completes the result without holding the lock. Returns the future whose dependent stages must run next. */
    @SuppressWarnings({"unchecked", "NullAway"}) // A body may return null
    ResultFuture<?> completeResult(OperationOutcome outcome, @Nullable Object value, @Nullable Throwable failure) {
        if (outcome == OperationOutcome.SUCCEEDED) {
            result.setResult((T) value);
        } else {
            result.setFailure(
                    failure == null ? new IllegalStateException(LogText.of(id) + " ended as " + outcome) : failure);
        }
        return result;
    }

    /** Like {@link #completeResult}, for the final report. A future that is created later reads the report itself. */
    @Nullable
    ResultFuture<?> complete(OperationReport finished) {
        ResultFuture<OperationReport> future = settled;
        if (future != null) {
            future.setResult(finished);
        }
        return future;
    }

    /**
     * Whether the operation's body, rollback or transaction has called {@link System#exit}. Must be called under the
     * executor's lock.
     */
    boolean isExiting() {
        RunningBody rollback = runningRollback;
        RunningBody runningCode = rollback == null ? runningBody : rollback;
        return runningCode != null && (thread != null || awaitsTransaction) && runningCode.isExiting();
    }

    /**
     * Wakes the thread that is waiting for this operation to be granted an execution slot. Must be called under the
     * executor's lock.
     */
    void signalGranted() {
        if (grantedCondition != null) {
            grantedCondition.signal();
        }
    }

    boolean hasLeases() {
        return lease != null || !retainedLeases.isEmpty();
    }

    /**
     * Returns the leases to release when the operation is done, except those that its saga keeps for a later rollback.
     * Must be called under the executor's lock.
     */
    List<CallLease> takeLeases() {
        boolean mayBeUndone = requireRun().hasSucceeded() && requireRun().hasRollbacks();
        List<CallLease> toRelease = new ArrayList<>();
        for (CallLease held : lease == null ? retainedLeases : addTo(retainedLeases, lease)) {
            if ((mayBeUndone || held.isInJournal)
                    && saga instanceof OperationCall<?> keeper
                    && !keeper.requireRun().hasFinished()) {
                keeper.retainedLeases = addTo(keeper.retainedLeases, held);
            } else {
                toRelease.add(held);
            }
        }
        retainedLeases = List.of();
        return toRelease;
    }

    /** Returns the lease of this operation or of the nearest enclosing one, or null if there is none. */
    @Nullable
    CallLease nearestLease() {
        return lease == null && outer instanceof OperationCall<?> enclosing ? enclosing.nearestLease() : lease;
    }
}

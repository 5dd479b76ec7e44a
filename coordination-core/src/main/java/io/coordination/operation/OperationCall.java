package io.coordination.operation;

import io.coordination.lock.Lease;
import io.coordination.lock.LockSets;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.Hold;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Leases;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.operation.OperationInterceptor.Result;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.operation.ResultFuture.Milestone;
import io.coordination.operation.internal.OperationTransactions;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A submitted operation. It serves as the handle and as the context of the body, and holds the state that its threads
 * need in addition to the scheduling state in {@link OperationTask}.
 */
final class OperationCall<T extends @Nullable Object> extends OperationTask
        implements ResultFuture.Source, OperationHandle<T>, InterceptedCall {

    /** The executor that runs the operation. */
    interface Runner {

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
    }

    final Runner runner;
    final StepLock stepLock;
    final @Nullable CallLease lease;

    private final Moment submitted;

    private final ResultFuture<T> result = new ResultFuture<>(this, Milestone.CALLER_NOTIFIED);

    /** Created on demand. */
    private volatile @Nullable ResultFuture<OperationReport> settled;

    /** The leases of nested operations that may still be rolled back. */
    private List<CallLease> retainedLeases = new ArrayList<>();

    /** The leases of the steps that are wholly undone. Used by the thread that runs a rollback, as is the next field. */
    final List<CallLease> spareLeases = new ArrayList<>();

    private @Nullable OperationTask lastUndone;

    /** The leases of enclosing calls that the journal keeps until this operation has ended. */
    final List<Lease> enclosingLeases = new ArrayList<>();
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
    private List<Runnable> onCancel = new ArrayList<>();

    /** The reason why the body must stop. Written under the executor's lock. */
    volatile @Nullable Throwable cancellation;

    volatile @Nullable OperationInterceptor interceptor;
    volatile @Nullable RunningBody runningBody;
    volatile @Nullable RunningBody runningRollback;
    volatile @Nullable String thread;

    OperationCall(
            Runner runner,
            StepLock stepLock,
            Operation<T> operation,
            String id,
            @Nullable String key,
            OperationOptions options,
            boolean boundToThread,
            Surrounding surrounding,
            @Nullable CallLease lease,
            Moment now) {
        super(operation, id, key, options, boundToThread, surrounding, now.nanos());
        this.runner = runner;
        this.stepLock = stepLock;
        this.lease = lease;
        this.submitted = now;
    }

    @Override
    public String id() {
        if (!isIdKnown) {
            stepLock.runLocked(() -> {
                isIdKnown = true;
                if (report != null && outer == null) {
                    // Other operations may now depend on it
                    Completion completion = new Completion(report.outcome(), null, stepLock.time.nanos());
                    stepLock.lifecycle.scheduler.registry.retainOutcome(this, completion);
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
        return runner.attach(this);
    }

    @Override
    public OperationState state() {
        return stepLock.runLocked(() -> OperationReports.stateOf(this));
    }

    OperationStatus status(Moment now) {
        return OperationReports.createStatus(this, submitted, thread, now);
    }

    @Override
    public CompletableFuture<T> result() {
        return result;
    }

    @Override
    public CompletableFuture<OperationReport> settled() {
        return stepLock.runLocked(() -> {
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
        return stepLock.runStep((now, effects) -> stepLock.lifecycle.cancel(this, cause, now, effects));
    }

    @Override
    public int attempt() {
        return stepLock.runLocked(() -> requireRun().attempt);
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
        boolean isAlreadyCancelled = stepLock.runLocked(() -> cancellation != null || !onCancel.add(action));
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
        onCancel = new ArrayList<>();
        return actions;
    }

    @Override
    public Optional<Duration> remaining() {
        long deadline = stepLock.runLocked(() -> requireRun().bodyDeadline);
        return deadline == Alarm.NEVER
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, deadline - stepLock.time.nanos())));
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
        return runner.startNested(nested, this);
    }

    /** Must be called under the executor's lock. */
    boolean hasReached(Milestone milestone) {
        return report != null || milestone == Milestone.CALLER_NOTIFIED && run != null && run.isCallerNotified;
    }

    @Override
    public boolean await(Milestone milestone, long nanos) throws InterruptedException {
        return runner.await(this, milestone, nanos);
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

    /** Returns null unless the calling thread keeps a connection. */
    @Nullable
    PoolCheck findPoolCheck() {
        return surrounding.transactions() instanceof OperationTransactions pooled ? pooled.findPoolCheck() : null;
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
        List<CallLease> passedOn = new ArrayList<>();
        for (CallLease held :
                Stream.concat(retainedLeases.stream(), Stream.ofNullable(lease)).toList()) {
            if ((mayBeUndone || held.isInJournal)
                    && saga instanceof OperationCall<?> keeper
                    && !keeper.requireRun().hasFinished()) {
                keeper.retainedLeases.add(held);
                passedOn.add(held);
            } else {
                toRelease.add(held);
            }
        }
        retainedLeases = passedOn;
        return toRelease;
    }

    /** Completes {@link #takeLeases} when the step has settled, so that the next one cannot overtake it. */
    Runnable leaveLeasesToSaga() {
        Runnable announce = saga == null ? () -> {} : keepLeasesFor(saga.leaseOwner);
        retainedLeases = new ArrayList<>();
        return announce;
    }

    /**
     * Lets the rest of a transaction or a saga enter the operation's leases. Must be called under the executor's lock.
     * Returns an action to run after that lock is released.
     */
    Runnable keepLeasesFor(LeaseOwner keeper) {
        List<Lease> kept = new ArrayList<>(enclosingLeases);
        Stream.concat(Stream.ofNullable(lease), retainedLeases.stream())
                .map(CallLease::heldLease)
                .filter(Objects::nonNull)
                .forEach(kept::add);
        kept.forEach(each -> Leases.assign(each, keeper, Hold.Kind.KEPT));
        return () -> kept.forEach(each -> FenceableLease.forEach(each, FenceableLease::announce));
    }

    /** The steps of an inner saga are undone one after another, so a rollback outside it shows that it is finished. */
    void beginRollbackOf(OperationTask target) {
        for (OperationTask left = lastUndone; left != null && !target.isWithin(left); left = left.outer) {
            Stream.ofNullable(((OperationCall<?>) left).lease).forEach(spareLeases::add);
        }
        lastUndone = target;
    }

    /** Returns the lease of this operation or of the nearest enclosing one, or null if there is none. */
    @Nullable
    CallLease nearestLease() {
        return lease == null && outer instanceof OperationCall<?> enclosing ? enclosing.nearestLease() : lease;
    }

    // ---- for the interceptor

    @Override
    public Operation<?> operation() {
        return operation;
    }

    @Override
    public OperationOptions options() {
        return options;
    }

    @Override
    public boolean isAsync() {
        return operation.isAsync();
    }

    @Override
    public String peekId() {
        return id;
    }

    @Override
    public @Nullable InterceptedCall outer() {
        return saga instanceof OperationCall<?> enclosing ? enclosing : null;
    }

    @Override
    public @Nullable OperationInterceptor interceptor() {
        return interceptor;
    }

    @Override
    public OperationInterceptor interceptIfAbsent(OperationInterceptor interceptor) {
        return stepLock.runLocked(() -> this.interceptor = Objects.requireNonNullElse(this.interceptor, interceptor));
    }

    @Override
    public void markAsRollback() {
        stepLock.runLocked(() -> isRollback = true);
    }

    @Override
    public boolean isRollingBack() {
        return runningRollback != null;
    }

    @Override
    public boolean isInTransaction() {
        return stepLock.runLocked(() -> unregisterTransaction != null);
    }

    @Override
    public boolean hasSucceeded() {
        return stepLock.runLocked(() -> requireRun().hasSucceeded());
    }

    @Override
    public boolean beginCommit() {
        runner.awaitNested(this);
        return stepLock.runLocked(() -> {
            OperationRun run = requireRun();
            run.commit.isRecorded = run.commit.isSucceeding() || run.beginCommit(new Result(null, null));
            return run.commit.isRecorded;
        });
    }

    @Override
    public boolean tryBeginCommit(@Nullable Object value, @Nullable Throwable failure) {
        return stepLock.runLocked(() -> requireRun().beginCommit(new Result(value, failure)));
    }

    @Override
    public Commit commitState() {
        return stepLock.runLocked(() -> requireRun().commit.state);
    }

    @Override
    public void onCommitEnded(Commit state) {
        stepLock.runStep((now, effects) -> {
            requireRun().commit.end(state);
            effects.wakeAt(requireRun().wakeAt());
            return state;
        });
    }

    @Override
    public void shareLease(Lease lease) {
        FenceableLease.forEach(lease, FenceableLease::markRetained);
        OperationCall<?> outermost = (OperationCall<?>) outermost();
        stepLock.runLocked(
                () -> outermost.enclosingLeases.add(Leases.assign(lease, outermost.leaseOwner, Hold.Kind.KEPT)));
    }

    @Override
    public boolean giveUpLease() {
        if (lease == null || isInTransaction()) {
            return false;
        }
        lease.take().forEach(LockSets::closeAndEndMinimumHold);
        return true;
    }

    @Override
    public List<LeaseOwner> owners() {
        return stepLock.runLocked(() -> findOwners(true));
    }

    @Override
    public OperationRejectedException createDuplicateException(String message) {
        return new OperationRejectedException(id, OperationRejectedException.Reason.DUPLICATE, List.of(), message);
    }
}

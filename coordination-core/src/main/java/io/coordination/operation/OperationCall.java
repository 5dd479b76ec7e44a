package io.coordination.operation;

import io.coordination.lock.Lease;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.operation.ResultFuture.End;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A submitted operation: its handle, the context of its body, and what its threads need beside the {@link Turn}. */
final class OperationCall<T extends @Nullable Object> extends Turn
        implements ResultFuture.Source, OperationHandle<T>, OperationContext, InterceptedCall.Source {

    /** The executor that runs the operation. */
    interface Owner {

        <R extends @Nullable Object> R locked(Supplier<R> action);

        Moment now();

        boolean cancel(OperationCall<?> call, Throwable why);

        /**
         * Waits until an operation has come to an end, and lends it the turn of the calling thread if it needs that.
         * Returns at once if the thread has no turn. False if the time is up.
         */
        boolean await(OperationCall<?> call, End end, long nanos) throws InterruptedException;

        <R extends @Nullable Object> OperationHandle<R> nest(Operation<R> operation, OperationCall<?> outer)
                throws InterruptedException;

        /** As {@link OperationContext#attach}. */
        Runnable attach(OperationCall<?> call);

        /** As {@link InterceptedCall#beginCommit}. */
        boolean beginCommit(OperationCall<?> call);

        /** The id of an operation that is over has become known: others may depend on it. */
        void remember(Turn over, OperationOutcome outcome);
    }

    final Owner owner;
    final @Nullable CallLease lease;

    private final long submittedMicros;

    /** The outcome, for threads that wait. It has no stages of callers, so completing it runs no code of others. */
    private final CompletableFuture<T> told = new CompletableFuture<>();
    /** Null until the caller asks for it, as is the next one. */
    private volatile @Nullable ResultFuture<T> result;

    private volatile @Nullable ResultFuture<OperationReport> settled;

    /** Leases of nested operations that may yet be undone. */
    private List<CallLease> keptLeases = List.of();
    /** Signalled when the turn comes; null if no thread waits for that. */
    @Nullable
    Condition granted;

    /** Operations that its body submitted; null if there are none. */
    @Nullable
    UnseenWaits submitted;

    /** Stops listening for the end of the transaction in which the body runs; null if there is none. */
    @Nullable
    Runnable forgetTransaction;

    @Nullable
    InterruptibleThread interruptible;

    /** Actions to run when the body is to leave. Guarded by the lock of the executor. */
    private List<Runnable> onCancel = List.of();

    /** Why the body is to leave. Written under the lock of the executor. */
    volatile @Nullable Throwable cancellation;

    volatile @Nullable OperationInterceptor interceptor;
    volatile @Nullable RunningBody inside;
    volatile @Nullable RunningBody undoing;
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
            owner.locked(() -> {
                isIdKnown = true;
                if (report != null && outer == null) {
                    owner.remember(this, report.outcome());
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
        return owner.locked(() -> OperationReports.state(this));
    }

    OperationStatus status(Moment now) {
        return OperationReports.status(this, submittedMicros, thread, now);
    }

    @Override
    public CompletableFuture<T> result() {
        ResultFuture<T> future;
        synchronized (told) {
            future = result;
            if (future != null) {
                return future;
            }
            future = new ResultFuture<>(this, End.TOLD, told);
            result = future;
        }
        if (told.isDone()) {
            // The thread that completed it may not have seen this future.
            future.passOn();
        }
        return future;
    }

    @Override
    public CompletableFuture<OperationReport> settled() {
        return owner.locked(() -> {
            ResultFuture<OperationReport> future = settled;
            if (future == null) {
                future = new ResultFuture<>(this, End.SETTLED, new CompletableFuture<>());
                settled = future;
                if (report != null) {
                    future.say(report);
                    future.passOn();
                }
            }
            return future;
        });
    }

    @Override
    public T await() throws InterruptedException {
        try {
            if (!told.isDone()) {
                owner.await(this, End.TOLD, Long.MAX_VALUE);
            }
            return told.get();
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
        return owner.cancel(this, new OperationCancelledException(this, reason));
    }

    @Override
    public int attempt() {
        return owner.locked(() -> begun().attempt);
    }

    @Override
    public InterceptedCall intercepted() {
        return new CallView(this);
    }

    @Override
    public String attemptId() {
        OperationInterceptor own = interceptor;
        return own == null || operation.interceptor() == null ? id() : own.attemptId();
    }

    @Override
    public boolean isCancelled() {
        return cancellation() != null;
    }

    @Override
    public @Nullable Throwable cancellation() {
        OperationCall<?> at = this;
        while (at != null && at.cancellation == null) {
            at = at.isForRollback ? null : (OperationCall<?>) at.outer;
        }
        return at == null ? null : at.cancellation;
    }

    @Override
    public void onCancel(Runnable action) {
        Objects.requireNonNull(action, "action");
        boolean isLate = owner.locked(() -> {
            onCancel = cancellation == null ? with(onCancel, action) : onCancel;
            return cancellation != null;
        });
        if (isLate) {
            action.run();
        }
    }

    /** The actions to run now that the body is to end; empty the second time. Under the lock of the executor. */
    List<Runnable> takeOnCancel() {
        List<Runnable> actions = onCancel;
        onCancel = List.of();
        return actions;
    }

    @Override
    public Optional<Duration> remaining() {
        long by = owner.locked(() -> begun().bodyBy);
        return by == Alarm.NEVER
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, by - owner.now().nanos())));
    }

    @Override
    public Optional<Lease> lease() {
        CallLease own = nearestLease();
        return own == null ? Optional.empty() : Optional.ofNullable(own.held());
    }

    @Override
    public <R extends @Nullable Object> R execute(Operation<R> nested) throws InterruptedException {
        return start(nested).await();
    }

    @Override
    public <R extends @Nullable Object> OperationHandle<R> start(Operation<R> nested) throws InterruptedException {
        return owner.nest(nested, this);
    }

    /** Under the lock of the executor. */
    boolean hasReached(End end) {
        return report != null || end == End.TOLD && run != null && run.isTold;
    }

    @Override
    public boolean await(End end, long nanos) throws InterruptedException {
        return owner.await(this, end, nanos);
    }

    /** Completes the result, without the lock. Returns the future whose stages follow; null if there is none. */
    @SuppressWarnings({"unchecked", "NullAway"}) // a body may well return null
    @Nullable
    ResultFuture<?> tell(OperationOutcome outcome, @Nullable Object value, @Nullable Throwable failure) {
        if (outcome == OperationOutcome.SUCCEEDED) {
            told.complete((T) value);
        } else {
            told.completeExceptionally(
                    failure == null ? new IllegalStateException(id + " ended as " + outcome) : failure);
        }
        return result;
    }

    /** As {@link #tell}, for the end of the operation. A future that is made later finds the report. */
    @Nullable
    ResultFuture<?> complete(OperationReport over) {
        ResultFuture<OperationReport> future = settled;
        if (future != null) {
            future.say(over);
        }
        return future;
    }

    boolean hasStages() {
        ResultFuture<T> ofResult = result;
        ResultFuture<OperationReport> ofEnd = settled;
        return ofResult != null && ofResult.hasStages() || ofEnd != null && ofEnd.hasStages();
    }

    /** Whether its body, its rollback or its transaction has called {@link System#exit}. Under the lock of the executor. */
    boolean isExiting() {
        RunningBody rollback = undoing;
        RunningBody code = rollback == null ? inside : rollback;
        return code != null && (thread != null || awaitsTransaction) && code.isExiting();
    }

    /** Wakes the thread that waits for its turn. Under the lock of the executor. */
    void signalTurn() {
        if (granted != null) {
            granted.signal();
        }
    }

    boolean hasLeases() {
        return lease != null || !keptLeases.isEmpty();
    }

    /**
     * The leases to give back when it is done. A lease under which something may yet be undone goes to the outer
     * operation. Under the lock of the executor.
     */
    List<CallLease> takeLeases() {
        List<CallLease> own = keptLeases;
        keptLeases = List.of();
        OperationCall<?> keeper = begun().outcome() == OperationOutcome.SUCCEEDED ? (OperationCall<?>) outer : null;
        if (keeper != null) {
            own.forEach(keeper::keep);
            own = List.of();
        }
        if (keeper != null && lease != null && operation.rollback() != null) {
            keeper.keep(lease);
            return own;
        }
        return lease == null ? own : with(own, lease);
    }

    /** Its lease, or that of an operation in which it is nested; null if there is none. */
    @Nullable
    CallLease nearestLease() {
        OperationCall<?> at = this;
        while (at != null && at.lease == null) {
            at = (OperationCall<?>) at.outer;
        }
        return at == null ? null : at.lease;
    }

    private void keep(CallLease kept) {
        keptLeases = with(keptLeases, kept);
    }
}

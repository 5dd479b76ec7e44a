package io.coordination.operation;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.operation.OperationSurroundings.Scope;
import io.coordination.operation.internal.OperationTransactions;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.internal.FailureLog;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** One execution of user code on the calling thread: either the body of an operation or a rollback. */
final class UserCodeInvocation {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final CallingThreadRegistry threads;
    private final OperationCall<?> call;

    /** Whether the user code has started. The setup that precedes it may fail too. */
    boolean hasStarted;

    /**
     * Whether an interceptor prevented the rollback from starting. Its exception then states the reason, and its stack
     * trace is of no interest.
     */
    private boolean isVetoed;

    @Nullable
    Throwable thrown;

    /** Whether the rollback has failed only because the pool had no free connection. */
    boolean isPoolExhausted;

    UserCodeInvocation(CallingThreadRegistry threads, OperationCall<?> call) {
        this.threads = threads;
        this.call = call;
    }

    /** Runs the body under its lease. Returns the body's result, or null if it throws. */
    @Nullable
    Object runBody() {
        RunningBody runningBody = new RunningBody(resolveInterruptibleThread(), findOuterBody());
        call.thread = RunningBody.threadName();
        call.runningBody = runningBody;
        Runnable leave = threads.enter(call);
        Scope callerScope = Scope.NONE;
        Scope scope = Scope.NONE;
        Object result = null;
        try {
            // Unlike a trace, a tenant that cannot be restored fails the attempt
            callerScope = call.callerContext.enter()::close;
            scope = enterContext(call);
            thrown = call.cancellation();
            if (thrown == null) {
                if (call.dependencyCheck != null) {
                    call.dependencyCheck.run();
                    call.dependencyCheck = null;
                }
                result = runUnderLease();
            }
        } catch (Throwable failure) {
            thrown = failure;
        } finally {
            close(scope);
            close(callerScope);
            runningBody.leave();
            leave.run();
            call.thread = null;
        }
        return thrown == null ? result : null;
    }

    private @Nullable Object runUnderLease() throws Exception {
        if (call.lease == null) {
            return run();
        }
        Lease bodyLease = call.lease.acquireForBody(call.leaseOwner, call::cancel);
        if (call.mayLoseSlot) {
            threads.stepLock.run((now, effects) -> threads.stepLock.lifecycle.lockWaits.onLockAcquired(call));
        }
        Object result = null;
        // If the lease is lost, closing its {@code LeaseFrame} throws LeaseLostException, or adds it to the body's
        // exception as suppressed.
        try (var _ = bodyLease.enter()) {
            result = run();
        } catch (InterceptedCall.LeaseNeeded _) {
            return runUnderLease();
        } catch (LeaseLostException lost) {
            // The stage of an asynchronous body signals when the work has ended. The rollback must not start before
            // then.
            if (!call.operation.isAsync() || !(result instanceof CompletionStage<?>)) {
                throw lost;
            }
        }
        return result;
    }

    private @Nullable Object run() throws Exception {
        OperationInterceptor interceptor = interceptor();
        OperationInterceptor.Result substituteResult = interceptor == null ? null : interceptor.beforeBody();
        if (substituteResult != null) {
            return call.operation.isAsync()
                    ? CompletableFuture.completedFuture(substituteResult.value())
                    : substituteResult.value();
        }
        hasStarted = true;
        Object result = call.operation.body.run(call);
        if (result == null && call.operation.isAsync()) {
            throw new NullPointerException(
                    "The operation " + call + " returned null instead of a stage that signals its completion.");
        }
        return result;
    }

    private @Nullable OperationInterceptor interceptor() {
        OperationInterceptor.Factory factory = call.operation.interceptor();
        if (factory != null && call.interceptor == null) {
            call.interceptor = factory.create(call);
            Optional.ofNullable(call.nearestLease()).ifPresent(lease -> lease.isInJournal = true);
        } else if (call.operation.hasRollbackInMemory() && call.saga instanceof OperationCall<?> saga) {
            Optional.ofNullable(saga.interceptor).ifPresent(journal -> journal.onNestedOperation(call.name()));
        }
        return call.interceptor;
    }

    /** Runs a rollback. The interrupt that ended the body is suppressed while the rollback runs. */
    void runRollback(OperationCall<?> target, Rollback declared, RollbackContext context, FailureLog failures) {
        Rollback userRollback = target.inCallerContext(declared);
        OperationInterceptor interceptor = target.interceptor;
        Rollback rollback = interceptor == null
                ? userRollback
                : actualContext -> intercept(interceptor, userRollback, actualContext);
        InterruptibleThread interruptibleThread = resolveInterruptibleThread();
        interruptibleThread.shield();
        RunningBody runningBody = new RunningBody();
        call.thread = RunningBody.threadName();
        call.runningRollback = runningBody;
        call.leaseOwner.isRollingBack = true;
        Runnable leave = threads.enter(call);
        Runnable restoreTransaction = target.surrounding.transactions().leaveEnded();
        Scope scope = enterContext(target);
        try {
            call.beginRollbackOf(target);
            CallLease lease = target.nearestLease();
            if (lease == null) {
                hasStarted = true;
                rollback.undo(context);
            } else {
                undoUnderLease(lease, interceptor, rollback, context);
            }
        } catch (Throwable failure) {
            thrown = failure;
            isPoolExhausted = call.surrounding.transactions() instanceof OperationTransactions pooled
                    && pooled.isPoolExhausted(failure);
            if (isVetoed) {
                log.warn("{}", failure.getMessage());
            } else {
                logFailure(target, context.attempt(), failure, failures);
            }
        } finally {
            close(scope);
            restoreTransaction.run();
            runningBody.leave();
            call.runningRollback = null;
            call.leaseOwner.isRollingBack = false;
            call.thread = null;
            leave.run();
            interruptibleThread.unshield();
        }
    }

    private void logFailure(OperationCall<?> target, int attempt, Throwable failure, FailureLog failures) {
        boolean isFirst = failures.isFirst(Level.ERROR, "Failed rollbacks of " + target.name(), failure);
        log.atLevel(isFirst ? Level.ERROR : Level.DEBUG)
                .setCause(failure)
                .log("The rollback of {} failed, attempt {}", target, attempt);
        if (!isFirst
                && !isPoolExhausted
                && target.interceptor == null
                && attempt >= target.options.rollbackAttempts()) {
            // Without a journal, only the log keeps the id
            log.error("The rollback of {} failed, and is not retried: {}", target, LogText.of(failure.toString()));
        }
    }

    private void intercept(OperationInterceptor interceptor, Rollback rollback, RollbackContext context)
            throws Exception {
        isVetoed = true;
        interceptor.undo(
                actualContext -> {
                    isVetoed = false;
                    rollback.undo(actualContext);
                },
                context);
        isVetoed = false;
    }

    private void undoUnderLease(
            CallLease callLease, @Nullable OperationInterceptor interceptor, Rollback rollback, RollbackContext context)
            throws Exception {
        Duration maxWait = interceptor == null ? null : interceptor.lostLockWait();
        Lease lease;
        try {
            lease = callLease.acquireForRollback(call, call.spareLeases, maxWait);
        } catch (LockNotAcquiredException notAcquired) {
            if (interceptor == null
                    || maxWait == null
                    || notAcquired.reason() != LockNotAcquiredException.Reason.BUSY) {
                throw notAcquired;
            }
            interceptor.leaveRollback(context);
            return;
        }
        try (lease;
                var _ = lease.enter()) {
            hasStarted = true;
            rollback.undo(context.withLease(lease));
        }
    }

    private InterruptibleThread resolveInterruptibleThread() {
        for (OperationCall<?> current = call; current != null; current = (OperationCall<?>) current.outer) {
            if (current != call && ifOnCallingThread(current.runningRollback) != null) {
                // A rollback suppresses interrupts only for itself, not for operations nested in it.
                break;
            }
            InterruptibleThread thread = current.interruptible;
            if (thread != null && thread.isCallingThread()) {
                call.interruptible = thread;
                return thread;
            }
        }
        InterruptibleThread created = new InterruptibleThread();
        call.interruptible = created;
        return created;
    }

    /** Returns the body or rollback of the outer operation if it is running on the calling thread. */
    private @Nullable RunningBody findOuterBody() {
        if (!(call.outer instanceof OperationCall<?> outer)) {
            return null;
        }
        RunningBody rollback = ifOnCallingThread(outer.runningRollback);
        return rollback == null ? ifOnCallingThread(outer.runningBody) : rollback;
    }

    private static @Nullable RunningBody ifOnCallingThread(@Nullable RunningBody body) {
        return body != null && body.isOnCallingThread() ? body : null;
    }

    private static Scope enterContext(OperationCall<?> operationCall) {
        try {
            return operationCall.surrounding.enter();
        } catch (RuntimeException | Error failure) {
            log.error("The context of {} could not be restored; the operation runs without it", operationCall, failure);
            return Scope.NONE;
        }
    }

    private void close(Scope scope) {
        try {
            scope.close();
        } catch (RuntimeException | Error failure) {
            log.error("The context of {} could not be cleared", call, failure);
        }
    }
}

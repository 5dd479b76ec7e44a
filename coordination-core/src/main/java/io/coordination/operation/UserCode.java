package io.coordination.operation;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.LeaseLostException;
import io.coordination.operation.OperationSurroundings.Scope;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.RunningBody;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One execution of user code on the calling thread: either the body of an operation or a rollback. */
final class UserCode {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final CallingThreads threads;
    private final OperationCall<?> call;

    /** Whether the user code has started. The setup that precedes it may fail too. */
    boolean reached;

    /**
     * Whether an interceptor prevented the rollback from starting. Its exception then states the reason, and its stack
     * trace is of no interest.
     */
    private boolean isHeldBack;

    @Nullable
    Throwable thrown;

    UserCode(CallingThreads threads, OperationCall<?> call) {
        this.threads = threads;
        this.call = call;
    }

    /** Runs the body under its lease. Returns the body's result, or null if it throws. */
    @Nullable
    Object runBody() {
        RunningBody inside = new RunningBody(interruptible(), outerBody());
        call.thread = RunningBody.threadName();
        call.inside = inside;
        OperationCall<?> before = threads.enter(call);
        Scope scope = enterSurrounding(call);
        Object result = null;
        try {
            thrown = call.cancellation();
            if (thrown == null) {
                result = runUnderLease();
            }
        } catch (Throwable failure) {
            thrown = failure;
        } finally {
            close(scope);
            inside.leave();
            threads.enter(before);
            call.thread = null;
        }
        return thrown == null ? result : null;
    }

    @SuppressWarnings("try") // the frame is not referenced, only closed
    private @Nullable Object runUnderLease() throws Exception {
        if (call.lease == null) {
            return run();
        }
        Lease held = call.lease.forBody(loss -> call.owner.cancel(call, loss));
        Object result = null;
        // If the lease is lost, closing the frame throws LeaseLostException, or adds it to the body's exception as
        // suppressed.
        try (LeaseFrame frame = held.enter()) {
            result = run();
        } catch (LeaseLostException lost) {
            // The stage of an asynchronous body signals when the work has ended. Nothing is rolled back before that.
            if (!call.operation.isAsync() || !(result instanceof CompletionStage<?>)) {
                throw lost;
            }
        }
        return result;
    }

    private @Nullable Object run() throws Exception {
        OperationInterceptor interceptor = interceptor();
        OperationInterceptor.Result instead = interceptor == null ? null : interceptor.beforeBody();
        if (instead != null) {
            return call.operation.isAsync() ? CompletableFuture.completedFuture(instead.value()) : instead.value();
        }
        reached = true;
        Object result = call.operation.run(call);
        if (result == null && call.operation.isAsync()) {
            throw new NullPointerException(
                    "The operation " + call + " returned null instead of a stage that signals its completion.");
        }
        return result;
    }

    private @Nullable OperationInterceptor interceptor() {
        OperationInterceptor.Factory factory = call.operation.interceptor();
        if (factory != null && call.interceptor == null) {
            call.interceptor = factory.create(call.intercepted());
        } else if (factory == null && call.outer instanceof OperationCall<?> outer && !call.isForRollback) {
            OperationInterceptor around = outer.interceptor;
            if (around != null && call.operation.rollback() != null) {
                around.nested(call.name());
            }
        }
        return call.interceptor;
    }

    /** Runs a rollback, shielded from the interrupt that ended the body. */
    void runRollback(OperationCall<?> undoes, Rollback own, RollbackContext context) {
        OperationInterceptor interceptor = undoes.interceptor;
        Rollback rollback = interceptor == null ? own : given -> intercept(interceptor, own, given);
        InterruptibleThread shield = interruptible();
        shield.shield();
        RunningBody inside = new RunningBody();
        call.thread = RunningBody.threadName();
        call.undoing = inside;
        OperationCall<?> before = threads.enter(call);
        Runnable putBack = undoes.surrounding.transactions().leaveEnded();
        Scope scope = enterSurrounding(undoes);
        try {
            CallLease lease = undoes.nearestLease();
            if (lease == null) {
                reached = true;
                rollback.undo(context);
            } else {
                undoUnder(lease.forRollback(), rollback, context);
            }
        } catch (Throwable failure) {
            thrown = failure;
            if (isHeldBack) {
                log.warn("{}", failure.getMessage());
            } else {
                log.error("The rollback of {} failed, attempt {}", undoes, context.attempt(), failure);
            }
        } finally {
            close(scope);
            putBack.run();
            inside.leave();
            call.undoing = null;
            call.thread = null;
            threads.enter(before);
            shield.unshield();
        }
    }

    private void intercept(OperationInterceptor interceptor, Rollback rollback, RollbackContext context)
            throws Exception {
        isHeldBack = true;
        interceptor.undo(
                given -> {
                    isHeldBack = false;
                    rollback.undo(given);
                },
                context);
        isHeldBack = false;
    }

    @SuppressWarnings("try") // the frame is not referenced, only closed
    private void undoUnder(Lease lease, Rollback rollback, RollbackContext context) throws Exception {
        try (LeaseFrame frame = lease.enter()) {
            reached = true;
            rollback.undo(context.under(lease));
        }
    }

    private InterruptibleThread interruptible() {
        for (OperationCall<?> at = call; at != null; at = (OperationCall<?>) at.outer) {
            if (at != call && undoingHere(at) != null) {
                // That rollback's shield does not extend to operations nested in it.
                break;
            }
            InterruptibleThread thread = at.interruptible;
            if (thread != null && thread.isCallingThread()) {
                call.interruptible = thread;
                return thread;
            }
        }
        InterruptibleThread mine = new InterruptibleThread();
        call.interruptible = mine;
        return mine;
    }

    /** Returns the body or rollback of the outer operation if it is running on the calling thread. */
    private @Nullable RunningBody outerBody() {
        OperationCall<?> outer = (OperationCall<?>) call.outer;
        if (outer == null) {
            return null;
        }
        RunningBody undoing = undoingHere(outer);
        return undoing == null ? onThisThread(outer.inside) : undoing;
    }

    private static @Nullable RunningBody undoingHere(OperationCall<?> of) {
        return onThisThread(of.undoing);
    }

    private static @Nullable RunningBody onThisThread(@Nullable RunningBody body) {
        return body != null && body.isOnCallingThread() ? body : null;
    }

    private static Scope enterSurrounding(OperationCall<?> of) {
        try {
            return of.surrounding.enter();
        } catch (RuntimeException | Error failed) {
            log.error("The context of {} could not be restored; the operation runs without it", of, failed);
            return Scope.NONE;
        }
    }

    private void close(Scope scope) {
        try {
            scope.close();
        } catch (RuntimeException | Error failed) {
            log.error("The context of {} could not be cleared", call, failed);
        }
    }
}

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

/** One run of code of users on the calling thread: of the body of an operation, or of a rollback. */
final class UserCode {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final CallingThreads threads;
    private final OperationCall<?> call;

    /** Whether the code was begun; what comes before it may fail as well. */
    boolean reached;

    /** Whether an interceptor has not let the rollback begin. Its exception then says why, and has no stack of interest. */
    private boolean isHeldBack;

    @Nullable
    Throwable thrown;

    UserCode(CallingThreads threads, OperationCall<?> call) {
        this.threads = threads;
        this.call = call;
    }

    /** Runs the body under its lease. Returns what it returns; null if it throws. */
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

    @SuppressWarnings("try") // closing the frame is its use
    private @Nullable Object runUnderLease() throws Exception {
        if (call.lease == null) {
            return run();
        }
        Lease held = call.lease.forBody(loss -> call.owner.cancel(call, loss));
        Object result = null;
        // If the lease is lost, closing the frame throws that, or adds it to what the body throws.
        try (LeaseFrame frame = held.enter()) {
            result = run();
        } catch (LeaseLostException lost) {
            // The stage of an asynchronous body says when the work has ended. Nothing is undone before.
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
                    "The operation " + call + " returned null instead of a stage that says when it is done.");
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

    /** Runs a rollback. The cause that ended the body does not interrupt it. */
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

    @SuppressWarnings("try") // closing the frame is its use
    private void undoUnder(Lease lease, Rollback rollback, RollbackContext context) throws Exception {
        try (LeaseFrame frame = lease.enter()) {
            reached = true;
            rollback.undo(context.under(lease));
        }
    }

    private InterruptibleThread interruptible() {
        for (OperationCall<?> at = call; at != null; at = (OperationCall<?>) at.outer) {
            if (at != call && undoingHere(at) != null) {
                // The shield of that rollback does not shield operations nested in it.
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

    /** The body or rollback of the outer operation, if the calling thread runs it. */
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
            log.error("The surrounding of {} could not be put in place; the operation runs without it", of, failed);
            return Scope.NONE;
        }
    }

    private void close(Scope scope) {
        try {
            scope.close();
        } catch (RuntimeException | Error failed) {
            log.error("The surrounding of {} could not be taken away", call, failed);
        }
    }
}

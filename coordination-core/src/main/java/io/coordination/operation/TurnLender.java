package io.coordination.operation;

import io.coordination.operation.ResultFuture.Milestone;
import io.coordination.runtime.InterruptibleThread;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a running operation wait for another operation. The waiting thread lends its execution slot only to the
 * operation that it waits for, or to an operation that must run before that one. It blocks if those are already
 * running, and fails if it would wait for itself.
 */
record TurnLender(StepLock steps, CallingThreads threads, CallRunner runner) {

    /**
     * See {@link OperationCall.Owner#await}. An operation that has borrowed the execution slot is not stopped when the
     * wait times out.
     */
    boolean await(OperationCall<?> target, Milestone end, long nanos) throws InterruptedException {
        OperationCall<?> self = threads.findLender(target);
        if (self == null) {
            return true;
        }
        long deadline = steps.time.nanos() + nanos;
        while (!steps.locked(() -> target.hasReached(end))) {
            long remaining = deadline - steps.time.nanos();
            if (remaining <= 0) {
                return false;
            }
            awaitOnce(self, new Wait.OnTurn(target), () -> target.hasReached(end), remaining);
        }
        return true;
    }

    /**
     * Lends the execution slot once or waits for one progress signal, unless {@code condition} is true. The condition
     * is evaluated under the executor's lock.
     */
    void awaitOnce(OperationCall<?> self, Wait wait, BooleanSupplier done, long nanos) throws InterruptedException {
        StepEffects after = new StepEffects(steps.targets, false);
        OperationCall<?> lent = lendOrWait(self, wait, done, nanos, after);
        if (lent == null) {
            return;
        }
        after.run();
        // An interrupt aimed at the lender must not reach the borrowing operation. Only the body's own thread needs
        // this protection: other threads may also lend the slot, but they are never interrupted on behalf of the body.
        InterruptibleThread body = Objects.requireNonNull(self.interruptible);
        boolean shielded = body.isCallingThread();
        if (shielded) {
            body.shield();
        }
        try {
            if (!lent.boundToThread) {
                runner.runOnCallingThread(lent);
            }
            // The lender resumes when its execution slot is returned. An operation that ran here may have joined a
            // transaction of this thread, which ends later.
            steps.awaitUninterruptibly(() -> lent.report != null
                    || !lent.boundToThread && lent.requireRun().awaitsTransaction());
        } finally {
            if (shielded) {
                body.unshield();
            }
            unblock(self, wait);
        }
    }

    void unblock(OperationCall<?> self, Wait wait) {
        steps.locked(() -> {
            self.removeWait(wait);
            return self;
        });
    }

    /** Returns the operation that borrowed the execution slot, or null if the thread waited instead. */
    private @Nullable OperationCall<?> lendOrWait(
            OperationCall<?> self, Wait wait, BooleanSupplier done, long nanos, StepEffects after)
            throws InterruptedException {
        steps.lock.lockInterruptibly();
        try {
            if (done.getAsBoolean()) {
                return null;
            }
            boolean unused = threads.recordWait(self);
            WaitResolution resolution = steps.lifecycle.turns.unblock(self, wait);
            if (resolution instanceof WaitResolution.Deadlock deadlock) {
                throw new OperationDeadlockException(deadlock.path());
            }
            self.addWait(wait);
            if (resolution instanceof WaitResolution.Lend lend && wait instanceof Wait.OnTurn) {
                steps.lifecycle.lend(lend.turn(), self, steps.time.now(), after);
                return (OperationCall<?>) lend.turn();
            }
            try {
                waitForProgress(self, wait, nanos);
            } finally {
                self.removeWait(wait);
            }
            return null;
        } finally {
            steps.lock.unlock();
        }
    }

    private void waitForProgress(OperationCall<?> self, Wait wait, long nanos) throws InterruptedException {
        if (!(wait instanceof Wait.OnKey onKey)) {
            steps.awaitProgress(nanos);
            return;
        }
        TurnQueue queue = steps.lifecycle.turns.registry.queue;
        queue.addWaiter(onKey.key(), self.root);
        boolean granted = false;
        try {
            while (!granted && self.report == null) {
                steps.awaitProgress(nanos);
                granted = queue.holder(onKey.key()) == self.root;
            }
        } finally {
            if (!granted) {
                queue.removeWaiter(onKey.key(), self.root);
            }
        }
    }
}

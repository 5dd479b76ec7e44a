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
record SlotLender(StepLock stepLock, CallingThreadRegistry threads, CallRunner runner) {

    /**
     * See {@link OperationCall.Owner#await}. An operation that has borrowed the execution slot is not stopped when the
     * wait times out.
     */
    boolean await(OperationCall<?> target, Milestone milestone, long nanos) throws InterruptedException {
        OperationCall<?> lender = threads.findLender(target, milestone);
        if (lender == null) {
            return true;
        }
        long deadline = stepLock.time.nanos() + nanos;
        while (!stepLock.runLocked(() -> target.hasReached(milestone))) {
            long remaining = deadline - stepLock.time.nanos();
            if (remaining <= 0) {
                return false;
            }
            awaitOnce(lender, new Wait.OnOperation(target), () -> target.hasReached(milestone), remaining);
        }
        return true;
    }

    /**
     * Lends the execution slot once or waits for one progress signal, unless {@code condition} is true. The condition
     * is evaluated under the executor's lock.
     */
    void awaitOnce(OperationCall<?> lender, Wait wait, BooleanSupplier condition, long nanos)
            throws InterruptedException {
        StepEffects effects = new StepEffects(stepLock.targets, false);
        OperationCall<?> borrower = lendOrWait(lender, wait, condition, nanos, effects);
        if (borrower == null) {
            return;
        }
        effects.run();
        // An interrupt aimed at the lender must not reach the borrowing operation. Only the body's own thread needs
        // this protection: other threads may also lend the slot, but they are never interrupted on behalf of the body.
        InterruptibleThread bodyThread = Objects.requireNonNull(lender.interruptible);
        boolean defersInterrupts = bodyThread.isCallingThread();
        if (defersInterrupts) {
            bodyThread.shield();
        }
        try {
            if (!borrower.boundToThread) {
                runner.runOnCallingThread(borrower);
            }
            // The lender resumes when its execution slot is returned. An operation that ran here may have joined a
            // transaction of this thread, which ends later.
            stepLock.awaitUninterruptibly(() -> borrower.report != null
                    || !borrower.boundToThread && borrower.requireRun().awaitsTransaction());
        } finally {
            if (defersInterrupts) {
                bodyThread.unshield();
            }
            unblock(lender, wait);
        }
    }

    void unblock(OperationCall<?> lender, Wait wait) {
        stepLock.runLocked(() -> lender.waits = OperationTask.removeFrom(lender.waits, wait));
    }

    /** Returns the operation that borrowed the execution slot, or null if the thread waited instead. */
    private @Nullable OperationCall<?> lendOrWait(
            OperationCall<?> lender, Wait wait, BooleanSupplier condition, long nanos, StepEffects effects)
            throws InterruptedException {
        stepLock.lock.lockInterruptibly();
        try {
            if (condition.getAsBoolean()) {
                return null;
            }
            threads.recordWait(lender);
            WaitResolution resolution = new WaitGraph(stepLock.queue(), lender).search(wait);
            if (resolution instanceof WaitResolution.Deadlock deadlock) {
                throw new OperationDeadlockException(deadlock.path());
            }
            lender.waits = OperationTask.addTo(lender.waits, wait);
            if (resolution instanceof WaitResolution.Lend lend && wait instanceof Wait.OnOperation) {
                stepLock.lifecycle.lendSlot(lend.task(), lender, stepLock.time.now(), effects);
                return (OperationCall<?>) lend.task();
            }
            try {
                waitForProgress(lender, wait, nanos);
            } finally {
                lender.waits = OperationTask.removeFrom(lender.waits, wait);
            }
            return null;
        } finally {
            stepLock.lock.unlock();
        }
    }

    private void waitForProgress(OperationCall<?> lender, Wait wait, long nanos) throws InterruptedException {
        if (!(wait instanceof Wait.OnKey keyWait)) {
            stepLock.awaitProgress(nanos);
            return;
        }
        OperationQueue queue = stepLock.queue();
        queue.addWaiter(keyWait.key(), lender.root);
        boolean granted = false;
        try {
            while (!granted && lender.report == null) {
                stepLock.awaitProgress(nanos);
                granted = queue.holder(keyWait.key()) == lender.root;
            }
        } finally {
            if (!granted) {
                queue.removeWaiter(keyWait.key(), lender.root);
            }
        }
    }
}

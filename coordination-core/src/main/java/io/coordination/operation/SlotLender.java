package io.coordination.operation;

import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.operation.OperationWait.Request;
import io.coordination.operation.ResultFuture.Milestone;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a thread wait for an operation or a key. It lends its execution slot only to the operation that it waits for, or
 * to an operation that must run before that one. It blocks if those are already running, and fails if its wait is the
 * victim of a deadlock.
 */
record SlotLender(StepLock stepLock, CallingThreadRegistry threads, CallRunner runner) {

    /** Later than that of any wait for a lock, which is therefore the first to give way. */
    private static final long NO_DEADLINE = Long.MAX_VALUE - 1;

    /**
     * See {@link OperationCall.Runner#await}. An operation that has borrowed the execution slot is not stopped when the
     * wait times out.
     */
    boolean await(OperationCall<?> target, Milestone milestone, long nanos) throws InterruptedException {
        OperationCall<?> lender = threads.findLender(target);
        // A thread that has no slot to lend, and gives up by itself, is left alone
        boolean isRecorded = lender != null || nanos == Alarm.NEVER && threads.mayBeAwaited();
        return !isRecorded
                || await(
                        lender == null ? target.id : lender.id,
                        lender,
                        new Blocker.OnOperation(target),
                        () -> target.hasReached(milestone),
                        nanos);
    }

    /** Waits until a call on its own thread starts, or ends without having started. */
    void awaitTurn(OperationCall<?> call) throws InterruptedException {
        boolean isPending = stepLock.runLocked(call::isPending);
        PoolCheck poolCheck = isPending ? call.findPoolCheck() : null;
        if (!isPending || poolCheck == null && !threads.mayBeAwaited()) {
            stepLock.awaitTurn(call);
            return;
        }
        try (OperationWait wait = stepLock.beginWait(
                new Request(call.id, null, new Blocker.OnOperation(call), () -> !call.isPending(), NO_DEADLINE),
                poolCheck)) {
            Object unused = wait.aborted.thenAccept(deadlock -> stepLock.runStep(
                    (now, effects) -> call.isPending() && stepLock.lifecycle.cancel(call, deadlock, now, effects)));
            wait.breakDeadlocks();
            stepLock.awaitTurn(call);
            if (wait.aborted.isDone() && call.run == null) {
                throw wait.aborted.join();
            }
        }
    }

    /**
     * Returns the key for which an operation on the calling thread must queue, or null if it has none or the thread's
     * transaction holds it. Operations with one key never overlap, so this waits for an asynchronous one that still runs.
     */
    @Nullable
    String awaitRequiredKey(Operation<?> operation) throws InterruptedException {
        String key = operation.key();
        LeaseOwner thread = LeaseOwner.ofThread();
        if (key == null || !thread.mayHoldLease()) {
            return key;
        }
        OperationQueue queue = stepLock.queue();
        BooleanSupplier isHeld =
                () -> queue.of(key).holders.stream().anyMatch(holder -> holder.transactionThread == thread);
        await(
                operation.name(),
                null,
                new Blocker.OnKey(key),
                () -> !isHeld.getAsBoolean() || queue.findBlocker(key, null, thread) == null,
                Alarm.NEVER);
        return stepLock.runLocked(isHeld::getAsBoolean) ? null : key;
    }

    /**
     * Waits for a condition that is evaluated under the executor's lock. Returns false on timeout.
     *
     * @param id names the waiter in messages
     */
    boolean await(String id, @Nullable OperationCall<?> lender, Blocker blocker, BooleanSupplier isOver, long nanos)
            throws InterruptedException {
        if (stepLock.runLocked(isOver::getAsBoolean)) {
            return true;
        }
        Moment start = stepLock.time.now();
        long deadline = nanos == Alarm.NEVER ? NO_DEADLINE : start.micros() + nanos / 1_000;
        try (OperationWait wait = stepLock.beginWait(
                new Request(id, lender, blocker, isOver, deadline), lender == null ? null : lender.findPoolCheck())) {
            Object unused = wait.aborted.thenRun(() -> stepLock.run((now, effects) -> stepLock.recordProgress()));
            boolean isSearchDue = true;
            while (true) {
                long progress = stepLock.progressCount;
                long remaining = nanos - (stepLock.time.nanos() - start.nanos());
                boolean hasEnded = stepLock.runLocked(isOver::getAsBoolean);
                if (hasEnded || remaining <= 0) {
                    return hasEnded;
                }
                if (wait.aborted.isDone()) {
                    throw wait.aborted.join();
                }
                if (lender == null || !tryLend(wait, lender)) {
                    if (isSearchDue) {
                        wait.breakDeadlocks();
                    }
                    // Search again for an operation, because its blockers change as other operations start and end
                    isSearchDue = blocker instanceof Blocker.OnOperation;
                    stepLock.awaitProgressSince(progress, remaining);
                }
            }
        }
    }

    /** Lends the execution slot until it is returned. Returns false if no operation needs it. */
    private boolean tryLend(OperationWait wait, OperationCall<?> lender) throws InterruptedException {
        StepEffects effects = new StepEffects(stepLock, false);
        OperationCall<?> borrower;
        stepLock.lock.lockInterruptibly();
        try {
            borrower = (OperationCall<?>) wait.findBorrower();
            if (borrower == null) {
                return false;
            }
            stepLock.lifecycle.lendSlot(borrower, lender, stepLock.time.now(), effects);
        } finally {
            stepLock.lock.unlock();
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
        }
        return true;
    }
}

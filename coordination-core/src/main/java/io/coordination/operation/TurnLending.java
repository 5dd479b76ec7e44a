package io.coordination.operation;

import io.coordination.operation.ResultFuture.End;
import io.coordination.runtime.InterruptibleThread;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a thread wait within a turn. The thread lends the turn to the operation for which it waits, or to one that
 * has to come before that, and to no other. It waits if these run already, and fails if it would wait for itself.
 */
record TurnLending(StepLock steps, CallingThreads threads, CallRunner runner) {

    /** See {@link OperationCall.Owner#await}. An operation that has the turn is not cut short when the time is up. */
    boolean await(OperationCall<?> target, End end, long nanos) throws InterruptedException {
        OperationCall<?> self = threads.waitsWithin(target);
        if (self == null) {
            return true;
        }
        long by = steps.time.nanos() + nanos;
        while (!steps.locked(() -> target.hasReached(end))) {
            long left = by - steps.time.nanos();
            if (left <= 0) {
                return false;
            }
            awaitOnce(self, new Wait.OnTurn(target), () -> target.hasReached(end), left);
        }
        return true;
    }

    /** Lends the turn once, or waits for one move, unless that is {@code done}. Checked under the lock of the executor. */
    void awaitOnce(OperationCall<?> self, Wait wait, BooleanSupplier done, long nanos) throws InterruptedException {
        AfterStep after = new AfterStep(steps.targets, false);
        OperationCall<?> lent = lendOrWait(self, wait, done, nanos, after);
        if (lent == null) {
            return;
        }
        after.run();
        // An interrupt of the lender must not reach the operation that has its turn. Another thread than that of the
        // body may lend the turn as well: it is not interrupted on behalf of the body.
        InterruptibleThread body = Objects.requireNonNull(self.interruptible);
        boolean shields = body.isCallingThread();
        if (shields) {
            body.shield();
        }
        try {
            if (!lent.boundToThread) {
                runner.runHere(lent);
            }
            // The lender goes on when it has its turn back. An operation that ran here may have joined a transaction of
            // this thread, which ends later.
            steps.awaitUninterruptibly(() ->
                    lent.report != null || !lent.boundToThread && lent.begun().awaitsTransaction());
        } finally {
            if (shields) {
                body.unshield();
            }
            unblock(self, wait);
        }
    }

    void unblock(OperationCall<?> self, Wait wait) {
        steps.locked(() -> {
            self.unblocked(wait);
            return self;
        });
    }

    /** Returns the operation that has the turn now; null if the thread has waited instead. */
    private @Nullable OperationCall<?> lendOrWait(
            OperationCall<?> self, Wait wait, BooleanSupplier done, long nanos, AfterStep after)
            throws InterruptedException {
        steps.lock.lockInterruptibly();
        try {
            if (done.getAsBoolean()) {
                return null;
            }
            boolean unused = threads.awaits(self);
            Unblocking unblocking = steps.lifecycle.turns.unblock(self, wait);
            if (unblocking instanceof Unblocking.Deadlock deadlock) {
                throw new OperationDeadlockException(deadlock.path());
            }
            self.blockedBy(wait);
            if (unblocking instanceof Unblocking.Lend lend && wait instanceof Wait.OnTurn) {
                steps.lifecycle.lend(lend.turn(), self, steps.time.now(), after);
                return (OperationCall<?>) lend.turn();
            }
            try {
                waitForMove(self, wait, nanos);
            } finally {
                self.unblocked(wait);
            }
            return null;
        } finally {
            steps.lock.unlock();
        }
    }

    private void waitForMove(OperationCall<?> self, Wait wait, long nanos) throws InterruptedException {
        if (!(wait instanceof Wait.OnKey onKey)) {
            steps.awaitMove(nanos);
            return;
        }
        TurnQueue queue = steps.lifecycle.turns.book.queue;
        queue.want(onKey.key(), self.root);
        boolean given = false;
        try {
            while (!given && self.report == null) {
                steps.awaitMove(nanos);
                given = queue.holder(onKey.key()) == self.root;
            }
        } finally {
            if (!given) {
                queue.wantNoMore(onKey.key(), self.root);
            }
        }
    }
}

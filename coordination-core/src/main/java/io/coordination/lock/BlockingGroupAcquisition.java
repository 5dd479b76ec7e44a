package io.coordination.lock;

import io.coordination.runtime.RunningBody;
import io.coordination.time.TimeSource;
import java.util.Set;

/** Acquires a {@link LockSet} on the calling thread, one resource at a time. */
final class BlockingGroupAcquisition {

    /** Acquires one resource, like a manager's {@code acquire}. */
    @FunctionalInterface
    interface Single {
        Lease acquire(Resource resource, LockOptions options) throws InterruptedException;
    }

    private BlockingGroupAcquisition() {}

    static Lease acquire(LockSet locks, TimeSource time, Single acquirer) throws InterruptedException {
        RunningBody waitingThread = new RunningBody();
        GroupAcquisition group = new GroupAcquisition(locks, Set.of(), time, waitingThread::interrupt);
        try {
            try {
                while (!group.isComplete()) {
                    group.add(acquirer.acquire(group.nextResource(), group.nextOptions()));
                }
            } finally {
                waitingThread.leave();
            }
            return group.finish();
        } catch (InterruptedException interrupted) {
            LeaseLostException lost = group.leaseLoss();
            group.releaseAll();
            if (lost != null) {
                throw lost;
            }
            throw interrupted;
        } catch (RuntimeException | Error failure) {
            Lease releasedLeases = group.releaseAll();
            if (!GroupAcquisition.isStoreFailure(failure)) {
                releasedLeases.closeAndWait();
            }
            if (failure instanceof LockNotAcquiredException notAcquired) {
                throw group.translateFailure(notAcquired);
            }
            throw failure;
        }
    }
}

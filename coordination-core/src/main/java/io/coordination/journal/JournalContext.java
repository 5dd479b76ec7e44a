package io.coordination.journal;

import io.coordination.Internal;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationObserver;
import io.coordination.runtime.SerialTask;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.WorkContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The collaborators that durable operations use. The suppliers are first called when an operation is registered or run,
 * and must cache their results.
 *
 * @param journal supplies the journal; like the codec supplier, it may throw an exception to reject the registration
 * @param executor runs recoveries
 * @param observers notified of the rollbacks performed by recovery
 * @param workers must provide a thread for each task
 * @param isLeaderLock whether a lock is that of an election group, rather than one of the application
 * @hidden
 */
@Internal
public record JournalContext(
        JournalSettings settings,
        Supplier<Journal> journal,
        Supplier<ValueCodec> codec,
        Supplier<AtomicOperationExecutor> executor,
        Supplier<DistributedLockManager> locks,
        Supplier<List<OperationObserver>> observers,
        Executor workers,
        TimeSource time,
        Scheduler scheduler,
        WorkContext workContext,
        Predicate<Resource> isLeaderLock) {

    SerialTask createTask(String name, Runnable task) {
        return new SerialTask(name, task, workers, time, scheduler);
    }

    /** Runs a task on a worker after the given delay. */
    Scheduler.Scheduled schedule(Duration delay, Runnable task) {
        return scheduler.at(time.nanos() + delay.toNanos(), () -> workers.execute(task));
    }

    void sleep(Duration delay) throws InterruptedException {
        new CountDownLatch(1).await(delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    StoredAttempt readAttempt(String attemptId) {
        return new StoredAttempt(journal.get().steps(attemptId));
    }
}

package io.coordination.spring.internal.fencing;

import io.coordination.jdbc.internal.transaction.FenceStore;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the store of fenced locks, and deletes their unused rows about once an hour. */
public final class FenceSweeper implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final FenceStore store;
    private final SerialTask task;

    public FenceSweeper(FenceStore store, TimeSource time, Scheduler scheduler) {
        this.store = store;
        this.task = new SerialTask(
                "Deleting the rows of fenced locks",
                this::sweep,
                Workers.onDemand("coordination-sweeper"),
                time,
                scheduler);
        // Sweep soon, because an instance may not live for an hour
        task.requestAfter(randomDelay(Duration.ofMinutes(5)));
    }

    public FenceStore store() {
        return store;
    }

    private void sweep() {
        task.requestAfter(randomDelay(Duration.ofHours(1)));
        try {
            store.sweep();
        } catch (RuntimeException failure) {
            log.warn(
                    "Old rows of fenced locks could not be deleted; retrying in about an hour: {}", failure.toString());
        }
    }

    private static Duration randomDelay(Duration mean) {
        return mean.dividedBy(2).plusMillis(ThreadLocalRandom.current().nextLong(mean.toMillis()));
    }

    @Override
    public void close() {
        task.cancel();
        store.close();
    }
}

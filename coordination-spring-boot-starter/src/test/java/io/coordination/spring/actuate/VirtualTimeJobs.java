package io.coordination.spring.actuate;

import io.coordination.job.HoldLimits;
import io.coordination.job.JobCallResult;
import io.coordination.job.JobRegistry;
import io.coordination.job.JobSettings;
import io.coordination.job.JobStore;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Rows;
import io.coordination.job.LocalJobStore;
import io.coordination.job.Schedule;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A fixture that runs the jobs of one instance once a minute in virtual time, on an in-memory store that can be made to
 * fail.
 */
public final class VirtualTimeJobs implements JobStore {

    public final VirtualTime time = new VirtualTime();
    public final JobRegistry jobs =
            new JobRegistry(() -> this, "web", () -> UUID.randomUUID().toString(), Runnable::run, time, time);

    /** The names of the jobs whose history was read, with one entry per read. */
    final List<String> historiesRead = new CopyOnWriteArrayList<>();

    private final JobStore store = new LocalJobStore(time);
    private volatile boolean storeUnavailable;

    /** Adds a job. Its first run is due immediately and starts when the time is advanced. */
    public JobRegistry.Registration add(String name, JobCallResult result) {
        return jobs.add(
                name,
                JobSettings.of(Duration.ofSeconds(30)),
                new Schedule.FixedRate(Duration.ofMinutes(1)),
                Duration.ZERO,
                firing -> {
                    Object unusedTick = firing.begin(new HoldLimits(Duration.ZERO, Duration.ofMinutes(10)));
                    Object unused = firing.end(result);
                });
    }

    public void setStoreUnavailable(boolean value) {
        storeUnavailable = value;
    }

    @Override
    public Rows read(List<String> names) {
        return availableStore().read(names);
    }

    @Override
    public Set<String> replace(List<Change> changes) {
        return availableStore().replace(changes);
    }

    @Override
    public Map<String, String> histories(List<String> names) {
        historiesRead.addAll(names);
        return availableStore().histories(names);
    }

    private JobStore availableStore() {
        if (storeUnavailable) {
            throw new IllegalStateException("Store failure with secret details");
        }
        return store;
    }
}

package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.internal.JobIdentity;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Instances with jobs that share a store, on one thread and in virtual time. Each job is due every second. */
final class VirtualJobs {

    static final Schedule EVERY_SECOND = new Schedule.Cron(
            "* * * * * *", time -> time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1));

    final VirtualTime time = new VirtualTime();
    final JobStore store = new LocalJobStore(time);
    JobSettings settings = JobSettings.of(Duration.ofSeconds(30));
    /** While this is true, each call finds the lock of its job busy. */
    boolean isLockBusy;

    private int owners;

    JobRegistry start(String node) {
        return new JobRegistry(() -> store, node, () -> "owner-" + ++owners, this::execute, time, time);
    }

    private void execute(Runnable task) {
        Object unused = time.at(time.nanos(), task);
    }

    /** Adds a job whose runs take no time, and returns the list to which it adds their ticks. */
    List<Instant> add(JobRegistry instance, JobIdentity identity, Schedule schedule) {
        return add(instance, identity, schedule, () -> Duration.ZERO);
    }

    List<Instant> add(JobRegistry instance, JobIdentity identity, Schedule schedule, Supplier<Duration> duration) {
        List<Instant> ticks = new ArrayList<>();
        HoldLimits unlimited = new HoldLimits(Duration.ZERO, Schedule.MAX_INTERVAL);
        Object unused = instance.add(
                identity,
                settings,
                schedule,
                Duration.ZERO,
                firing -> execute(() -> {
                    JobTick tick = firing.begin(unlimited);
                    if (tick != null && isLockBusy) {
                        Object stored = firing.end(JobCallResult.NotRun.LOCK_BUSY);
                    } else if (tick != null) {
                        ticks.add(tick.time());
                        Object end = time.at(time.nanos() + duration.get().toNanos(), () -> {
                            Object stored = firing.end(new JobCallResult.Ran(null));
                        });
                    }
                }));
        return ticks;
    }

    void advanceSeconds(int seconds) {
        time.advance(Duration.ofSeconds(seconds));
    }

    JobStore.Row row(String job) {
        return store.read(List.of(job)).rows().get(job);
    }

    /** Replaces a row directly, with any version. */
    void overwrite(String job, JobStore.Row next) {
        assertThat(store.replace(List.of(new JobStore.Change(job, row(job).version(), next, ""))))
                .containsExactly(job);
    }

    /** Removes the lines of a row that begin as the pattern says. */
    void removeLines(String job, String pattern) {
        JobStore.Row row = row(job);
        overwrite(job, new JobStore.Row(row.version() + 1, row.state().replaceAll("(?m)^(" + pattern + ").*\n", "")));
    }
}

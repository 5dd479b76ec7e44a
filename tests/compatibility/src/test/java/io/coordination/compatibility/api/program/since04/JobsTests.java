package io.coordination.compatibility.api.program.since04;

import static io.coordination.compatibility.api.program.since04.Hotel.awaitWithTimeout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.job.JobDefinition;
import io.coordination.job.JobRun;
import io.coordination.job.JobScheduler;
import io.coordination.job.JobStatus;
import io.coordination.job.JobTick;
import io.coordination.job.ScheduledJobs;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.actuate.JobsReport;
import io.coordination.spring.actuate.JobsView;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Adds a job from code, pauses it, and reads its runs. */
@Hotel.Open
class JobsTests {

    private static final String LEAP_DAY = "0 0 0 29 2 *";

    @Autowired
    JobScheduler scheduler;

    @Autowired
    ScheduledJobs jobs;

    @Test
    void definitionsKeepTheirTriggers() {
        JobDefinition.Cron cron = new JobDefinition.Cron(LEAP_DAY, ZoneOffset.UTC);
        JobDefinition.FixedRate rate = new JobDefinition.FixedRate(Duration.ofHours(1));
        JobDefinition.FixedDelay delay = new JobDefinition.FixedDelay(Duration.ofHours(2));
        JobDefinition job = JobDefinition.cron("laundry", cron.expression(), cron.zone())
                .withRetriesAfterCrash(1)
                .withCatchUp(2);
        List<JobDefinition.Trigger> triggers = List.of(
                JobDefinition.fixedRate("laundry", rate.period()).trigger(),
                JobDefinition.fixedDelay("laundry", delay.delay()).trigger());

        assertThat(job).isEqualTo(new JobDefinition("laundry", cron, 1, 2));
        assertThat(tuple(job.name(), job.retriesAfterCrash(), job.catchUp())).isEqualTo(tuple("laundry", 1, 2));
        assertThat(triggers).containsExactly(rate, delay);
    }

    @Test
    void jobIsPausedResumedAndRemoved() {
        scheduler.schedule(JobDefinition.cron("windows", LEAP_DAY), () -> {});
        jobs.pause("windows");
        awaitWithTimeout().until(() -> jobs.status("windows").orElseThrow().pause() != null);
        jobs.resume("windows");
        awaitWithTimeout().until(() -> jobs.status("windows").orElseThrow().pause() == null);

        jobs.pause("windows", "Grace");

        JobStatus status = awaitWithTimeout()
                .until(
                        () -> jobs.status("windows").orElseThrow(),
                        read -> read.pause() != null && read.pause().by().equals("Grace"));
        assertThat(status)
                .isEqualTo(new JobStatus(
                        status.name(),
                        status.schedules(),
                        status.running(),
                        status.nextRun(),
                        status.lastSuccess(),
                        status.failures(),
                        status.overdue(),
                        status.runsLong(),
                        status.recentSkip(),
                        status.pause()));
        assertThat(scheduler.remove("windows")).isTrue();
    }

    @Test
    void failedRunIsReportedWithItsMessage() {
        scheduler.schedule(JobDefinition.cron("laundry", LEAP_DAY), () -> {
            throw new IllegalStateException("There is no soap.");
        });
        JobsView view = new JobsView(jobs, new SystemTimeSource(), false);

        jobs.runNow("laundry");

        JobsReport.JobRow job =
                awaitWithTimeout().until(() -> view.summary("laundry", 1).jobs().get(0), row -> row.lastRun() != null);
        JobsReport.RunRow run = job.lastRun();
        assertThat(run.message()).isEqualTo("There is no soap.");
        assertThat(run)
                .isEqualTo(new JobsReport.RunRow(
                        run.tick(),
                        run.cause(),
                        run.attempt(),
                        run.instance(),
                        run.startedAt(),
                        run.duration(),
                        run.outcome(),
                        run.failure(),
                        run.message(),
                        run.skipReason(),
                        run.skippedTicks()));
        assertThat(job)
                .isEqualTo(new JobsReport.JobRow(
                        job.name(),
                        job.schedules(),
                        job.running(),
                        job.lastRun(),
                        job.nextRun(),
                        job.lastSuccess(),
                        job.failures(),
                        job.overdue(),
                        job.keepsFailing(),
                        job.history(),
                        job.longRun(),
                        job.recentSkip(),
                        job.pause()));
    }

    @Test
    void skippedRunHasAReason() {
        JobRun run = new JobRun(
                new JobTick(Instant.EPOCH, JobTick.Cause.SCHEDULE, 1),
                "desk-a",
                Instant.EPOCH,
                Duration.ZERO,
                JobRun.Outcome.SKIPPED,
                null,
                null,
                new JobRun.Skip(JobRun.SkipReason.PAUSED, 3));

        assertThat(tuple(run.message(), run.skip().reason(), run.skip().ticks()))
                .isEqualTo(tuple(null, JobRun.SkipReason.PAUSED, 3));
        assertThat(List.of(JobRun.SkipReason.MINIMUM_HOLD, JobRun.SkipReason.PAUSED))
                .allMatch(JobRun.SkipReason::isIntended);
        assertThat(List.of(
                        JobRun.SkipReason.STILL_RUNNING,
                        JobRun.SkipReason.CRASH,
                        JobRun.SkipReason.NO_THREAD,
                        JobRun.SkipReason.STORE_UNAVAILABLE,
                        JobRun.SkipReason.NO_INSTANCE,
                        JobRun.SkipReason.LOCK_BUSY))
                .noneMatch(JobRun.SkipReason::isIntended);
    }
}

package io.coordination.job;

import static io.coordination.job.VirtualJobs.EVERY_SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.Pause;
import io.coordination.job.internal.JobIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what the status and the history say about pauses, skipped ticks and long runs. */
class JobReportTests {

    private static final JobIdentity REPORT = JobIdentity.of("report");

    private final VirtualJobs jobs = new VirtualJobs();
    private final JobRegistry instance = jobs.start("a");

    private JobStatus status() {
        return instance.statuses().get(0);
    }

    static Stream<Schedule> schedules() {
        return Stream.of(
                EVERY_SECOND,
                new Schedule.FixedRate(Duration.ofSeconds(1)),
                new Schedule.FixedDelay(Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void pausedJobIsNeitherOverdueNorCaughtUp(Schedule schedule) {
        List<Instant> ticks = jobs.add(instance, REPORT, schedule);
        jobs.advanceSeconds(3);
        instance.pause("report", "Alice Müller");
        JobRegistry restarted = jobs.start("b");
        List<Instant> otherTicks = jobs.add(restarted, REPORT, schedule);
        ticks.clear();

        jobs.advanceSeconds(200);

        assertThat(Stream.concat(ticks.stream(), otherTicks.stream())).isEmpty();
        assertThat(status().pause()).extracting(Pause::by, Pause::isIgnored).containsExactly("Alice Müller", false);
        assertThat(status().overdue()).isFalse();
        assertThat(status().nextRun()).isNull();
        assertThatIllegalStateException()
                .isThrownBy(() -> instance.runNow("report"))
                .withMessageContaining("is paused");

        restarted.resume("report");
        assertThat(status().overdue()).isFalse();
        jobs.advanceSeconds(3);

        assertThat(ticks.size() + otherTicks.size()).isBetween(3, 4);
        assertThat(status().recentSkip()).isNull();
    }

    @Test
    void pauseThatRelease03HasStoredStillHolds() {
        List<Instant> ticks = jobs.add(instance, REPORT, EVERY_SECOND);
        instance.pause("report");

        jobs.removeLines("report", "paused");
        jobs.advanceSeconds(5);

        assertThat(ticks).isEmpty();
        assertThat(status().pause()).extracting(Pause::by, Pause::isIgnored).containsExactly("a", false);
    }

    @Test
    void pauseThatStoreHasLostIsRestored() {
        List<Instant> ticks = jobs.add(instance, REPORT, EVERY_SECOND);
        jobs.advanceSeconds(3);
        JobStore.Row beforePause = jobs.row("report");
        instance.pause("report");
        jobs.advanceSeconds(3);
        ticks.clear();

        jobs.overwrite("report", beforePause);
        jobs.advanceSeconds(3);

        assertThat(ticks).isEmpty();
        assertThat(status().pause()).isNotNull();
    }

    @Test
    void ticksDuringRunAreRecordedAndCounted() {
        List<JobRun.Skip> counted = new ArrayList<>();
        instance.addSkipListener((job, skip) -> counted.add(skip));
        jobs.add(instance, REPORT, EVERY_SECOND, () -> Duration.ofMillis(3_500));

        jobs.advanceSeconds(5);

        JobRun.Skip expected = new JobRun.Skip(JobRun.SkipReason.STILL_RUNNING, 3);
        assertThat(instance.histories().get("report")).extracting(JobRun::skip).containsExactly(null, expected);
        assertThat(status().recentSkip()).extracting(JobRun::skip).isEqualTo(expected);
        assertThat(counted).containsExactly(expected);
    }

    @Test
    void runIsLongIfItTakesTwiceAsLongAsLastOne() {
        Deque<Duration> durations = new ArrayDeque<>(List.of(Duration.ofMinutes(20), Duration.ofHours(1)));
        jobs.add(instance, REPORT, new Schedule.FixedDelay(Duration.ofSeconds(1)), durations::remove);

        jobs.advanceSeconds(9 * 60);
        assertThat(status().runsLong()).isFalse();
        jobs.advanceSeconds(2 * 60);
        assertThat(status().runsLong()).isTrue();
        jobs.advanceSeconds((9 + 39) * 60);
        assertThat(status().runsLong()).isFalse();
        assertThat(status().overdue()).isFalse();
        jobs.advanceSeconds(2 * 60);
        assertThat(status().runsLong()).isTrue();
        assertThat(status().failures()).isZero();
    }
}

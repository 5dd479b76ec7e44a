package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.SchedulerLock;
import io.coordination.jdbc.StoreSource;
import io.coordination.job.JobRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Verifies that each tick (scheduled execution) of a job runs once, on three instances whose scheduler clocks differ by
 * up to ten minutes. No job has a minimum hold.
 */
@Tag("integration")
class OncePerTickTests {

    private static final Duration PERIOD = Duration.ofMillis(200);

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;

    static class Jobs extends RecordingBean {

        @Scheduled(cron = EVERY_SECOND)
        @SchedulerLock(name = "cron")
        public void cron() {
            recorder.record("cron");
        }

        @Scheduled(fixedRate = 200)
        @SchedulerLock(name = "rate")
        public void rate() {
            recorder.record("rate");
        }

        @Scheduled(fixedDelay = 200)
        @SchedulerLock(name = "delay")
        public void delay() {
            recorder.record("delay");
        }

        @Scheduled(cron = EVERY_SECOND)
        @Scheduled(cron = "*/1 * * * * *", zone = "Asia/Tokyo")
        @SchedulerLock(name = "twoCrons")
        public void twoCrons() {
            recorder.record("twoCrons");
        }

        @Scheduled(fixedRateString = "1d")
        @Scheduled(fixedDelayString = "1d")
        @SchedulerLock(name = "daily")
        public void daily() {
            recorder.record("daily");
        }

        @Scheduled(fixedRate = 200)
        @Scheduled(cron = EVERY_SECOND)
        @SchedulerLock(name = "slow")
        public void slow() throws Exception {
            recorder.recordAndWait("slow");
        }
    }

    static class Daily extends RecordingBean {

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "daily")
        public void daily() {
            recorder.record("daily");
        }
    }

    /** One real tick for each further store. The simulation of jobs covers the rules of schedules. */
    @ParameterizedTest
    @StoreSource(
            value = {"MARIADB", "MYSQL", "REDIS"},
            embeddedOnly = "REDIS")
    void tickIsRecordedInTheStore(String store) {
        JobInstance instance = instances.start(store, List.of(Daily.class));

        assertThat(instance.awaitHistory("daily", 1))
                .extracting(JobRun::tick, JobRun::outcome)
                .containsExactly(tuple(runs.runsOf("daily").get(0).tick(), JobRun.Outcome.SUCCEEDED));
        assertThat(instance.jobs().warning()).isEmpty();
    }

    @Test
    void eachTickRunsOnceWhileInstancesStartAndStop() {
        List<JobInstance> started = Stream.of("-5m", "0s", "5m")
                .map(skew -> instances.start("POSTGRESQL", List.of(Jobs.class), "clock.skew=" + skew))
                .toList();
        JobInstance last = started.get(2);
        runs.awaitMoreRuns("cron", 2);

        assertThat(runs.awaitRuns("slow", 1)).as("runs never overlap").hasSize(1);
        assertThat(last.status("slow").running())
                .extracting(JobRun::instance, JobRun::outcome)
                .containsExactly(runs.runsOf("slow").get(0).instance(), JobRun.Outcome.RUNNING);
        runs.release("slow");
        started.subList(0, 2).forEach(instance -> instance.context().close());
        Stream.of("rate", "delay", "slow").forEach(job -> runs.awaitMoreRuns(job, 2));

        assertThat(runs.runsOf("daily")).as("one run for each schedule").hasSize(2);
        for (String job : List.of("cron", "twoCrons")) {
            assertThat(runs.tickTimes(job))
                    .isSorted()
                    .doesNotHaveDuplicates()
                    .allMatch(tick -> tick.toEpochMilli() % 1_000 == 0);
        }
        List<Instant> ticks = runs.tickTimes("rate");
        for (int i = 1; i < ticks.size(); i++) {
            assertThat(ticks.get(i)).isAfterOrEqualTo(ticks.get(i - 1).plus(PERIOD));
        }
        List<JobRun> history = last.history("delay");
        for (int i = 1; i < history.size(); i++) {
            JobRun previous = history.get(i - 1);
            assertThat(history.get(i).tick().time())
                    .isAfterOrEqualTo(
                            previous.startedAt().plus(previous.duration()).plus(PERIOD));
        }
        assertThat(last.history("cron")).isNotEmpty().allSatisfy(stored -> {
            assertThat(stored.outcome()).isEqualTo(JobRun.Outcome.SUCCEEDED);
            assertThat(runs.runsOf("cron"))
                    .extracting(RecordedRuns.Run::tick, RecordedRuns.Run::instance)
                    .contains(tuple(stored.tick(), stored.instance()));
        });
        assertThat(last.jobs().warning()).isEmpty();
        assertThat(runs.errors).isEmpty();
    }
}

package io.coordination.spring.job;

import static io.coordination.spring.job.JobInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.SchedulerLock;
import io.coordination.jdbc.JobDatabases;
import io.coordination.job.JobNotStartedException;
import io.coordination.job.JobRun;
import io.coordination.support.server.RealRedis;
import io.coordination.test.network.Wire;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests for instances that cannot reach their store, or have no free connection in their pool. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class JobOutageTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;

    /** The leases are short, because a lock whose release was lost remains held until its lease expires. */
    static class Jobs extends RecordingBean {

        @Scheduled(cron = EVERY_SECOND)
        @SchedulerLock(name = "skipping", lease = "4s", catchUp = 0)
        public void skipping() {
            recorder.record("skipping");
        }

        @Scheduled(cron = EVERY_SECOND)
        @SchedulerLock(name = "failing", lease = "4s", catchUp = 0, onStoreFailure = OnStoreFailure.FAIL)
        public void failing() {
            recorder.record("failing");
        }

        @Scheduled(cron = EVERY_SECOND)
        @SchedulerLock(name = "proceeding", lease = "4s", onStoreFailure = OnStoreFailure.PROCEED)
        public void proceeding() {
            recorder.record("proceeding");
        }

        @Scheduled(cron = EVERY_SECOND)
        @SchedulerLock(name = "catchingUp", lease = "4s", catchUp = 1_000)
        public void catchingUp() {
            recorder.record("catchingUp");
        }
    }

    private List<Instant> ticksOf(String instance, String job) {
        return runs.runsOf(job).stream()
                .filter(run -> run.instance().equals(instance))
                .map(run -> run.tick().time())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "REDIS"})
    void jobsFollowOutagePolicyAndResumeAfterwards(String store, CapturedOutput output) {
        Wire proxy;
        String addressProperty;
        if (store.equals("REDIS")) {
            proxy = instances.createProxy(RealRedis.connections().getPort());
            addressProperty = "redis.port=" + proxy.port();
        } else {
            String url = JobDatabases.url(store);
            int port = URI.create(url.substring("jdbc:".length())).getPort();
            proxy = instances.createProxy(port);
            addressProperty = "spring.datasource.url=" + url.replace(":" + port, ":" + proxy.port());
        }
        instances.start(store, List.of(Jobs.class), addressProperty);
        JobInstance second = instances.start(store, List.of(Jobs.class), addressProperty);
        runs.awaitMoreRuns("catchingUp", 1);
        eventually(() -> assertThat(second.jobs().statuses()).allMatch(job -> job.running() == null));

        proxy.cut();
        Instant disconnectedAt = Instant.now();
        eventually(() -> assertThat(output).contains("The job skipping was skipped"));
        eventually(() -> assertThat(runs.errors).hasAtLeastOneElementOfType(JobNotStartedException.class));
        eventually(() -> assertThat(ticksOf("a", "proceeding")).containsAnyElementsOf(ticksOf("b", "proceeding")));
        for (String job : List.of("skipping", "failing", "catchingUp")) {
            assertThat(runs.tickTimes(job)).as(job).noneMatch(tick -> tick.isAfter(disconnectedAt.plusMillis(100)));
        }

        proxy.heal();
        Instant reconnectedAt = Instant.now();
        for (String job : List.of("skipping", "failing", "catchingUp")) {
            eventually(() -> assertThat(runs.tickTimes(job)).as(job).anyMatch(reconnectedAt::isBefore));
            assertThat(runs.tickTimes(job)).as(job).doesNotHaveDuplicates();
        }
        List<Instant> ticks = runs.tickTimes("catchingUp");
        assertThat(ticks)
                .isEqualTo(Stream.iterate(ticks.get(0), tick -> tick.plusSeconds(1))
                        .limit(ticks.size())
                        .toList());
        eventually(() -> assertThat(second.history("proceeding"))
                .anyMatch(
                        run -> run.tick().time().isAfter(reconnectedAt) && run.outcome() == JobRun.Outcome.SUCCEEDED));
    }

    static class Frequent extends RecordingBean {

        @Scheduled(fixedRate = 50)
        @SchedulerLock(name = "frequent")
        public void frequent() {
            recorder.record("frequent");
        }
    }

    @Test
    @SuppressWarnings("try") // The connection is only held, not used
    void jobsRunWhilePoolIsExhausted() throws SQLException {
        JobInstance instance =
                instances.start("POSTGRESQL", List.of(Frequent.class), "spring.datasource.hikari.maximum-pool-size=1");
        try (Connection onlyConnection = instance.bean(DataSource.class).getConnection()) {
            runs.awaitMoreRuns("frequent", 3);
            assertThat(instance.history("frequent")).isNotEmpty();
        }
    }
}

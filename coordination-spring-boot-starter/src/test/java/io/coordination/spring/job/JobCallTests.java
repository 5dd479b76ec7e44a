package io.coordination.spring.job;

import static io.coordination.spring.job.JobInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobRun;
import io.coordination.job.JobStatus;
import io.coordination.job.JobTick;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Tests for direct calls, manual runs and busy locks, and for how they are recorded in the history. A tick is one
 * scheduled execution of a job.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class JobCallTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;
    private final JobInstance instance =
            instances.start("LOCAL", List.of(Jobs.class), "spring.task.scheduling.pool.size=8");
    private final Jobs bean = instance.bean(Jobs.class);

    static class Jobs extends RecordingBean {

        @Autowired
        ObjectProvider<Jobs> self;

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "direct")
        public void direct() {
            recorder.record("direct");
        }

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "running")
        public void running() throws Exception {
            recorder.recordAndWait("running");
        }

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "outer")
        public void outer() {
            if (recorder.record("outer") == 1) {
                self.getObject().outer();
                self.getObject().inner();
                recorder.record("outer");
            }
        }

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "inner")
        public void inner() {
            recorder.record("inner");
        }

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "busy")
        public void busy() {
            recorder.record("busy");
        }

        @SchedulerLock(name = "billing", key = "#tenant", minimumHold = "23h")
        public void bill(String tenant) {
            recorder.record("bill " + tenant);
        }

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "flaky")
        public void flaky() throws IOException {
            switch (recorder.record("flaky")) {
                case 1 -> throw new IllegalStateException("flaky");
                case 2 -> throw new IOException("flaky");
                case 3 -> throw new AssertionError("flaky");
                default -> {}
            }
        }

        @Scheduled(fixedRate = 20)
        @SchedulerLock(name = "frequent", retriesAfterCrash = 3)
        public void frequent() {
            recorder.record("frequent");
            throw new UnsupportedOperationException();
        }

        @Scheduled(cron = EVERY_SECOND)
        @SchedulerLock(name = "held", minimumHold = "1h")
        public void held() {
            recorder.record("held");
        }
    }

    @Test
    void directCallIsNotRecordedAsScheduledRun() {
        bean.direct();
        bean.direct();
        assertThat(runs.runsOf("direct")).extracting(RecordedRuns.Run::tick).containsExactly(null, null);
        assertThat(instance.history("direct")).isEmpty();
        assertThat(instance.status("direct").lastSuccess()).isNull();
    }

    @Test
    void runningJobSkipsDirectCallsAndMergesManualRuns() throws Exception {
        instance.jobs().runNow("running");
        runs.awaitRuns("running", 1);
        bean.running();
        instance.jobs().runNow("running");
        instance.jobs().runNow("running");
        assertThat(runs.runsOf("running")).hasSize(1);

        runs.release("running");
        instance.awaitHistory("running", 2);
        runs.awaitMoreRuns("frequent", 3);
        assertThat(instance.history("running"))
                .extracting(run -> run.tick().cause(), JobRun::outcome)
                .containsExactly(
                        tuple(JobTick.Cause.MANUAL, JobRun.Outcome.SUCCEEDED),
                        tuple(JobTick.Cause.MANUAL, JobRun.Outcome.SUCCEEDED));
    }

    @Test
    void busyLockSkipsTheRun() throws InterruptedException {
        try (Lease other = instance.bean(DistributedLockManager.class).acquire(Resource.named("busy"))) {
            assertThat(instance.runNow(other.resource().name()).skip().reason()).isEqualTo(JobRun.SkipReason.LOCK_BUSY);
        }
        assertThat(runs.runsOf("busy")).isEmpty();
    }

    @Test
    void nestedJobCallsCountAsOneRun() {
        JobRun run = instance.runNow("outer");
        assertThat(run.outcome()).isEqualTo(JobRun.Outcome.SUCCEEDED);
        assertThat(runs.runsOf("outer"))
                .last()
                .extracting(RecordedRuns.Run::tick)
                .isEqualTo(run.tick());
        assertThat(instance.history("outer")).hasSize(1);
        assertThat(runs.runsOf("inner")).hasSize(1);
        assertThat(instance.history("inner")).isEmpty();
    }

    @Test
    void eachKeyHasItsOwnMinimumHold() {
        List<String> tenants = List.of("north", "south", "east");
        tenants.forEach(bean::bill);
        tenants.forEach(bean::bill);
        assertThat(tenants)
                .allSatisfy(tenant -> assertThat(runs.runsOf("bill " + tenant)).hasSize(1));
    }

    @Test
    void manualRunOfUnknownJobIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> instance.jobs().runNow("billing"))
                .withMessageContaining("billing");
    }

    @Test
    void exceptionsReachErrorHandlerAndHistory() {
        for (Class<?> type : List.of(IllegalStateException.class, IOException.class, AssertionError.class)) {
            assertThat(instance.status("flaky").isFailingRepeatedly()).isFalse();
            assertThat(instance.runNow("flaky"))
                    .extracting(JobRun::outcome, JobRun::failure)
                    .containsExactly(JobRun.Outcome.FAILED, type.getName());
            eventually(() -> assertThat(runs.errors)
                    .map(NestedExceptionUtils::getMostSpecificCause)
                    .anyMatch(type::isInstance));
        }
        assertThat(instance.status("flaky").isFailingRepeatedly()).isTrue();

        JobRun success = instance.runNow("flaky");
        assertThat(instance.status("flaky"))
                .extracting(JobStatus::failures, JobStatus::lastSuccess)
                .containsExactly(0, success.startedAt().plus(success.duration()));
    }

    @Test
    void historyKeepsLast20RunsWithoutRetryingFailures() {
        runs.awaitRuns("frequent", 25);
        assertThat(instance.jobs().histories().get("frequent")).hasSize(20);
        List<JobRun> history = instance.history("frequent");
        assertThat(history).allMatch(run -> run.tick().attempt() == 1);
        List<Instant> ticks = history.stream().map(run -> run.tick().time()).toList();
        assertThat(runs.tickTimes("frequent")).doesNotHaveDuplicates().containsSequence(ticks);
        assertThat(ticks).doesNotContain(runs.tickTimes("frequent").get(0));
    }

    @Test
    void minimumHoldSkipsScheduledAndManualRuns() {
        instance.awaitHistory("held", 2);
        assertThat(instance.runNow("held").outcome()).isEqualTo(JobRun.Outcome.SKIPPED);
        List<JobRun> history = instance.history("held");
        assertThat(history.get(0).outcome()).isEqualTo(JobRun.Outcome.SUCCEEDED);
        // The first tick, the series of further ticks if there were any, and the manual run
        assertThat(history.subList(1, history.size()))
                .hasSizeBetween(2, 3)
                .allMatch(run -> run.skip() != null && run.skip().reason() == JobRun.SkipReason.MINIMUM_HOLD);
        assertThat(runs.runsOf("held")).hasSize(1);
    }
}

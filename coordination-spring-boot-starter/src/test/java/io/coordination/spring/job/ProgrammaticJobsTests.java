package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobDefinition;
import io.coordination.job.JobRun;
import io.coordination.job.JobScheduler;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class ProgrammaticJobsTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;

    static class Invoices extends RecordingBean {

        @SchedulerLock(name = "invoices")
        public void send() {
            recorder.record("invoices");
        }

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "annotated")
        public void annotated() {}
    }

    private static void schedule(JobInstance instance, JobDefinition job) {
        instance.bean(JobScheduler.class).schedule(job, instance.bean(Invoices.class)::send);
    }

    @Test
    void jobIsScheduledChangedPausedAndRemoved(CapturedOutput output) {
        JobInstance first = instances.start("POSTGRESQL", List.of(Invoices.class));
        JobInstance second = instances.start("POSTGRESQL", List.of(Invoices.class));
        List<JobInstance> both = List.of(first, second);
        both.forEach(
                instance -> schedule(instance, JobDefinition.cron("invoices", RecordingBean.NEVER, ZoneId.of("UTC"))));
        assertThat(first.status("invoices").schedules()).containsExactly("cron " + RecordingBean.NEVER + " in UTC");

        JobDefinition frequent = JobDefinition.fixedDelay("invoices", Duration.ofMillis(30));
        both.forEach(instance -> schedule(instance, frequent));
        runs.awaitRuns("invoices", 8);
        assertThat(runs.tickTimes("invoices")).doesNotHaveDuplicates();

        second.jobs().pause("invoices");
        int runsAtPause = runs.runsOf("invoices").size();
        first.bean(JobScheduler.class)
                .schedule(
                        JobDefinition.fixedRate("clock", Duration.ofMillis(30)),
                        () -> first.bean(Recorder.class).record("clock"));
        runs.awaitRuns("clock", 5);
        assertThat(runs.runsOf("invoices")).hasSize(runsAtPause);
        first.jobs().resume("invoices");
        runs.awaitMoreRuns("invoices", 2);

        assertThat(second.bean(JobScheduler.class).remove("invoices")).isTrue();
        assertThat(second.jobs().names()).containsExactly("annotated");
        assertThat(second.bean(JobScheduler.class).remove("annotated")).isFalse();
        assertThat(output).doesNotContain("is not a job");
    }

    @Test
    void failureIsRecordedWithItsMessage() {
        JobInstance instance = instances.start("LOCAL", List.of());

        instance.bean(JobScheduler.class).schedule(JobDefinition.fixedDelay("export", Duration.ofDays(1)), () -> {
            throw new IllegalStateException("Die Bank ist außer Betrieb");
        });

        assertThat(instance.awaitHistory("export", 1))
                .extracting(JobRun::outcome, JobRun::message)
                .containsExactly(tuple(JobRun.Outcome.FAILED, "Die Bank ist außer Betrieb"));
    }

    @Test
    void invalidDefinitionLeavesJobAsItIs() {
        JobInstance instance = instances.start("LOCAL", List.of(Invoices.class));
        JobDefinition valid = JobDefinition.cron("invoices", RecordingBean.NEVER);
        schedule(instance, valid);

        for (JobDefinition invalid : List.of(
                JobDefinition.cron("invoices", "hourly"),
                JobDefinition.fixedRate("invoices", Duration.ZERO),
                valid.withCatchUp(-1),
                valid.withRetriesAfterCrash(101))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> schedule(instance, invalid))
                    .withMessageStartingWith("The job \"invoices\" is invalid");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> schedule(instance, JobDefinition.cron("annotated", RecordingBean.NEVER)))
                .withMessageContaining("a @Scheduled method has that name");
        assertThat(instance.status("invoices").schedules()).containsExactly("cron " + RecordingBean.NEVER);
    }

    static class PlainTask implements SchedulingConfigurer {

        private final Invoices invoices;

        PlainTask(Invoices invoices) {
            this.invoices = invoices;
        }

        @Override
        public void configureTasks(ScheduledTaskRegistrar tasks) {
            tasks.addFixedDelayTask(invoices::send, Duration.ofMillis(20));
        }
    }

    @Test
    void taskThatOnlyTakesLockIsReportedOnce(CapturedOutput output) {
        instances.start("LOCAL", List.of(Invoices.class, PlainTask.class));

        runs.awaitRuns("invoices", 3);

        assertThat(output.getOut()).containsOnlyOnce("takes the lock \"invoices\", but is not a job");
    }
}

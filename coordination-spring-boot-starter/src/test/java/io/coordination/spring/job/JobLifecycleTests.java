package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobRun;
import io.coordination.job.JobTick;
import io.coordination.spring.autoconfigure.EnableStarter;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Tests for job runs that are affected by a shutdown, a pause or their maximum hold time. A tick is one scheduled
 * execution of a job.
 */
@Tag("integration")
class JobLifecycleTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;

    @EnableAsync
    @ImportAutoConfiguration(TaskExecutionAutoConfiguration.class)
    static class InProgressJobs extends RecordingBean {

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "succeeding", retriesAfterCrash = 1)
        public void succeeding() throws Exception {
            recorder.recordAndWait("succeeding");
        }

        @Async
        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "async", retriesAfterCrash = 1)
        public void async() throws Exception {
            recorder.recordAndWait("async");
        }

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "retried", retriesAfterCrash = 1)
        public void retried() throws Exception {
            failOnFirstCall("retried");
        }

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "lost")
        public void lost() throws Exception {
            failOnFirstCall("lost");
        }

        private void failOnFirstCall(String job) throws Exception {
            recorder.recordAndWait(job);
            if (runs.runsOf(job).size() == 1) {
                throw new IllegalStateException("A resource of the job is closed.");
            }
        }
    }

    /** Lets the blocked runs finish while Spring waits for its scheduler to stop. */
    static class ReleaseAtShutdown extends RecordingBean implements SmartLifecycle {

        @Override
        public void start() {}

        @Override
        public void stop() {
            runs.releaseAll();
        }

        @Override
        public boolean isRunning() {
            return true;
        }

        @Override
        public int getPhase() {
            return SmartLifecycle.DEFAULT_PHASE - 1;
        }
    }

    @Test
    void runThatFailsDuringShutdownIsRecordedAsCrashed() {
        JobInstance first = instances.start(
                "REDIS", List.of(InProgressJobs.class, ReleaseAtShutdown.class), "spring.task.execution.mode=force");
        List.of("succeeding", "async", "retried", "lost").forEach(job -> runs.awaitRuns(job, 1));
        first.context().close();

        JobInstance second = instances.start("REDIS", List.of(InProgressJobs.class));
        Instant tick = runs.tickTimes("retried").get(0);
        assertThat(second.awaitHistory("retried", 2))
                .extracting(JobRun::tick, JobRun::instance, JobRun::outcome)
                .containsExactly(
                        tuple(new JobTick(tick, JobTick.Cause.SCHEDULE, 1), "a", JobRun.Outcome.CRASHED),
                        tuple(new JobTick(tick, JobTick.Cause.SCHEDULE, 2), "b", JobRun.Outcome.SUCCEEDED));
        assertThat(second.history("lost")).extracting(JobRun::outcome).containsExactly(JobRun.Outcome.CRASHED);
        for (String job : List.of("succeeding", "async")) {
            assertThat(second.history(job))
                    .as(job)
                    .extracting(JobRun::instance, JobRun::outcome)
                    .containsExactly(tuple("a", JobRun.Outcome.SUCCEEDED));
        }
    }

    static class Frequent extends RecordingBean {

        @Scheduled(fixedRate = 50)
        @SchedulerLock(name = "frequent")
        public void frequent() {
            recorder.record("frequent");
        }
    }

    private void assertRunsOnlyOn(JobInstance instance, String job) {
        int before = runs.runsOf(job).size();
        runs.awaitMoreRuns(job, 5);
        assertThat(runs.runsOf(job).stream().skip(before))
                .extracting(RecordedRuns.Run::instance)
                .containsOnly(instance.nodeId());
    }

    @Test
    void otherInstanceRunsTicksWhileOneIsPausedOrStopped() {
        JobInstance first = instances.start("H2", List.of(Frequent.class));
        JobInstance second = instances.start("H2", List.of(Frequent.class));
        first.context().pause();
        assertRunsOnlyOn(second, "frequent");

        first.context().restart();
        second.context().stop();
        assertRunsOnlyOn(first, "frequent");

        second.context().start();
        first.context().close();
        assertRunsOnlyOn(second, "frequent");
        assertThat(runs.tickTimes("frequent")).doesNotHaveDuplicates();
    }

    @EnableStarter
    static class LeaderOnlyJob extends RecordingBean {

        @Scheduled(fixedRate = 50)
        @SchedulerLock(name = "led")
        @LeaderOnly("jobs")
        public void led() {
            recorder.record("led");
        }
    }

    @Test
    void onlyLeaderRunsLeaderOnlyJob() {
        List<Class<?>> beans = List.of(LeaderOnlyJob.class);
        JobInstance leader = instances.start("H2", beans, "coordination.election.groups.jobs.priority=0");
        runs.awaitRuns("led", 1);
        JobInstance follower = instances.start("H2", beans, "coordination.election.groups.jobs.priority=0");
        assertRunsOnlyOn(leader, "led");
        assertThat(follower.history("led")).extracting(JobRun::instance).containsOnly(leader.nodeId());

        leader.context().close();
        assertRunsOnlyOn(follower, "led");
        assertThat(runs.tickTimes("led")).doesNotHaveDuplicates();
    }

    static class Hanging extends RecordingBean {

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "hanging", lease = "1s", maximumHold = "1s", retriesAfterCrash = 1)
        public void hanging() throws Exception {
            recorder.recordAndWait("hanging");
        }
    }

    @Test
    void runExceedingMaximumHoldCountsAsCrashed() {
        instances.start("H2", List.of(Hanging.class));
        JobTick tick = runs.awaitRuns("hanging", 1).get(0).tick();
        JobInstance second = instances.start("H2", List.of(Hanging.class));

        assertThat(runs.awaitRuns("hanging", 2).get(1))
                .extracting(RecordedRuns.Run::instance, RecordedRuns.Run::tick)
                .containsExactly("b", new JobTick(tick.time(), tick.cause(), 2));
        assertThat(second.history("hanging").get(0))
                .extracting(JobRun::instance, JobRun::outcome)
                .containsExactly("a", JobRun.Outcome.CRASHED);
    }
}

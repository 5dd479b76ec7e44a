package io.coordination.spring.job;

import static io.coordination.spring.job.JobInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobDefinition;
import io.coordination.job.JobRegistry;
import io.coordination.job.JobRun;
import io.coordination.job.JobScheduler;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.method.ConfiguredLocks;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;

/** A long job runs beside a frequent one, and Spring's scheduler has a single thread. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class JobThreadsTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;

    static class Jobs extends RecordingBean {

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "export")
        public void export() throws Exception {
            recorder.recordAndWait("export");
            throw new IllegalStateException("The disk is full");
        }

        @Scheduled(fixedRate = 100)
        @SchedulerLock(name = "reminders")
        public void remind() {
            recorder.record("reminders");
        }
    }

    static class JobsOnOneThread extends RecordingBean {

        @Scheduled(cron = NEVER, scheduler = "taskScheduler")
        @SchedulerLock(name = "export")
        public void export() throws Exception {
            recorder.recordAndWait("export");
        }

        @Scheduled(fixedRate = 100, scheduler = "taskScheduler")
        @SchedulerLock(name = "reminders")
        public void remind() {
            recorder.record("reminders");
        }
    }

    private JobInstance startExport(Class<?> jobs) {
        JobInstance instance = instances.start("LOCAL", List.of(jobs), "spring.task.scheduling.pool.size=1");
        runs.awaitRuns("reminders", 1);
        instance.jobs().runNow("export");
        runs.awaitRuns("export", 1);
        return instance;
    }

    @Test
    void ticksWithoutThreadAreRecorded(CapturedOutput output) {
        JobInstance instance = startExport(JobsOnOneThread.class);
        List<JobRun.SkipReason> reasons = new CopyOnWriteArrayList<>();
        instance.bean(JobRegistry.class).addSkipListener((job, skip) -> reasons.add(skip.reason()));
        instance.bean(JobScheduler.class)
                .schedule(
                        JobDefinition.fixedDelay("clock", Duration.ofMillis(100)),
                        () -> instance.bean(Recorder.class).record("clock"));
        runs.awaitRuns("clock", 5);

        runs.release("export");

        eventually(() -> assertThat(reasons).contains(JobRun.SkipReason.NO_THREAD));
        assertThat(output).contains("The job reminders has skipped");
    }

    @Test
    void jobsHaveOwnThreadsAndNoMaximumHold() {
        JobInstance instance = startExport(Jobs.class);

        runs.awaitMoreRuns("reminders", 3);
        runs.release("export");

        eventually(() -> assertThat(runs.errors)
                .singleElement()
                .hasToString("java.lang.IllegalStateException: The disk is full"));
        ConfiguredLocks locks = instance.bean(ConfiguredLocks.class);
        assertThat(locks.jobOptions("export").maximumHold()).isEqualTo(LockOptions.LONGEST);
        assertThat(instance.bean(DistributedLockManager.class)
                        .optionsFor(Resource.named("other"))
                        .maximumHold())
                .isEqualTo(LockOptions.defaults().maximumHold());
    }

    @Test
    void jobKeepsJvmAliveUntilContextCloses() {
        Set<Thread> before = keepAliveThreads();
        instances.start("LOCAL", List.of());
        assertThat(keepAliveThreads()).isSubsetOf(before);

        JobInstance instance = instances.start("LOCAL", List.of(Jobs.class));
        assertThat(keepAliveThreads()).anyMatch(thread -> !before.contains(thread));

        instance.context().close();
        eventually(() -> assertThat(keepAliveThreads()).isSubsetOf(before));
    }

    private static Set<Thread> keepAliveThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("coordination-keep-alive") && !thread.isDaemon())
                .collect(Collectors.toSet());
    }
}

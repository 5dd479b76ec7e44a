package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.JobRun;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.adapter.CoordinationLockProvider;
import io.coordination.spring.adapter.SideBySide;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.LockProviderToUse;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests for applications that keep ShedLock's annotation and acquire its locks through the adapter. */
@Tag("integration")
class ShedLockJobTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    @EnableSchedulerLock(defaultLockAtMostFor = "1m")
    static class TwoProvidersConfiguration {

        @Bean
        LockProvider ours(DistributedLockManager locks) {
            return new CoordinationLockProvider(locks);
        }

        @Bean
        LockProvider other() {
            return configuration -> Optional.of(() -> {});
        }
    }

    @LockProviderToUse("ours")
    static class Jobs extends RecordingBean {

        @Scheduled(fixedRate = 100)
        @SchedulerLock(name = "${job.name}")
        public void rate() {
            LockAssert.assertLocked();
            LockExtender.extendActiveLock(Duration.ofMinutes(2), Duration.ZERO);
            recorder.record("rate");
        }

        @Async
        @Scheduled(fixedRate = 100)
        @SchedulerLock(name = "async")
        public void async() {
            recorder.record("async");
        }

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "failing")
        public void failing() {
            recorder.record("failing");
            throw new IllegalStateException();
        }

        @Scheduled(fixedRate = 100)
        @SchedulerLock(name = "held", lockAtLeastFor = "1h", lockAtMostFor = "2h")
        public void held() {
            recorder.record("held");
        }

        @Scheduled(cron = NEVER)
        @SchedulerLock(name = "direct")
        public void direct() {
            recorder.record("direct");
        }

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "expression-#{1 + 1}")
        public void expression() {
            recorder.record("expression");
        }

        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "elsewhere")
        @LockProviderToUse("other")
        public void elsewhere() {
            recorder.record("elsewhere");
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void methodsUsingAdapterAreRegisteredAsJobs(CapturedOutput output) {
        List<Class<?>> beans = List.of(TwoProvidersConfiguration.class, Jobs.class);
        instances.start("H2", beans, "job.name=rate");
        JobInstance second = instances.start("H2", beans, "job.name=rate");
        assertThat(second.jobs().names()).containsExactly("async", "direct", "failing", "held", "rate");

        for (String job : List.of("rate", "async")) {
            runs.awaitMoreRuns(job, 5);
            assertThat(runs.tickTimes(job)).doesNotHaveDuplicates();
            assertThat(second.history(job)).extracting(JobRun::outcome).containsOnly(JobRun.Outcome.SUCCEEDED);
        }
        assertThat(second.awaitHistory("failing", 1))
                .extracting(JobRun::failure)
                .containsExactly(IllegalStateException.class.getName());
        assertThat(runs.runsOf("failing")).hasSize(1);
        assertThat(runs.awaitRuns("held", 1)).hasSize(1);

        second.bean(Jobs.class).direct();
        assertThat(second.history("direct")).isEmpty();
        assertThat(runs.awaitRuns("elsewhere", 2))
                .extracting(RecordedRuns.Run::instance)
                .containsExactly("a", "b");
        for (String task : List.of("direct", "expression", "elsewhere")) {
            assertThat(runs.awaitRuns(task, 1))
                    .extracting(RecordedRuns.Run::tick)
                    .containsOnlyNulls();
        }
        assertThat(output)
                .containsPattern("\"expression-.*\", but is not a job")
                .doesNotContainPattern("\"(rate|async|direct)\", but is not a job");
    }

    @Configuration(proxyBeanMethods = false)
    @SuppressWarnings("removal") // Applications still use this mode
    @EnableSchedulerLock(defaultLockAtMostFor = "1m", interceptMode = EnableSchedulerLock.InterceptMode.PROXY_SCHEDULER)
    static class SchedulerProxyConfiguration {

        @Bean
        LockProvider ours(DistributedLockManager locks) {
            return new CoordinationLockProvider(locks);
        }
    }

    static class LockAssertingJob extends RecordingBean {

        @Scheduled(fixedRate = 100)
        @SchedulerLock(name = "checked")
        public void run() {
            recorder.record("called");
            LockAssert.assertLocked();
            recorder.record("locked");
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void methodKeepsLockWhenShedLockWrapsScheduler(CapturedOutput output) {
        instances.start("LOCAL", List.of(SchedulerProxyConfiguration.class, LockAssertingJob.class));
        runs.awaitRuns("called", 2);
        assertThat(runs.runsOf("locked")).isNotEmpty();
        assertThat(output).contains("takes the lock \"checked\", but is not a job");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableSchedulerLock(defaultLockAtMostFor = "1m")
    static class SideBySideConfiguration {
        @Bean
        static SideBySide sideBySide(ObjectProvider<DistributedLockManager> locks) {
            return new SideBySide(locks::getObject);
        }

        /** An instance of the previous version holds the lock "old". */
        @Bean
        LockProvider previous() {
            return configuration -> configuration.getName().equals("old") ? Optional.empty() : Optional.of(() -> {});
        }
    }

    static class JobsWithBusyLocks extends RecordingBean {

        @Scheduled(fixedDelay = 20)
        @SchedulerLock(name = "shared", lockAtLeastFor = "200ms")
        public void frequent() {
            recorder.record("frequent");
        }

        @Scheduled(cron = "* * * * * *")
        @SchedulerLock(name = "shared", lockAtLeastFor = "10ms")
        public void rare() {
            recorder.record("rare");
        }

        @Scheduled(cron = "* * * * * *")
        @SchedulerLock(name = "old")
        public void old() {
            recorder.record("old");
        }
    }

    @Test
    void tickWaitsForAnotherJobButNotForThePreviousProvider() {
        JobInstance instance =
                instances.start("LOCAL", List.of(SideBySideConfiguration.class, JobsWithBusyLocks.class));

        runs.awaitRuns("frequent", 1);
        runs.awaitMoreRuns("rare", 2);

        assertThat(instance.awaitHistory("old", 1)).extracting(JobRun::outcome).containsOnly(JobRun.Outcome.SKIPPED);
    }

    @EnableResilientMethods
    static class Retries {}

    static class RetriedJob extends RecordingBean {
        @Retryable(delay = 1)
        @Scheduled(fixedRateString = "1d")
        @SchedulerLock(name = "retried", lockAtLeastFor = "1h", lockAtMostFor = "2h")
        @LockProviderToUse("ours")
        public void run() {
            if (recorder.record("retried") < 3) {
                throw new IllegalStateException();
            }
        }
    }

    @Test
    void retryTakesOverTheMinimumHold() {
        JobInstance instance =
                instances.start("LOCAL", List.of(TwoProvidersConfiguration.class, Retries.class, RetriedJob.class));
        assertThat(instance.awaitHistory("retried", 1))
                .extracting(JobRun::outcome)
                .containsExactly(JobRun.Outcome.SUCCEEDED);

        instance.bean(RetriedJob.class).run();
        assertThat(runs.runsOf("retried")).hasSize(3);
    }
}

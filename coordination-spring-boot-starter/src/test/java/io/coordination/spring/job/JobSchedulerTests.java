package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobStatus;
import io.coordination.job.JobTick;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import reactor.core.publisher.Mono;

/**
 * Verifies that jobs run on the scheduler that Spring would choose, and take the current time from its clock. A tick is
 * one scheduled execution of a job.
 */
@Tag("integration")
class JobSchedulerTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;

    static class Jobs extends RecordingBean {

        @Scheduled(fixedDelay = 50)
        @SchedulerLock(name = "usual")
        public void usual() {
            recorder.record("usual");
        }
    }

    static class Reports extends RecordingBean {

        @Scheduled(fixedDelay = 50, scheduler = "reports")
        @SchedulerLock(name = "delay")
        public void delay() {
            recorder.record("delay");
        }

        @Scheduled(cron = EVERY_SECOND, scheduler = "reports")
        @SchedulerLock(name = "cron")
        public void cron() {
            recorder.record("cron");
        }

        @Scheduled(fixedRate = 50, scheduler = "reports")
        @SchedulerLock(name = "mono")
        public Mono<Integer> mono() {
            return Mono.deferContextual(context -> Mono.just(recorder.record("mono", context.get(JobTick.class))));
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class TwoSchedulers {

        @Bean
        ThreadPoolTaskScheduler taskScheduler() {
            return new ThreadPoolTaskScheduler();
        }

        /** The type of scheduler that {@code spring.threads.virtual.enabled} selects. */
        @Bean
        SimpleAsyncTaskScheduler reports() {
            SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
            scheduler.setThreadNamePrefix("reports-");
            scheduler.setVirtualThreads(true);
            return scheduler;
        }
    }

    private void assertRunsOn(String job, String threadNamePrefix, JobInstance instance) {
        instance.awaitHistory(job, 1);
        assertThat(runs.runsOf(job)).isNotEmpty().allMatch(run -> run.thread().startsWith(threadNamePrefix));
        assertThat(runs.tickTimes(job)).doesNotHaveDuplicates();
    }

    @Test
    void jobRunsOnNamedScheduler() {
        JobInstance instance = instances.start("LOCAL", List.of(TwoSchedulers.class, Jobs.class, Reports.class));
        assertRunsOn("usual", "coordination-job-", instance);
        List.of("delay", "cron", "mono").forEach(job -> assertRunsOn(job, "reports-", instance));
    }

    static class CustomExecutorConfigurer implements SchedulingConfigurer, DisposableBean {

        private final ScheduledExecutorService executor =
                Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "own"));

        @Override
        public void configureTasks(ScheduledTaskRegistrar tasks) {
            tasks.setScheduler(executor);
        }

        @Override
        public void destroy() {
            executor.shutdownNow();
        }
    }

    static class Nightly extends RecordingBean {

        @Scheduled(cron = "0 30 2 * * *", zone = "Europe/Berlin")
        @SchedulerLock(name = "lost", catchUp = 0)
        public void lost() {
            recorder.record("lost");
        }

        @Scheduled(cron = "0 30 2 * * *", zone = "Europe/Berlin")
        @SchedulerLock(name = "withCatchUp", catchUp = 3)
        public void withCatchUp() {
            recorder.record("withCatchUp");
        }

        @Scheduled(cron = "${changed.cron}")
        @SchedulerLock(name = "changed", catchUp = 3)
        public void changed() {
            recorder.record("changed");
        }

        @Scheduled(cron = "* * * * 3 *")
        @SchedulerLock(name = "march")
        public void march() {
            recorder.record("march");
        }
    }

    @Test
    void restartRunsMostRecentMissedTicksInOrder() {
        JobInstance firstInstance = instances.start(
                "H2", List.of(Nightly.class), "clock.date=2131-03-15T12:00:00Z", "changed.cron=0 0 4 * * *");
        assertThat(runs.awaitRuns("march", 1).get(0).tick().time()).asString().startsWith("2131-03-15T12:");
        assertThat(firstInstance.status("withCatchUp").nextRun()).isEqualTo("2131-03-16T01:30:00Z");
        firstInstance.context().close();

        JobInstance restartedInstance = instances.start(
                "H2", List.of(Nightly.class), "clock.date=2131-03-26T12:00:00Z", "changed.cron=0 0 5 * * *");
        restartedInstance.awaitHistory("withCatchUp", 3);
        // Daylight saving time starts on the 25th
        assertThat(runs.runsOf("withCatchUp"))
                .extracting(RecordedRuns.Run::tick)
                .containsExactlyElementsOf(Stream.of("24T01:30", "25T01:00", "26T00:30")
                        .map(time -> new JobTick(Instant.parse("2131-03-" + time + ":00Z"), JobTick.Cause.CATCH_UP, 1))
                        .toList());
        assertThat(runs.runsOf("lost")).isEmpty();
        assertThat(runs.runsOf("changed")).isEmpty();
        assertThat(restartedInstance.jobs().statuses())
                .filteredOn(status -> !status.name().equals("march"))
                .extracting(JobStatus::name, JobStatus::overdue)
                .containsExactly(tuple("changed", false), tuple("lost", true), tuple("withCatchUp", false));
    }
}

package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobRun;
import io.coordination.job.ScheduledJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@Timeout(120)
@Tag("system")
class JobsWithVotersTests {

    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final Queue<Instant> TICKS = new ConcurrentLinkedQueue<>();

    @Test
    void eachTickRunsOnceAndHistorySurvivesRollingRestart() {
        try (Instances instances =
                new Instances(Application.class, WebApplicationType.NONE, "--spring.main.lazy-initialization=true")) {
            instances.start("box-a", "--jobs=true");
            instances.start("box-b", "--jobs=true");
            instances.start("box-c");
            awaitTicks(5);
            List<JobRun> daily = awaitHistory(instances, "box-a", "daily");

            for (String voter : Instances.VOTERS) {
                instances.stop(voter);
                instances.start(voter, "--jobs=true");
                instances.awaitReady(voter);
                awaitTicks(2);
            }

            assertThat(awaitHistory(instances, "box-c", "daily")).hasSize(1).isEqualTo(daily);
            assertThat(instances.instance("box-c").getBean(ScheduledJobs.class).warning())
                    .isEmpty();
        }
        List<Instant> ticks = List.copyOf(TICKS);
        for (int i = 1; i < ticks.size(); i++) {
            assertThat(ticks.get(i)).isAfterOrEqualTo(ticks.get(i - 1).plus(PERIOD));
        }
    }

    private static void awaitTicks(int count) {
        int target = TICKS.size() + count;
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> TICKS.size() >= target);
    }

    private static List<JobRun> awaitHistory(Instances instances, String node, String job) {
        ScheduledJobs jobs = instances.instance(node).getBean(ScheduledJobs.class);
        return Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .until(() -> jobs.histories().getOrDefault(job, List.of()), runs -> !runs.isEmpty());
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @ImportAutoConfiguration({
        CoordinationPeersAutoConfiguration.class,
        CoordinationAutoConfiguration.class,
        AnnotatedMethodsAutoConfiguration.class,
        JobsAutoConfiguration.class
    })
    static class Application {

        @Bean
        @Lazy(false)
        @ConditionalOnProperty("jobs")
        Jobs jobs(ScheduledJobs jobs) {
            return new Jobs(jobs);
        }
    }

    static class Jobs {

        private final ScheduledJobs jobs;

        Jobs(ScheduledJobs jobs) {
            this.jobs = jobs;
        }

        @Scheduled(fixedRate = 200)
        @SchedulerLock(name = "often")
        public void often() {
            TICKS.add(jobs.currentTick().orElseThrow().time());
        }

        @Scheduled(fixedDelayString = "1d")
        @SchedulerLock(name = "daily")
        public void daily() {}
    }
}

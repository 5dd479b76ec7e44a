package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.SchedulerLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.adapter.CoordinationLockProvider;
import io.coordination.spring.internal.lock.LockContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.TriggerBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;

/** Tests methods with {@code @SchedulerLock} that a scheduler other than Spring's calls. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class OtherSchedulerTests {

    static class Reminders {
        @SchedulerLock(name = "reminders")
        public void send() {}

        @SchedulerLock(name = "digest", minimumHold = "1h")
        public void digest(JobExecutionContext tick) {}
    }

    static class ShedLockAdapter {
        @Bean
        LockProvider lockProvider(DistributedLockManager locks) {
            return new CoordinationLockProvider(locks);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void quartzIsReportedWithoutAClusterOrAMinimumHold(boolean isClustered, int warnings, CapturedOutput output)
            throws Exception {
        EmbeddedDatabase database = new EmbeddedDatabaseBuilder()
                .generateUniqueName(true)
                .setType(EmbeddedDatabaseType.H2)
                .addScript("org/quartz/impl/jdbcjobstore/tables_h2.sql")
                .build();
        SchedulerFactoryBean factory = new SchedulerFactoryBean();
        if (isClustered) {
            Properties settings = new Properties();
            settings.setProperty("org.quartz.jobStore.isClustered", "true");
            factory.setQuartzProperties(settings);
            factory.setDataSource(database);
        }
        factory.setWaitForJobsToCompleteOnShutdown(true);
        LockContext.with(Reminders.class, ShedLockAdapter.class)
                .withBean(SchedulerFactoryBean.class, () -> factory)
                .run(app -> {
                    Reminders reminders = app.getBean(Reminders.class);
                    LockProvider shedLock = app.getBean(LockProvider.class);
                    CompletableFuture<Boolean> done = new CompletableFuture<>();
                    Scheduler quartz = factory.getScheduler();
                    quartz.setJobFactory((bundle, scheduler) -> tick -> {
                        reminders.send();
                        reminders.send();
                        reminders.digest(tick);
                        lockAndUnlock(shedLock, "without-hold", Duration.ZERO);
                        lockAndUnlock(shedLock, "with-hold", Duration.ofMinutes(1));
                        done.complete(true);
                    });
                    quartz.scheduleJob(
                            JobBuilder.newJob(Job.class).build(),
                            TriggerBuilder.newTrigger().build());
                    done.get(1, TimeUnit.MINUTES);
                });
        database.shutdown();

        assertThat(output.getAll().lines().filter(line -> line.contains("WARN") && line.contains("Reminders.")))
                .hasSize(warnings)
                .allSatisfy(line -> assertThat(line).contains("Reminders.send", "minimumHold"));
        assertThat(output.getAll().lines().filter(line -> line.contains("-hold\", but is not a job")))
                .hasSize(warnings)
                .allSatisfy(line -> assertThat(line).contains("without-hold", "lockAtLeastFor"));
    }

    private static void lockAndUnlock(LockProvider shedLock, String name, Duration lockAtLeastFor) {
        shedLock.lock(new LockConfiguration(Instant.now(), name, Duration.ofHours(1), lockAtLeastFor))
                .orElseThrow()
                .unlock();
    }

    @Test
    void onlyPeriodicTaskOfAnExecutorIsReported(CapturedOutput output) {
        LockContext.with(Reminders.class).run(app -> {
            Runnable send = app.getBean(Reminders.class)::send;
            ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
            try {
                executor.submit(send).get();
                assertThat(output).doesNotContain("is not a job");

                Object unused = executor.scheduleAtFixedRate(send, 0, 1, TimeUnit.DAYS);
                executor.submit(() -> {}).get();
                assertThat(output).containsOnlyOnce("is not a job");
            } finally {
                executor.shutdownNow();
            }
        });
    }
}

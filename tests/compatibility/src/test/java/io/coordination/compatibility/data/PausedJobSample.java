package io.coordination.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobStatus;
import io.coordination.job.ScheduledJobs;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * A sample of a paused job. The reader has a second method with the same lock and schedule, so only the stored mark of
 * the method tells which job is paused. That mark depends on the names of {@link Invoices} and its method.
 */
final class PausedJobSample {

    private static final String JOB = "billing";
    private static final String LEAP_DAYS = "0 0 0 29 2 *";
    private static final String OPERATOR = "Zoë + 100% '界'";

    private PausedJobSample() {}

    static void pause(Product product) {
        try (ConfigurableApplicationContext application = start(product, Invoices.class)) {
            assertRuns(application);
            application.getBean(ScheduledJobs.class).pause(JOB, OPERATOR);
        }
        if (product.connections() instanceof DataSource database) {
            // A released lock seems held if the reader's clock is behind the time of the release
            new JdbcTemplate(database).update("delete from coordination_lock where application = 'paused-job'");
        }
    }

    static void assertResumed(Product product) {
        try (ConfigurableApplicationContext application = start(product, Invoices.class, Reminders.class)) {
            ScheduledJobs jobs = application.getBean(ScheduledJobs.class);
            // The instance finds the rows of its jobs in the background
            Await.untilAsserted(() -> assertThat(jobs.status(JOB).map(JobStatus::pause))
                    .as("pause")
                    .isPresent());
            assertThat(jobs.statuses())
                    .hasSize(2)
                    .filteredOn(job -> job.pause() != null)
                    .as("paused jobs")
                    .extracting(
                            JobStatus::name,
                            job -> job.pause().by(),
                            job -> job.pause().isIgnored())
                    .containsExactly(tuple(JOB, OPERATOR, false));
            assertThatIllegalStateException().isThrownBy(() -> jobs.runNow(JOB)).withMessageContaining("paused");

            jobs.resume(JOB);

            assertThat(jobs.statuses()).extracting(JobStatus::pause).containsOnlyNulls();
            assertRuns(application);
        }
    }

    private static void assertRuns(ConfigurableApplicationContext application) {
        ScheduledJobs jobs = application.getBean(ScheduledJobs.class);
        jobs.runNow(JOB);
        Await.untilAsserted(() -> {
            assertThat(application.getBean(Invoices.class).hasRun())
                    .as("the job has run")
                    .isTrue();
            assertThat(jobs.statuses()).extracting(JobStatus::running).containsOnlyNulls();
        });
    }

    private static ConfigurableApplicationContext start(Product product, Class<?>... jobs) {
        return Application.start(product, "paused-job", List.of(jobs));
    }

    @EnableScheduling
    static class Invoices {

        private volatile boolean hasRun;

        @Scheduled(cron = LEAP_DAYS, zone = "UTC")
        @SchedulerLock(name = JOB)
        public void send() {
            hasRun = true;
        }

        boolean hasRun() {
            return hasRun;
        }
    }

    static class Reminders {

        @Scheduled(cron = LEAP_DAYS, zone = "UTC")
        @SchedulerLock(name = JOB)
        public void remind() {}
    }
}

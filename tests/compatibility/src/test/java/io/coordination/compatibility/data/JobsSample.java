package io.coordination.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.jdbc.JdbcJobStore;
import io.coordination.jdbc.JobTable;
import io.coordination.job.Firing;
import io.coordination.job.HoldLimits;
import io.coordination.job.JobCallResult;
import io.coordination.job.JobRegistry;
import io.coordination.job.JobRun;
import io.coordination.job.JobRun.Outcome;
import io.coordination.job.JobSettings;
import io.coordination.job.JobStatus;
import io.coordination.job.JobStore;
import io.coordination.job.JobTick;
import io.coordination.job.JobTick.Cause;
import io.coordination.job.Schedule;
import io.coordination.redis.RedisJobStore;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.BeanUtils;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Samples of hourly jobs. Each instance sets its clock to a fixed day, so that the samples do not age. */
final class JobsSample {

    private static final String FINISHED = "Rechnungen für 界 ['Süd']";
    private static final String CRASHED = "settlement";
    private static final String RUNNING = "backup";
    private static final String SKIPPING = "export";
    private static final String ERROR = "Süd: 1 + 1\n= 100%";

    private static final JobCallResult SUCCESS = new JobCallResult.Ran(null);

    private JobsSample() {}

    static void run(Product product) throws Exception {
        try (Instance instance = startAfterMissedTicks(product, FINISHED, "10:30")) {
            instance.begin();
            instance.end(SUCCESS);
            instance.begin();
            instance.end(new JobCallResult.Ran(new IllegalStateException()));
        }
    }

    static void assertOnlyMissedTicksRun(Product product) throws Exception {
        try (Instance instance = new Instance(product, "box-b", FINISHED, "12:30")) {
            assertThat(instance.history())
                    .as("history")
                    .extracting(JobRun::tick, JobRun::instance, JobRun::outcome, JobRun::failure)
                    .containsExactly(
                            tuple(missed("10:00", 1), "box-a", Outcome.FAILED, "java.lang.IllegalStateException"),
                            tuple(missed("09:00", 1), "box-a", Outcome.SUCCEEDED, null));
            JobStatus status = instance.jobs.statuses().get(0);
            assertThat(status.failures()).as("failures").isEqualTo(1);
            assertThat(status.lastSuccess()).as("last success").isBetween(time("10:29"), time("11:00"));

            assertThat(instance.begin()).as("first tick that runs").isEqualTo(missed("11:00", 1));
            instance.end(SUCCESS);
            assertThat(instance.history()).as("history after another run").hasSize(3);
        }
    }

    static void crash(Product product) throws Exception {
        try (Instance instance = startAfterMissedTicks(product, CRASHED, "09:30")) {
            instance.begin();
            instance.end(new JobCallResult.Aborted(new IllegalStateException()));
        }
    }

    static void assertRetried(Product product) throws Exception {
        try (Instance instance = new Instance(product, "box-b", CRASHED, "09:45")) {
            assertThat(instance.begin()).as("first tick that runs").isEqualTo(missed("09:00", 2));
            instance.end(SUCCESS);
        }
    }

    static void begin(Product product) throws Exception {
        try (Instance instance = startAfterMissedTicks(product, RUNNING, "09:30")) {
            instance.begin();
        }
    }

    static void assertStillRunning(Product product) {
        try (Instance instance = new Instance(product, "box-b", RUNNING, "09:45")) {
            assertThat(instance.jobs.statuses().get(0).running())
                    .as("run in progress")
                    .isNotNull()
                    .extracting(JobRun::tick, JobRun::instance)
                    .containsExactly(missed("09:00", 1), "box-a");
        }
    }

    /** A run succeeds, the next one fails, and a third one finds the lock busy. */
    static void failAndSkip(Product product) throws Exception {
        try (Instance instance = startAfterMissedTicks(product, SKIPPING, "10:30")) {
            instance.begin();
            instance.end(SUCCESS);
            instance.begin();
            instance.end(new JobCallResult.Ran(new IllegalStateException(ERROR)));
            instance.jobs.runNow(SKIPPING);
            instance.begin();
            instance.end(JobCallResult.NotRun.LOCK_BUSY);
        }
    }

    static void assertDetailsKept(Product product) throws Exception {
        try (Instance instance = new Instance(product, "box-b", SKIPPING, "10:35")) {
            assertThat(instance.jobs.statuses().get(0).recentSkip())
                    .as("recent skip")
                    .isNotNull()
                    .extracting(JobRun::instance)
                    .isEqualTo("box-a");
            instance.jobs.runNow(SKIPPING);
            instance.begin();
            instance.end(SUCCESS);
            assertThat(instance.history())
                    .as("history")
                    .extracting(JobRun::outcome, JobRun::message, JobRun::skip)
                    .containsExactly(
                            tuple(Outcome.SUCCEEDED, null, null),
                            tuple(Outcome.SKIPPED, null, new JobRun.Skip(JobRun.SkipReason.LOCK_BUSY, 1)),
                            tuple(Outcome.FAILED, ERROR, null),
                            tuple(Outcome.SUCCEEDED, null, null));
        }
    }

    /** Stores the job at 08:30, and returns an instance that starts at the given time. */
    private static Instance startAfterMissedTicks(Product product, String job, String now) {
        try (Instance first = new Instance(product, "box-a", job, "08:30")) {
            Await.untilAsserted(
                    () -> assertThat(first.store.read(List.of(job)).rows()).containsKey(job));
        }
        return new Instance(product, "box-a", job, now);
    }

    private static JobTick missed(String time, int attempt) {
        return new JobTick(time(time), Cause.CATCH_UP, attempt);
    }

    private static Instant time(String time) {
        return Instant.parse("2026-07-02T" + time + ":00Z");
    }

    /** An instance with one job, whose runs the sample begins and ends. */
    private static final class Instance implements AutoCloseable {

        private static final Duration HOUR = Duration.ofHours(1);

        private final SystemTimeSource clock = new SystemTimeSource();
        private final SystemScheduler scheduler = new SystemScheduler(clock);
        private final BlockingQueue<Firing> firings = new LinkedBlockingQueue<>();
        private final String job;
        private final JobStore store;
        private final JobRegistry jobs;
        private Firing current;

        Instance(Product product, String node, String job, String now) {
            this.job = job;
            store = product.connections() instanceof RedisConnectionFactory redis
                    ? new RedisJobStore(redis, product.prefix())
                    : new JdbcJobStore(
                            product.database(),
                            new JobTable(JobTable.DEFAULT_NAME, product.application()),
                            Await.TIMEOUT);
            jobs = new JobRegistry(
                    () -> store, node, () -> UUID.randomUUID().toString(), Workers.onDemand("jobs"), clock, scheduler);
            jobs.shiftClock(Duration.between(Instant.now(), time(now)));
            jobs.add(
                    job,
                    JobSettings.of(HOUR).withCatchUp(10).withRetriesAfterCrash(1),
                    new Schedule.Cron(
                            "0 0 * * * *",
                            after -> after.truncatedTo(ChronoUnit.HOURS).plus(HOUR)),
                    Duration.ZERO,
                    firings::add);
        }

        JobTick begin() throws InterruptedException {
            current = firings.poll(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertThat(current).as("call of the job " + job).isNotNull();
            return current.begin(holdOfAnHour());
        }

        void end(JobCallResult result) {
            current.end(result).join();
        }

        List<JobRun> history() {
            return jobs.histories().get(job);
        }

        @Override
        public void close() {
            jobs.close();
            scheduler.close();
        }
    }

    /** The record of release 0.7 has a third component. */
    private static HoldLimits holdOfAnHour() {
        Constructor<?> constructor = HoldLimits.class.getConstructors()[0];
        Object[] arguments =
                Arrays.copyOf(new Object[] {Duration.ZERO, Duration.ofHours(1), true}, constructor.getParameterCount());
        return (HoldLimits) BeanUtils.instantiateClass(constructor, arguments);
    }
}

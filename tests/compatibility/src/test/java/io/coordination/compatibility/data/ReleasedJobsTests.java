package io.coordination.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.Pause;
import io.coordination.job.JobRun;
import io.coordination.job.ScheduledJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** Runs the same job on the latest release and on the current build, as during a rolling update. */
@Tag("system")
class ReleasedJobsTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Deque<ConfigurableApplicationContext> applications = new ArrayDeque<>();

    @AfterEach
    void stopApplications() {
        applications.forEach(ConfigurableApplicationContext::close);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "REDIS"})
    void releasedAndCurrentInstancesShareTheirTicks(StoreKind kind) throws Exception {
        Build release = Build.RELEASED;
        Store store = kind.create();
        store.createTables(release);
        Job releasedJob = new Job();
        ConfigurableApplicationContext releasedInstance = start(release, store, releasedJob);
        await(() -> releasedJob.runs.get() > 0);
        ScheduledJobs jobs = start(Build.CURRENT, store, new Job()).getBean(ScheduledJobs.class);
        Set<JobRun> runs = new HashSet<>();
        awaitRuns(jobs, runs, () -> true);
        int runsBefore = runs.size();

        awaitRuns(jobs, runs, () -> runs.size() >= runsBefore + 10);
        // Closing the application would also stop the connection factory that both instances use
        ReflectionTestUtils.invokeMethod(releasedInstance.getBean("coordinationJobs"), "stop");
        awaitRuns(jobs, runs, () -> runs.stream().anyMatch(run -> run.instance().equals("box-1")));

        assertThat(runs).extracting(JobRun::instance).contains("box-0");
        List<Instant> ticks =
                runs.stream().map(run -> run.tick().time()).sorted().toList();
        for (int i = 1; i < ticks.size(); i++) {
            assertThat(ticks.get(i))
                    .as("tick after " + ticks.get(i - 1))
                    .isAfterOrEqualTo(ticks.get(i - 1).plusMillis(ScheduledInstance.PERIOD_MILLIS));
        }
    }

    @Test
    void releasedInstanceObeysAndEndsPause() throws Exception {
        Build release = Build.RELEASED;
        Store store = StoreKind.POSTGRESQL.create();
        store.createTables(release);
        Job job = new Job();
        ScheduledJobs jobs = start(Build.CURRENT, store, job).getBean(ScheduledJobs.class);
        jobs.pause("invoices", "alice");

        Object releasedJobs =
                start(release, store, job).getBean(release.classLoader().loadClass(ScheduledJobs.class.getName()));
        await(() -> {
            Optional<?> status = ReflectionTestUtils.invokeMethod(releasedJobs, "status", "invoices");
            return status.map(value -> ReflectionTestUtils.getField(value, "pause"))
                    .isPresent();
        });

        assertThatIllegalStateException()
                .isThrownBy(() -> ReflectionTestUtils.invokeMethod(releasedJobs, "runNow", "invoices"))
                .withMessageContaining("paused");
        assertThat(jobs.statuses().get(0).pause())
                .extracting(Pause::by, Pause::isIgnored)
                .containsExactly("alice", false);

        int runs = job.runs.get();
        ReflectionTestUtils.invokeMethod(releasedJobs, "resume", "invoices");

        await(() -> job.runs.get() >= runs + 3);
        assertThat(jobs.statuses().get(0).pause()).isNull();
    }

    /** Collects the runs of both instances until the condition is true. The history has only the latest runs. */
    private static void awaitRuns(ScheduledJobs jobs, Set<JobRun> runs, Callable<Boolean> condition) {
        await(() -> {
            jobs.histories().get("invoices").stream()
                    .filter(run -> run.skip() == null)
                    .forEach(runs::add);
            return condition.call();
        });
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(condition);
    }

    private ConfigurableApplicationContext start(Build build, Store store, Job job) throws Exception {
        ConfigurableApplicationContext application = (ConfigurableApplicationContext)
                build.call(ScheduledInstance.class, "start", "box-" + applications.size(), store.connections(), job);
        applications.push(Objects.requireNonNull(application));
        return application;
    }

    /** The body of the job in one instance. */
    private static final class Job implements Runnable {

        final AtomicInteger runs = new AtomicInteger();

        @Override
        public void run() {
            runs.incrementAndGet();
        }
    }
}

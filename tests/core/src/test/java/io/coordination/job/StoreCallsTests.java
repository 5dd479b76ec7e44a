package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Rows;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the store calls for jobs that are due at the same time on 20 instances. */
@Tag("integration")
class StoreCallsTests {

    private static final int INSTANCES = 20;
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final Duration STEP = Duration.ofMillis(200);
    private static final HoldLimits HOLD = new HoldLimits(Duration.ZERO, Duration.ofMinutes(10));
    private static final Schedule EVERY_MINUTE = new Schedule.Cron(
            "0 * * * * *", time -> time.truncatedTo(ChronoUnit.MINUTES).plus(PERIOD));

    private final VirtualTime time = new VirtualTime();
    private final CountingStore store = new CountingStore(new LocalJobStore(time));
    private final List<Instance> instances = new ArrayList<>();
    private final List<String> runs = new ArrayList<>();
    private final Random random = new Random(1);
    private @Nullable Instance lastRunner;

    @ParameterizedTest(name = "{0} threads")
    @ValueSource(ints = {1, 8})
    void manyJobsNeedAtMostFourStoreCallsPerRun(int threads) {
        List<String> jobs = start(500, EVERY_MINUTE, threads);

        advance(PERIOD);

        assertThat(runs).containsExactlyInAnyOrderElementsOf(jobs);
        assertThat(store.calls).isLessThanOrEqualTo(4 * jobs.size());
    }

    @Test
    void singleJobNeedsAtMostFourCallsPerInstance() {
        start(1, EVERY_MINUTE, 1);

        advance(PERIOD);

        assertThat(runs).hasSize(1);
        assertThat(store.calls).isLessThanOrEqualTo(4 * INSTANCES);
    }

    @Test
    void laterTicksNeedOneReadPerInstanceAndSurviveTheUsualInstance() {
        start(1, EVERY_MINUTE, 1);
        advance(PERIOD.plusSeconds(1));
        store.calls = 0;

        advance(PERIOD);

        assertThat(runs).hasSize(2);
        assertThat(store.calls).isLessThanOrEqualTo(INSTANCES + 3);

        instances.remove(lastRunner);
        advance(PERIOD);

        assertThat(runs).hasSize(3);
    }

    @Test
    void idleJobsNeedOneCallPerInstanceEveryHour() {
        start(500, new Schedule.Cron("never", time -> null), 1);

        time.advance(Duration.ofMinutes(59));
        runUntilIdle();
        assertThat(store.calls).isZero();

        advance(Duration.ofMinutes(1));

        assertThat(store.calls).isEqualTo(INSTANCES);
    }

    /** Starts the instances and returns the names of their jobs. Calls made during startup are not counted. */
    private List<String> start(int count, Schedule schedule, int threads) {
        List<String> jobs =
                IntStream.range(0, count).mapToObj(number -> "job-" + number).toList();
        for (int number = 0; number < INSTANCES; number++) {
            Instance instance = new Instance("node-" + number, threads);
            instances.add(instance);
            jobs.forEach(job -> instance.add(job, schedule));
        }
        runUntilIdle();
        store.calls = 0;
        return jobs;
    }

    private void advance(Duration duration) {
        for (long step = 0; step < duration.dividedBy(STEP); step++) {
            time.advance(STEP);
            runUntilIdle();
        }
    }

    /** Runs the instances round-robin, one step at a time, until none has work left. */
    private void runUntilIdle() {
        while (instances.stream().anyMatch(Instance::hasWork)) {
            instances.forEach(Instance::step);
        }
    }

    /**
     * A simulated instance: a job registry with its worker, and the threads of its scheduler. A {@link Firing} is one
     * scheduled invocation of a job.
     */
    private final class Instance {

        private final Queue<Runnable> workerRounds = new ArrayDeque<>();
        private final Queue<Map.Entry<String, Firing>> pendingFirings = new ArrayDeque<>();
        private final List<Firing> running = new ArrayList<>();
        private final JobRegistry registry;
        private final int threads;

        Instance(String node, int threads) {
            this.registry = new JobRegistry(
                    () -> store, node, () -> Long.toHexString(random.nextLong()), workerRounds::add, time, time);
            this.threads = threads;
        }

        void add(String job, Schedule schedule) {
            JobRegistry.Registration unused = registry.add(
                    job,
                    JobSettings.of(Duration.ofSeconds(30)),
                    schedule,
                    Duration.ZERO,
                    firing -> pendingFirings.add(Map.entry(job, firing)));
        }

        boolean hasWork() {
            return !workerRounds.isEmpty() || !pendingFirings.isEmpty() || !running.isEmpty();
        }

        /** Each thread finishes its run or claims a job. The worker then runs one round. */
        void step() {
            int freeThreads = threads - running.size();
            for (Firing firing : running) {
                Object unused = firing.end(new JobCallResult.Ran(null));
            }
            running.clear();
            while (freeThreads > 0 && !pendingFirings.isEmpty()) {
                Map.Entry<String, Firing> entry = pendingFirings.remove();
                if (!entry.getValue().endIfAlreadyClaimed()) {
                    freeThreads--;
                    claim(entry.getKey(), entry.getValue());
                }
            }
            if (!workerRounds.isEmpty()) {
                workerRounds.remove().run();
            }
        }

        private void claim(String job, Firing firing) {
            if (firing.begin(HOLD) != null) {
                runs.add(job);
                lastRunner = this;
                running.add(firing);
            }
        }
    }

    private static final class CountingStore implements JobStore {

        private final JobStore store;
        int calls;

        CountingStore(JobStore store) {
            this.store = store;
        }

        @Override
        public Rows read(List<String> jobs) {
            calls++;
            return store.read(jobs);
        }

        @Override
        public Set<String> replace(List<Change> changes) {
            calls++;
            return store.replace(changes);
        }

        @Override
        public Map<String, String> histories(List<String> jobs) {
            calls++;
            return store.histories(jobs);
        }
    }
}

package io.coordination.spring.job;

import static io.coordination.spring.job.JobInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.JobTick;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The calls recorded by the methods of an application on all of its instances. Thread-safe. */
final class RecordedRuns {

    /** One recorded call. The tick (the scheduled execution) is null for a direct call. */
    record Run(String job, @Nullable JobTick tick, String instance, String thread) {}

    /** The exceptions that have reached the error handler of a scheduler. */
    final List<Throwable> errors = new CopyOnWriteArrayList<>();

    private final Queue<Run> recorded = new ConcurrentLinkedQueue<>();
    private final Map<String, CompletableFuture<Boolean>> gates = new ConcurrentHashMap<>();
    private volatile boolean allReleased;

    void add(Run run) {
        recorded.add(run);
    }

    List<Run> runsOf(String job) {
        return recorded.stream().filter(run -> run.job().equals(job)).toList();
    }

    /** Returns the times of the ticks, in the order of the runs. */
    List<Instant> tickTimes(String job) {
        return runsOf(job).stream()
                .map(run -> Objects.requireNonNull(run.tick(), () -> "A call has no tick: " + run)
                        .time())
                .toList();
    }

    List<Run> awaitRuns(String job, int count) {
        eventually(() -> assertThat(runsOf(job)).as(job).hasSizeGreaterThanOrEqualTo(count));
        return runsOf(job);
    }

    /** Waits for the given number of additional runs, which lets a frequent job serve as a clock. */
    void awaitMoreRuns(String job, int count) {
        awaitRuns(job, runsOf(job).size() + count);
    }

    /** Returns a future that completes when the test lets the job continue, or when the test ends. */
    CompletableFuture<Boolean> whenReleased(String job) {
        CompletableFuture<Boolean> gate = gates.computeIfAbsent(job, name -> new CompletableFuture<>());
        if (allReleased) {
            gate.complete(true);
        }
        return gate;
    }

    void release(String job) {
        whenReleased(job).complete(true);
    }

    void releaseAll() {
        allReleased = true;
        gates.keySet().forEach(this::release);
    }
}

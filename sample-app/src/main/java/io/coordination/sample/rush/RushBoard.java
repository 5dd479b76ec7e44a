package io.coordination.sample.rush;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Holds the running rush (load test) and the latest results of this instance, newest first. A restart clears them. */
@Component
class RushBoard {

    private static final int MAX_RESULTS = 20;

    private final Deque<RushResult> results = new ArrayDeque<>();
    private @Nullable RunningRush running;

    /** A rush in progress. */
    record RunningRush(RushKind kind, long show) {}

    /** A snapshot for the page. */
    record Snapshot(@Nullable RunningRush running, List<RushResult> results) {

        /** Merges the boards of all instances. */
        static Snapshot of(Collection<Snapshot> boards) {
            return new Snapshot(
                    boards.stream()
                            .map(Snapshot::running)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null),
                    boards.stream()
                            .flatMap(board -> board.results().stream())
                            .sorted(Comparator.comparing(RushResult::startedAt).reversed())
                            .limit(MAX_RESULTS)
                            .toList());
        }
    }

    synchronized Snapshot snapshot() {
        return new Snapshot(running, List.copyOf(results));
    }

    synchronized void markStarted(RunningRush rush) {
        running = rush;
    }

    synchronized void markEnded() {
        running = null;
    }

    /** Adds a result, and returns the oldest result if it was evicted. */
    synchronized Optional<RushResult> add(RushResult result) {
        results.addFirst(result);
        return results.size() > MAX_RESULTS ? Optional.of(results.removeLast()) : Optional.empty();
    }
}

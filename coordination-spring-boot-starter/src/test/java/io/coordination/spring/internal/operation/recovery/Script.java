package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.journal.Journal;
import io.coordination.operation.RollbackContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Lets a test act at precise points in its instances. A point is a node id followed by an event, such as "owner
 * charges" in the {@link Shop}, or "survivor before end" and "survivor after end" around a {@link Journal} call.
 */
final class Script {

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** One execution of a rollback. */
    record RollbackCall(String node, String step, Shop.Order order, RollbackContext context) {}

    /** Blocks threads until it is opened. Like a paused process, it ignores interrupts. */
    static final class Gate {
        private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
        private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

        private void pass() {
            reached.complete(true);
            opened.orTimeout(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        }

        boolean isReached() {
            return reached.isDone();
        }

        void awaitReached() {
            assertThat(reached).succeedsWithin(TIMEOUT);
        }

        void open() {
            opened.complete(true);
        }
    }

    final List<RollbackCall> rollbacks = new CopyOnWriteArrayList<>();

    private final Queue<String> reached = new ConcurrentLinkedQueue<>();
    private final Map<String, Runnable> oneTimeActions = new ConcurrentHashMap<>();
    private final Map<String, Runnable> repeatingActions = new ConcurrentHashMap<>();
    private final List<Gate> gates = new CopyOnWriteArrayList<>();

    void reach(String point) {
        Runnable oneTimeAction = oneTimeActions.remove(point);
        Runnable action = oneTimeAction == null ? repeatingActions.get(point) : oneTimeAction;
        reached.add(point);
        if (action != null) {
            action.run();
        }
    }

    List<String> reached() {
        return List.copyOf(reached);
    }

    int count(String point) {
        return Collections.frequency(reached, point);
    }

    void runOnce(String point, Runnable action) {
        oneTimeActions.put(point, action);
    }

    void runAlways(String point, Runnable action) {
        repeatingActions.put(point, action);
    }

    void clear(String point) {
        repeatingActions.remove(point);
    }

    /** Blocks the first thread that reaches the point. */
    Gate hold(String point) {
        Gate gate = newGate();
        runOnce(point, gate::pass);
        return gate;
    }

    Gate holdAll(String point) {
        Gate gate = newGate();
        runAlways(point, gate::pass);
        return gate;
    }

    private Gate newGate() {
        Gate gate = new Gate();
        gates.add(gate);
        return gate;
    }

    static void fail() {
        throw new IllegalStateException("Failed on purpose");
    }

    /** Removes all actions and releases all blocked threads. */
    void releaseAll() {
        oneTimeActions.clear();
        repeatingActions.clear();
        gates.forEach(Gate::open);
        gates.clear();
    }

    void clearHistory() {
        reached.clear();
        rollbacks.clear();
    }
}

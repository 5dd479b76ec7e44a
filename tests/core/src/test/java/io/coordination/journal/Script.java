package io.coordination.journal;

import io.coordination.operation.RollbackContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Lets a test act at precise points in its instances. A point is a node id followed by an event, such as "owner
 * charges" in a body, or "survivor before end" and "survivor after end" around a {@link Journal} call.
 */
final class Script {

    /** One execution of a rollback. */
    record RollbackCall(String node, String step, String order, RollbackContext context) {}

    /** Holds tasks in virtual time until it is opened. */
    static final class Gate {

        private boolean isReached;
        private boolean isOpen;

        private void pass(VirtualProcess process) {
            isReached = true;
            while (!isOpen) {
                process.sleep(Duration.ofMillis(10).toNanos());
                process.ensureAlive();
            }
        }

        boolean isReached() {
            return isReached;
        }

        void open() {
            isOpen = true;
        }
    }

    final List<RollbackCall> rollbacks = new ArrayList<>();
    final List<String> reached = new ArrayList<>();

    private final Map<String, Consumer<VirtualProcess>> actions = new HashMap<>();

    void reach(VirtualProcess process, String point) {
        process.ensureAlive();
        reached.add(point);
        actions.getOrDefault(point, unused -> {}).accept(process);
    }

    int count(String point) {
        return Collections.frequency(reached, point);
    }

    void runOnce(String point, Runnable action) {
        actions.put(point, process -> {
            clear(point);
            action.run();
        });
    }

    void runAlways(String point, Runnable action) {
        actions.put(point, process -> action.run());
    }

    void clear(String point) {
        actions.remove(point);
    }

    /** Holds the first task that reaches the point. */
    Gate hold(String point) {
        Gate gate = new Gate();
        actions.put(point, process -> {
            clear(point);
            gate.pass(process);
        });
        return gate;
    }

    static void fail() {
        throw new IllegalStateException("Failed on purpose");
    }
}

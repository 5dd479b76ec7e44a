package io.coordination.job;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Faults that are triggered when an instance reaches a given point in a job. */
final class FaultTriggers {

    enum Point {
        BEFORE_CLAIM,
        /** The store has written the claim but has not responded yet. */
        AFTER_CLAIM,
        BEFORE_LOCK,
        DURING_RUN,
        BEFORE_END_WRITE,
        AFTER_END_WRITE
    }

    private record Location(String job, Point point) {}

    private final Map<Location, Consumer<SimulatedInstance>> faults = new HashMap<>();

    void register(String job, Point point, Consumer<SimulatedInstance> fault) {
        faults.put(new Location(job, point), fault);
    }

    boolean isRegistered(String job, Point point) {
        return faults.containsKey(new Location(job, point));
    }

    void onReached(String job, Point point, SimulatedInstance instance) {
        Consumer<SimulatedInstance> fault = faults.remove(new Location(job, point));
        if (fault != null) {
            fault.accept(instance);
        }
    }

    void clear() {
        faults.clear();
    }
}

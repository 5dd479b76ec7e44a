package io.coordination.benchmarks.stores;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** The number of measurement rounds, and the duration of one iteration of a {@link Load}. */
public record Schedule(int rounds, Duration iteration) {

    void warmUp(Load load, int iterations) throws InterruptedException {
        Trial unused = load.run(iteration.multipliedBy(iterations));
    }

    /**
     * Measures the loads. They are interleaved in each round, so that a change in the speed of the machine affects all
     * of them.
     */
    <K> Map<K, Trials> measure(String title, Map<K, Load> loads, int iterations) throws InterruptedException {
        Map<K, Trials> results = new LinkedHashMap<>();
        for (int round = 1; round <= rounds; round++) {
            for (Map.Entry<K, Load> load : loads.entrySet()) {
                Trial trial = load.getValue().run(iteration.multipliedBy(iterations));
                System.out.println(title + ", round " + round + ", " + load.getKey() + ": " + trial);
                results.computeIfAbsent(load.getKey(), key -> new Trials()).add(trial);
            }
        }
        return results;
    }
}

package io.coordination.causal;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Generates clocks from a seed, using every way of constructing one. The clocks have few members and few events, so
 * that every ordering occurs frequently.
 */
final class RandomClocks {

    static final List<String> MEMBERS = List.of("a", "b", "c", "d", "e");

    private static final int MAX_EVENTS = 2;

    private final VectorClock zeroClock = VectorClock.among(MEMBERS);
    private final SplittableRandom random;

    RandomClocks(long seed) {
        random = new SplittableRandom(seed);
    }

    /**
     * A clock and a plain map that serves as its reference model.
     *
     * @param counts the counts of all members
     */
    record Sample(VectorClock clock, Map<String, Long> counts) {}

    Sample next() {
        Map<String, Long> counts = new TreeMap<>();
        MEMBERS.forEach(member -> counts.put(member, (long) random.nextInt(MAX_EVENTS + 1)));
        return new Sample(createClock(counts), counts);
    }

    private VectorClock createClock(Map<String, Long> counts) {
        Map<String, Long> sparseCounts = new TreeMap<>(counts);
        sparseCounts.values().removeIf(count -> count == 0 && random.nextBoolean());
        return switch (random.nextInt(4)) {
            case 0 -> VectorClock.of(sparseCounts);
            case 1 -> VectorClock.parse(VectorClock.of(sparseCounts).toString());
            case 2 -> withCounts(VectorClock.empty(), sparseCounts);
            default -> withCounts(zeroClock, sparseCounts);
        };
    }

    private static VectorClock withCounts(VectorClock from, Map<String, Long> counts) {
        VectorClock clock = from;
        for (Map.Entry<String, Long> entry : counts.entrySet()) {
            clock = clock.with(entry.getKey(), entry.getValue());
        }
        return clock;
    }
}

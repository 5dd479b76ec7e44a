package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.peer.PeerWalkSetting.Feature;
import io.coordination.peer.WalkSearch.Violation;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PeerWalkTests {

    /**
     * The number of seeds for each setting of {@link PeerWalk}, a randomized simulation. It is at least three times the
     * number needed to detect any mutation except the rarely triggered ones. {@code scripts/simulate} runs more.
     */
    static final long SEEDS = 1_100;

    @ParameterizedTest(name = "{0}")
    @MethodSource("settings")
    @Tag("system")
    void noInterleavingViolatesInvariants(String name, PeerWalkSetting setting) {
        Map<String, Integer> counts = new TreeMap<>();
        Violation violation = WalkSearch.search(0, SEEDS, setting, WalkSearch.FAULT_FREE_PHASE_INTERVAL, counts);
        assertThat(violation)
                .as(() -> violation == null ? "" : violation.describe(setting))
                .isNull();
        // A search in which nothing is granted cannot find a violation.
        assertThat(counts.get("grants")).isGreaterThan((int) SEEDS);
        assertThat(counts.get("crashes")).isGreaterThan((int) SEEDS);
        if (setting.has(Feature.ROLLOUTS)) {
            assertThat(counts.get("rollouts")).isGreaterThan((int) SEEDS / 2);
        }
        if (setting.has(Feature.SNAPSHOTS)) {
            assertThat(counts.get("snapshots")).isGreaterThan((int) SEEDS / 2);
        }
    }

    static Stream<Arguments> settings() {
        return Simulate.settings().entrySet().stream()
                .map(setting -> Arguments.of(setting.getKey(), setting.getValue()));
    }

    @Test
    void sameSeedProducesSameTrace() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(trace(seed)).isNotEmpty().isEqualTo(trace(seed));
        }
    }

    private static String trace(long seed) {
        PeerWalk walk = new PeerWalk(seed, PeerWalkSetting.READING, new TreeMap<>(), true);
        walk.run(WalkSearch.STEPS);
        walk.runWithoutFaults();
        return walk.trace();
    }
}

package io.coordination.cache.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncomingEvictionsTests {

    @ParameterizedTest
    @CsvSource({"7, 1, 0", "8, 1, 1", "7, 4, 1"})
    void survivorSkipsOnlyAClearThatAnotherHasJustMade(long clearedCache, int secondsAgo, int expectedClears) {
        VirtualTime time = new VirtualTime();
        List<CacheChanges> announced = new ArrayList<>();
        IncomingEvictions incoming = new IncomingEvictions(
                new EvictionHistory(), new Removals(announced::add, time, time, Runnable::run), time);
        incoming.register(new SimulatedCache(7, true, new HashMap<>(), () -> {}));

        reportCrash(incoming, clearedCache);
        time.advance(Duration.ofSeconds(secondsAgo));
        reportCrash(incoming, Evictions.ALL);

        assertThat(announced).hasSize(expectedClears);
    }

    private static void reportCrash(IncomingEvictions incoming, long cache) {
        Evictions evictions = new Evictions();
        evictions.clear(cache, ClearReason.INSTANCE_LOST);
        incoming.apply(evictions, new Evictions()).join();
    }
}

package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTests {

    private static TransitionRecord<String> entry(long number) {
        return new TransitionRecord<>(
                number, TransitionStatus.COMMITTED, "a", "b", null, number, Instant.EPOCH, Duration.ZERO, null);
    }

    private static List<TransitionRecord<String>> entries(long first, long last) {
        return LongStream.rangeClosed(first, last).mapToObj(HistoryTests::entry).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 8, 100})
    void keepsTheLatestEntriesInOrder(int limit) {
        History<String> history = new History<>(limit);
        for (int number = 1; number <= 3 * limit; number++) {
            history.add(entry(number));
            assertThat(history.read()).isEqualTo(entries(Math.max(1, number - limit + 1), number));
        }
    }

    @Test
    void concurrentReaderSeesNoGaps() {
        History<String> history = new History<>(7);
        history.add(entry(1));
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> LongStream.range(2, 5_000_000).forEach(number -> history.add(entry(number))));
        do {
            List<TransitionRecord<String>> snapshot = history.read();
            long first = snapshot.get(0).number();
            assertThat(snapshot).isEqualTo(entries(first, first + snapshot.size() - 1));
        } while (!writer.isDone());
        writer.join();
    }
}

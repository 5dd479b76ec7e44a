package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import io.coordination.state.StoredState.Pending;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every {@link SharedStateStore} must pass. Subclasses supply the store. */
@Timeout(120)
public abstract class SharedStateStoreContract {

    private static final String MACHINE = "order";

    private final String key = UUID.randomUUID().toString();
    private SharedStateStore store;

    /** Returns the store, which need not be empty because each test uses its own keys. */
    protected abstract SharedStateStore store();

    @BeforeEach
    final void setUpStore() {
        store = store();
    }

    @Test
    void loadReturnsWrittenState() throws Exception {
        assertThat(store.load(MACHINE, key)).isNull();
        StoredState first = state("PAID", 1, Long.MAX_VALUE, "one");

        assertThat(store.replace(MACHINE, key, "", first)).isTrue();

        assertThat(store.load(MACHINE, key)).isEqualTo(first);
        assertThat(store.load(MACHINE, key + "2")).isNull();
    }

    @Test
    void replaceWithWrongStampIsRejected() throws Exception {
        StoredState first = state("PAID", 1, 0, "one");
        assertThat(store.replace(MACHINE, key, "none", first)).isFalse();
        assertThat(store.replace(MACHINE, key, "", first)).isTrue();
        assertThat(store.replace(MACHINE, key, "", state("EXPIRED", 1, 0, "two")))
                .isFalse();
        assertThat(store.replace(MACHINE, key, "two", state("EXPIRED", 2, 0, "three")))
                .isFalse();
        assertThat(store.load(MACHINE, key)).isEqualTo(first);
        assertThat(store.replace(MACHINE, key, "one", state("ISSUED", 2, 0, "two")))
                .isTrue();
    }

    @Test
    void smallerTokenIsRejectedAndZeroKeepsStoredToken() throws Exception {
        long token = 1_840_633_541_406_155_776L;
        assertThat(store.replace(MACHINE, key, "", state("A", 1, token, "one"))).isTrue();
        assertThat(store.replace(MACHINE, key, "one", state("B", 2, token - 1, "two")))
                .isFalse();
        assertThat(store.replace(MACHINE, key, "one", state("B", 2, token, "two")))
                .isTrue();
        assertThat(store.replace(MACHINE, key, "two", state("C", 3, 0, "three")))
                .isTrue();
        assertThat(store.replace(MACHINE, key, "three", state("D", 4, 99, "four")))
                .isFalse();
        assertThat(store.replace(MACHINE, key, "three", state("D", 4, token + 1, "four")))
                .isTrue();
    }

    @Test
    void pendingTransitionExpires() throws Exception {
        Duration hour = Duration.ofHours(1);
        assertThat(store.replace(MACHINE, key, "", state("A", 0, 0, "one", new Pending("B", hour))))
                .isTrue();
        assertThat(pending().left()).isBetween(Duration.ofMinutes(50), hour);

        assertThat(store.replace(MACHINE, key, "one", state("A", 0, 0, "two", new Pending("B", Duration.ofMillis(1)))))
                .isTrue();
        while (!pending().left().isNegative()) {
            Thread.onSpinWait();
        }
        assertThat(store.replace(MACHINE, key, "two", state("B", 1, 0, "three")))
                .isTrue();
        assertThat(store.load(MACHINE, key)).extracting(StoredState::pending).isNull();
    }

    /** A store that does not implement {@code remove} skips this test. */
    @Test
    void removeDeletesOnlyTheExpectedStateAndItsToken() throws Exception {
        assumeThat(store.getClass()
                        .getMethod("remove", String.class, String.class, String.class)
                        .isDefault())
                .isFalse();
        assertThat(store.replace(MACHINE, key, "", state("A", 1, 7, "one"))).isTrue();
        assertThat(store.remove(MACHINE, key, "other")).isFalse();
        assertThat(store.remove(MACHINE, key, "one")).isTrue();
        assertThat(store.load(MACHINE, key)).isNull();
        assertThat(store.replace(MACHINE, key, "one", state("B", 2, 7, "two"))).isFalse();
        assertThat(store.replace(MACHINE, key, "", state("A", 1, 3, "new"))).isTrue();
        assertThat(store.remove(MACHINE, key, "one")).isFalse();
    }

    /** A write as observed by its writer. */
    private record Write(long version, long startedAt, long endedAt) {}

    /** Each state gets few writes, because a store may fail a slow call during which its state has changed often. */
    @Test
    void concurrentWritesAreLinearizable() {
        for (int round = 0; round < 6; round++) {
            assertLinearizable(key + "-" + round);
        }
    }

    private void assertLinearizable(String stateKey) {
        ConcurrentLinkedQueue<Write> completedWrites = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<Void>> writers = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            CompletableFuture<Void> writer = new CompletableFuture<>();
            writers.add(writer);
            new Thread(() -> {
                        try {
                            performWrites(stateKey, 4, completedWrites);
                            writer.complete(null);
                        } catch (Exception | Error e) {
                            writer.completeExceptionally(e);
                        }
                    })
                    .start();
        }
        writers.forEach(CompletableFuture::join);

        List<Write> history = new ArrayList<>(completedWrites);
        history.sort(Comparator.comparingLong(Write::version));
        assertThat(history)
                .extracting(Write::version)
                .isEqualTo(LongStream.rangeClosed(1, 32).boxed().toList());
        long latestStart = Long.MIN_VALUE;
        for (Write write : history) {
            assertThat(write.endedAt()).as("%s", write).isGreaterThan(latestStart);
            latestStart = Math.max(latestStart, write.startedAt());
        }
    }

    @Test
    void textWithSpecialCharactersIsSupported() throws Exception {
        for (String text : List.of(
                "'; drop table x; --",
                "%_*?[]{}",
                "\u00fcn\u00efc\u00f6d\u00e9 \uD83C\uDFAB",
                " blank ",
                "CASE",
                "case")) {
            assertThat(store.replace(text, key, "", state(text, 1, 0, "one"))).isTrue();
            assertThat(store.load(text, key)).extracting(StoredState::state).isEqualTo(text);
        }
    }

    private void performWrites(String stateKey, int times, ConcurrentLinkedQueue<Write> completedWrites)
            throws Exception {
        for (int done = 0; done < times; ) {
            StoredState current = store.load(MACHINE, stateKey);
            long version = current == null ? 1 : current.version() + 1;
            String expected = current == null ? "" : current.stamp();
            long startedAt = System.nanoTime();
            if (store.replace(
                    MACHINE,
                    stateKey,
                    expected,
                    state("A", version, 0, UUID.randomUUID().toString()))) {
                completedWrites.add(new Write(version, startedAt, System.nanoTime()));
                done++;
            }
        }
    }

    private Pending pending() throws Exception {
        StoredState stored = Objects.requireNonNull(store.load(MACHINE, key), "The state must be stored");
        return Objects.requireNonNull(stored.pending(), "The state must have a pending transition");
    }

    private static StoredState state(String state, long version, long token, String stamp) {
        return state(state, version, token, stamp, null);
    }

    private static StoredState state(String state, long version, long token, String stamp, @Nullable Pending pending) {
        return new StoredState(state, version, token, "transition", stamp, "definition", pending);
    }
}

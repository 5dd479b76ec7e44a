package io.coordination.test;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.JobStore;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link JobStore}. Each test uses its own job names, so tests may share the stored rows. */
public abstract class JobStoreContract {

    private static final int THREADS = 8;

    private final String job = "job-" + UUID.randomUUID();

    @SuppressWarnings("NullAway.Init") // set before each test
    private JobStore store;

    /** Creates the suite. */
    protected JobStoreContract() {}

    /**
     * Returns a new client of the store, as an additional instance would use. All stores of a test must see the same
     * rows.
     */
    protected abstract JobStore store();

    @BeforeEach
    void setUpStore() {
        store = store();
    }

    private static Change change(String job, long expectedVersion, String state, String history) {
        return new Change(job, expectedVersion, new Row(expectedVersion + 1, state), history);
    }

    private boolean write(long expectedVersion, String state, String history) {
        return store.replace(List.of(change(job, expectedVersion, state, history)))
                .contains(job);
    }

    private Map<String, Row> rows(String... jobNames) {
        return store.read(List.of(jobNames)).rows();
    }

    private String history(String name) {
        return store.histories(List.of(name)).getOrDefault(name, "");
    }

    private List<String> jobNames(int count) {
        return IntStream.range(0, count).mapToObj(number -> job + "-" + number).toList();
    }

    @Test
    void unknownJobHasNoRowOrHistory() {
        assertThat(rows(job)).isEmpty();
        assertThat(store.histories(List.of(job))).isEmpty();
    }

    @Test
    void readReturnsStoreTimeEvenIfNoRowExists() {
        Instant before = store.read(List.of(job)).now();
        write(0, "first", "");
        Instant after = store.read(List.of(job)).now();
        // A larger difference indicates a wrong time zone or unit
        assertThat(Duration.between(before, Instant.now()).abs()).isLessThan(Duration.ofMinutes(10));
        assertThat(after).isBetween(before, before.plus(Duration.ofMinutes(10)));
    }

    @Test
    void anotherInstanceReadsWrittenRow() {
        Row row = new Row(1_800_000_000_123L, "job 0 0\ncursor 'a' \"b\" \\ %s ? \n");
        assertThat(store.replace(List.of(new Change(job, 0, row, "a run \n")))).containsExactly(job);
        JobStore other = store();
        assertThat(other.read(List.of(job, job + "-unknown")).rows()).isEqualTo(Map.of(job, row));
        assertThat(other.histories(List.of(job, job + "-unknown"))).isEqualTo(Map.of(job, "a run \n"));
        assertThat(other.replace(List.of(change(job, row.version(), "next", ""))))
                .containsExactly(job);
    }

    @Test
    void changeWithWrongVersionWritesNothing() {
        assertThat(write(1, "before the first", "lost\n")).isFalse();
        assertThat(rows(job)).isEmpty();
        write(0, "first", "1\n");
        write(1, "second", "2\n");
        for (long expectedVersion : new long[] {0, 1, 3, -1}) {
            assertThat(write(expectedVersion, "wrong", "lost\n"))
                    .as("version %d", expectedVersion)
                    .isFalse();
        }
        assertThat(rows(job)).isEqualTo(Map.of(job, new Row(2, "second")));
        assertThat(history(job)).isEqualTo("2\n1\n");
    }

    @Test
    void changeWithSameStateIsWrittenOnce() {
        write(0, "running", "");
        assertThat(write(1, "running", "")).isTrue();
        assertThat(write(1, "running", "")).isFalse();
    }

    @Test
    void newHistoryLineIsPrependedUnlessEmpty() {
        write(0, "state", "");
        assertThat(history(job)).isEmpty();
        write(1, "state", "old\n");
        write(2, "state", "");
        write(3, "state", "new\n");
        assertThat(history(job)).isEqualTo("new\nold\n");
    }

    @Test
    void historyTruncationDropsOldestEntries() {
        String fullHistory = "";
        for (int version = 0; version < 6; version++) {
            String line = Integer.toString(version).repeat(1_200) + "\n";
            write(version, "state", line);
            fullHistory = line + fullHistory;
        }
        assertThat(history(job)).isEqualTo(fullHistory.substring(0, JobStore.HISTORY_LENGTH));
    }

    @Test
    void batchWritesOnlyChangesWithMatchingVersion() {
        List<String> names = jobNames(5);
        store.replace(names.subList(0, 3).stream()
                .map(name -> change(name, 0, "old", ""))
                .toList());
        Set<String> written = store.replace(List.of(
                change(names.get(4), 0, "new", "run\n"),
                change(names.get(0), 0, "new", "run\n"),
                change(names.get(3), 1, "new", "run\n"),
                change(names.get(1), 1, "new", "run\n"),
                change(names.get(2), 7, "new", "run\n")));
        assertThat(written).containsExactlyInAnyOrder(names.get(1), names.get(4));
        assertThat(store.read(names).rows())
                .isEqualTo(Map.of(
                        names.get(0), new Row(1, "old"),
                        names.get(1), new Row(2, "new"),
                        names.get(2), new Row(1, "old"),
                        names.get(4), new Row(1, "new")));
        assertThat(names.stream().map(this::history)).containsExactly("", "run\n", "", "", "run\n");
    }

    @Test
    void thousandJobsAreWrittenAndReadInOneCall() {
        List<String> names = jobNames(1_000);
        List<Change> first =
                names.stream().map(name -> change(name, 0, name, name)).toList();
        assertThat(store.replace(first)).isEqualTo(Set.copyOf(names));
        assertThat(store.read(names).rows()).isEqualTo(first.stream().collect(toMap(Change::job, Change::next)));
        assertThat(store.histories(names)).isEqualTo(first.stream().collect(toMap(Change::job, Change::history)));

        List<Change> second = IntStream.range(0, 300)
                .mapToObj(number -> change(names.get(number), 1 + number % 2, "next", ""))
                .toList();
        assertThat(store.replace(second))
                .containsExactlyInAnyOrderElementsOf(second.stream()
                        .filter(change -> change.expected() == 1)
                        .map(Change::job)
                        .toList());
    }

    @Test
    void namesAreComparedExactly() {
        List<String> names = List.of(
                        "e",
                        "E",
                        "é",
                        "e\u0301",
                        "e ",
                        "e\n",
                        "'; --",
                        "\"?\\",
                        "%",
                        " [{北}]",
                        "🎫",
                        "🎟",
                        "x".repeat(2_000) + "1",
                        "x".repeat(2_000) + "2",
                        "🎫".repeat(300),
                        "x" + "🎫".repeat(300))
                .stream()
                .map(suffix -> job + suffix)
                .toList();
        List<Change> changes = IntStream.range(0, names.size())
                .mapToObj(number -> change(names.get(number), 0, "state " + number, number + "\n"))
                .toList();
        assertThat(store.replace(changes)).isEqualTo(Set.copyOf(names));
        assertThat(store.read(names).rows()).isEqualTo(changes.stream().collect(toMap(Change::job, Change::next)));
        assertThat(store.histories(names)).isEqualTo(changes.stream().collect(toMap(Change::job, Change::history)));
    }

    @Test
    void exactlyOneConcurrentWriteSucceedsPerVersion() throws Exception {
        List<JobStore> instances = List.of(store, store(), store());
        for (String name : jobNames(5)) {
            String expectedHistory = "";
            for (int round = 0; round < 3; round++) {
                long version = round;
                List<Set<String>> results = runConcurrently(
                        instances,
                        (instance, thread) ->
                                instance.replace(List.of(change(name, version, "by " + thread, thread + "\n"))));
                assertThat(results).containsOnlyOnce(Set.of(name));
                int winner = results.indexOf(Set.of(name));
                expectedHistory = winner + "\n" + expectedHistory;
                assertThat(rows(name)).isEqualTo(Map.of(name, new Row(version + 1, "by " + winner)));
            }
            assertThat(history(name)).isEqualTo(expectedHistory);
        }
    }

    @Test
    void batchesInDifferentOrdersWriteEachJobOnce() throws Exception {
        List<JobStore> instances = List.of(store, store(), store());
        List<String> names = jobNames(20);
        for (int round = 0; round < 3; round++) {
            long version = round;
            List<Set<String>> results = runConcurrently(instances, (instance, thread) -> {
                List<String> shuffled = new ArrayList<>(names);
                Collections.shuffle(shuffled, new Random(thread));
                return instance.replace(shuffled.stream()
                        .map(name -> change(name, version, "by " + thread, ""))
                        .toList());
            });
            assertThat(results.stream().flatMap(Set::stream)).containsExactlyInAnyOrderElementsOf(names);
            store.read(names)
                    .rows()
                    .forEach((name, row) -> assertThat(
                                    results.get(Integer.parseInt(row.state().substring("by ".length()))))
                            .contains(name));
        }
    }

    /** Runs the call on several threads per instance. Returns the results, indexed by thread number. */
    private static List<Set<String>> runConcurrently(
            List<JobStore> instances, BiFunction<JobStore, Integer, Set<String>> call) throws Exception {
        CyclicBarrier startBarrier = new CyclicBarrier(THREADS);
        List<Callable<Set<String>>> calls = new ArrayList<>();
        for (int number = 0; number < THREADS; number++) {
            int thread = number;
            calls.add(() -> {
                startBarrier.await();
                return call.apply(instances.get(thread % instances.size()), thread);
            });
        }
        ExecutorService executor = Executors.newFixedThreadPool(THREADS);
        try {
            List<Set<String>> results = new ArrayList<>();
            for (Future<Set<String>> result : executor.invokeAll(calls, 1, TimeUnit.MINUTES)) {
                results.add(result.get());
            }
            return results;
        } finally {
            executor.shutdownNow();
        }
    }
}

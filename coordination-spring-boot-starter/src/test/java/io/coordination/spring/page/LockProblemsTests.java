package io.coordination.spring.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.page.Snapshot.Caller;
import io.coordination.spring.page.Snapshot.Lock;
import io.coordination.spring.page.Snapshot.Problem;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which locks the page reports as problems, and in which order. */
class LockProblemsTests {

    private static final long SLOW_MILLIS = PageSettings.DEFAULTS.slow().toMillis();

    @Test
    void longQueueIsSameProblemDuringHoldAndHandover() {
        List<Problem> duringHold = problems(List.of(lock("7", caller(1, 20), 28_000)), List.of());
        List<Problem> duringHandover = problems(List.of(lock("7", null, 28_000)), List.of());

        assertThat(duringHold)
                .extracting(Problem::sentence)
                .containsExactly("The longest wait for seat 7 has lasted 28 s, and its last known holder is web-1."
                        + " 1 caller is waiting.");
        assertThat(duringHandover)
                .usingRecursiveFieldByFieldElementComparatorOnFields("id", "sentence")
                .isEqualTo(duringHold);
        assertThat(duringHold.get(0).remedy()).doesNotContain("stopped");
        assertThat(duringHandover.get(0).remedy()).contains("If its holder has stopped");
    }

    @Test
    void waitBecomesProblemAtThreshold() {
        List<Lock> locks = List.of(lock("short", caller(1, 20), SLOW_MILLIS - 1), lock("long", null, SLOW_MILLIS));

        assertThat(problems(locks, List.of()))
                .singleElement()
                .satisfies(problem -> assertThat(problem.sentence()).contains("seat long"));
    }

    @Test
    void slowHolderIsReportedOnceAndBeforeLongWaits() {
        List<Lock> locks = List.of(lock("queue", null, 28_000), lock("hung", caller(1, 9_000), 8_000));

        assertThat(problems(locks, List.of()))
                .extracting(Problem::sentence)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("seat hung has been held by web-1 for 9 s"),
                        second -> assertThat(second).startsWith("The longest wait for seat queue"));
    }

    @Test
    void remedyDoesNotMentionMissingStack() {
        assertThat(problems(List.of(lock("hung", caller(1, 9_000), 8_000)), List.of()))
                .singleElement()
                .satisfies(problem -> assertThat(problem.remedy()).doesNotContain("stack"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"store web-1", "voting web-1"})
    void waitingLocksDoNotHideOtherProblems(String storeProblemId) {
        List<Lock> locks = IntStream.range(0, 64)
                .mapToObj(key -> lock(String.valueOf(key), null, 28_000))
                .toList();
        List<Problem> findings =
                List.of(Problem.of("leader mail", "", "", Map.of()), Problem.of(storeProblemId, "", "", Map.of()));

        assertThat(problems(locks, findings))
                .extracting(Problem::id)
                .hasSize(18)
                .startsWith(storeProblemId)
                .endsWith("leader mail");
    }

    private static List<Problem> problems(List<Lock> locks, List<Problem> findings) {
        Snapshot snapshot = new Snapshot(
                "web-1",
                "1",
                null,
                0,
                0,
                List.of(),
                locks,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                findings,
                null,
                null,
                new Activity(List.of(), Activity.Gauges.ZERO, List.of()),
                List.of(),
                null);
        Map<String, Snapshot> snapshots = Map.of("web-1", snapshot);
        return Overview.of(
                        "web-1",
                        List.of("web-1"),
                        snapshots,
                        new WaitGraph(snapshots, PageSettings.DEFAULTS),
                        DurableSection.EMPTY,
                        null,
                        new JobSection(List.of()),
                        TimerSection.Report.NONE,
                        null,
                        PageSettings.DEFAULTS)
                .problems();
    }

    private static Lock lock(String key, @Nullable Caller holder, long waitedMillis) {
        String token = holder == null ? null : "5";
        return new Lock("seat", key, holder, token, "web-1", 1, List.of(caller(2, waitedMillis)), List.of());
    }

    private static Caller caller(long threadId, long millis) {
        return new Caller("web-1", "http-" + threadId, threadId, millis, null, null, List.of());
    }
}

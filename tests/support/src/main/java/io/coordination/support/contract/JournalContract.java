package io.coordination.support.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.journal.Change;
import io.coordination.journal.Change.Kind;
import io.coordination.journal.End;
import io.coordination.journal.Intent;
import io.coordination.journal.Journal;
import io.coordination.journal.Progress;
import io.coordination.journal.Progress.State;
import io.coordination.journal.StoredStep;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every {@link Journal} must pass. */
@Timeout(120)
public abstract class JournalContract {

    private static final String OWNER = "owner";
    private static final String SURVIVOR = "survivor";
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Resource SEAT = Resource.of("seat", "1");
    private static final Progress RUNNING = new Progress(State.OPEN, OWNER, 0, 0, "", Duration.ZERO);

    private final JournalUnderTest database;
    private final Journal journal;
    private final Journal other;

    protected JournalContract(JournalUnderTest database) {
        this.database = database;
        this.journal = database.journal();
        this.other = database.otherJournal();
    }

    private static String attempt(int number) {
        return "0".repeat(24) + HexFormat.of().toHexDigits(number);
    }

    /** Creates a step of the operation "charge". It has no id if the operation id is empty. */
    private static Intent intent(int attempt, int position, String operationId, Resource... locks) {
        String id = Intent.stepIdOf(attempt(attempt), position);
        return new Intent(
                id, id, "charge", operationId, !operationId.isEmpty(), "", List.of(locks), "[1]", "", true, HOUR);
    }

    private Intent begin(int attempt, int position, String operationId, Resource... locks) {
        Intent intent = intent(attempt, position, operationId, locks);
        assertThat(journal.begin(intent, OWNER)).isEqualTo(intent.id());
        return intent;
    }

    private static End success(Intent step, Intent... excluded) {
        return new End(
                step.id(), true, "[2]", Stream.of(excluded).map(Intent::id).collect(Collectors.toSet()));
    }

    private static End abort(Intent step) {
        return new End(step.id(), false, "", Set.of());
    }

    private void end(End end) {
        assertThat(journal.end(end)).isEqualTo(end);
    }

    private void replace(Intent root, State state, String problem, Duration dueIn) {
        assertThat(journal.replace(root.id(), RUNNING, new Progress(state, "", 1, 0, problem, dueIn)))
                .isTrue();
    }

    private StoredStep stored(Intent step) {
        return Objects.requireNonNull(other.step(step.id()));
    }

    private Journal.Transaction transaction() {
        return Objects.requireNonNull(journal.transaction());
    }

    @Test
    void specialCharactersAreStoredUnchanged() {
        String text = "Ä 😀 '\" \\u0041 \\ %_ ? $1 ";
        String id = Intent.stepIdOf(attempt(1), 0);
        List<Resource> locks = List.of(Resource.of("seat", text), Resource.of("row", ""));
        String arguments = "[\"\\u00c4 ' ? " + "x".repeat(70_000) + "\"]";
        Intent intent = new Intent(
                id, Intent.stepIdOf(attempt(2), 3), text, text + "\n", true, text, locks, arguments, "f", true, HOUR);
        End end = new End(id, true, arguments, Set.of());

        assertThat(journal.begin(intent, OWNER)).isEqualTo(id);
        end(end);
        replace(intent, State.OPEN, text + "\0\t\n", Duration.ZERO);

        StoredStep step = stored(intent);
        assertThat(step.intent()).isEqualTo(intent);
        assertThat(step.end()).isEqualTo(end);
        assertThat(step.progress().problem()).isEqualTo(text + "\0\t\n");
        assertThat(step.nodeId()).isEqualTo("a");
    }

    @Test
    void stepsOfAnAttemptAreReadInOrder() {
        Intent last = begin(1, Intent.MAX_POSITION, "");
        Intent root = begin(1, 0, "");
        Intent middle = begin(1, 2, "");
        begin(2, 0, "");
        end(abort(middle));

        assertThat(other.steps(attempt(1)))
                .extracting(StoredStep::intent, step -> step.progress().state(), StoredStep::end)
                .containsExactly(
                        tuple(root, State.OPEN, null),
                        tuple(middle, State.NESTED, abort(middle)),
                        tuple(last, State.NESTED, null));
        assertThat(stored(root).progress()).isEqualTo(RUNNING);
        assertThat(other.steps(attempt(3))).isEmpty();
        assertThat(other.step(intent(1, 1, "").id())).isNull();
    }

    @Test
    void duplicateIsNotWrittenButIntentMayBeRepeated() {
        Resource otherSeat = Resource.of("seat", "2");
        Intent first = begin(1, 0, "order", SEAT);

        assertThat(other.begin(intent(2, 0, "order", otherSeat), SURVIVOR)).isEqualTo(first.id());
        assertThat(journal.begin(first, OWNER)).isEqualTo(first.id());

        assertThat(other.findStepId("charge", "order")).isEqualTo(first.id());
        assertThat(other.findStepId("ship", "order")).isNull();
        assertThat(other.steps(attempt(2))).isEmpty();
        assertThat(other.attemptsHoldingLocks(List.of(SEAT, otherSeat))).containsExactly(attempt(1));
    }

    @Test
    void similarIdsAreDistinct() {
        List<String> ids = List.of("a", "A", "a ", "ä", "\\u00e4", "😀", "😁");

        List<Intent> steps = IntStream.range(0, ids.size())
                .mapToObj(number -> begin(number, 0, ids.get(number)))
                .toList();

        assertThat(steps).allMatch(step -> step.id().equals(other.findStepId("charge", step.operationId())));
    }

    /** Each instance sends its calls from several threads, so that a store can combine them into batches. */
    @Test
    void concurrentIntentsWithOneIdHaveOneWinner() {
        List<Map<String, String>> holders =
                OtherThreads.race(1, round -> beginAtOnce(journal, 100), round -> beginAtOnce(other, 200));

        assertThat(holders.get(0)).hasSize(10).isEqualTo(holders.get(1));
        assertThat(other.survey().open()).isEqualTo(10);
        assertThat(other.attemptsHoldingLocks(List.of(SEAT))).hasSize(5);
    }

    private static Map<String, String> beginAtOnce(Journal instance, int firstAttempt) {
        List<Intent> intents = IntStream.range(0, 10)
                .mapToObj(number -> number < 5
                        ? intent(firstAttempt + number, 0, "order " + number)
                        : intent(firstAttempt + number, 0, "order " + number, SEAT))
                .toList();
        List<String> holders =
                OtherThreads.callAtOnce(intents.size(), index -> instance.begin(intents.get(index), OWNER));
        return IntStream.range(0, intents.size())
                .boxed()
                .collect(Collectors.toMap(index -> intents.get(index).operationId(), holders::get));
    }

    @Test
    void firstEndRecordWins() {
        Intent aborted = begin(1, 0, "");
        Intent succeeded = begin(2, 0, "");
        End partial = success(succeeded, intent(2, 1, ""), intent(2, 3, ""));
        end(abort(aborted));
        end(partial);

        assertThat(other.end(success(aborted))).isEqualTo(abort(aborted));
        assertThat(other.end(abort(succeeded))).isEqualTo(partial);
        database.inTransaction(
                () -> assertThat(transaction().end(success(aborted))).isFalse());

        assertThat(stored(aborted).end()).isEqualTo(abort(aborted));
        assertThat(other.isEnding(aborted.id())).isFalse();
    }

    @Test
    void endRecordSharesTheOutcomeOfItsTransaction() {
        Intent root = begin(1, 0, "");
        assertThat(journal.transaction()).isNull();

        database.inRolledBackTransaction(
                () -> assertThat(transaction().end(success(root))).isTrue());
        assertThat(other.isEnding(root.id())).isFalse();
        assertThat(stored(root).end()).isNull();

        AtomicReference<Journal.Transaction> committed = new AtomicReference<>();
        database.inTransaction(() -> {
            Journal.Transaction transaction = transaction();
            committed.set(transaction);
            assertThat(transaction.canWrite()).isTrue();
            assertThat(transaction.end(success(root))).isTrue();
            assertThat(transaction.isCompleting() || transaction.isCommitted()).isFalse();
        });
        assertThat(committed).hasValueMatching(transaction -> transaction.isCompleting() && transaction.isCommitted());
        assertThat(stored(root).end()).isEqualTo(success(root));
    }

    @Test
    void failingCheckRollsBackTheTransaction() {
        Intent root = begin(1, 0, "");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> database.inTransaction(() -> {
                    Journal.Transaction transaction = transaction();
                    assertThat(transaction.end(success(root))).isTrue();
                    transaction.beforeCommit(() -> {
                        throw new IllegalArgumentException();
                    });
                }));

        assertThat(stored(root).end()).isNull();
    }

    @Test
    void uncommittedEndRecordBlocksOnlyItsOwnStep() {
        Intent root = begin(1, 0, "");
        Intent neighbor = begin(2, 0, "");

        database.inTransaction(() -> {
            assertThat(transaction().end(success(root))).isTrue();
            // Both calls wait for a lock timeout, so they run at the same time
            assertThat(OtherThreads.race(
                            1, round -> journal.isEnding(root.id()), round -> other.end(abort(root)) == null))
                    .containsOnly(true);
            assertThat(stored(root).end()).isNull();
            assertThat(other.end(abort(neighbor))).isEqualTo(abort(neighbor));
        });

        assertThat(other.end(abort(root))).isEqualTo(success(root));
    }

    @Test
    void progressIsReplacedOnlyIfStateOwnerAndTriesMatch() {
        Intent root = begin(1, 0, "");
        Progress next = new Progress(State.UNKNOWN, SURVIVOR, 2, 1, "problem", HOUR);

        assertThat(List.of(
                        new Progress(State.UNKNOWN, OWNER, 0, 0, "", Duration.ZERO),
                        new Progress(State.OPEN, SURVIVOR, 0, 0, "", Duration.ZERO),
                        new Progress(State.OPEN, OWNER, 1, 0, "", Duration.ZERO)))
                .noneMatch(expected -> other.replace(root.id(), expected, next));
        assertThat(other.replace(intent(2, 0, "").id(), RUNNING, next)).isFalse();
        assertThat(other.replace(root.id(), RUNNING, next)).isTrue();

        assertThat(stored(root).progress().dueIn()).isBetween(HOUR.minusMinutes(10), HOUR);
        database.advance(HOUR);
        assertThat(stored(root).progress())
                .isEqualTo(new Progress(State.UNKNOWN, SURVIVOR, 2, 1, "problem", Duration.ZERO));
    }

    @Test
    void onlyOneOfConcurrentClaimsSucceeds() {
        Intent root = begin(1, 0, "");

        List<Boolean> claims = OtherThreads.callAtOnce(
                8,
                index -> (index % 2 == 0 ? journal : other)
                        .replace(
                                root.id(),
                                RUNNING,
                                new Progress(State.OPEN, "claimant " + index, 1, 1, "", Duration.ZERO)));

        assertThat(claims).containsOnlyOnce(true);
        assertThat(stored(root).progress().owner()).isEqualTo("claimant " + claims.indexOf(true));
    }

    @Test
    void attemptIsDueForOthersOnlyAfterItsOwnersLeaseHasExpired() {
        Intent root = begin(1, 0, "");
        begin(1, 1, "");
        for (int renewal = 0; renewal < 2; renewal++) {
            journal.renew(OWNER, HOUR);
            database.advance(Duration.ofMinutes(40));
        }
        assertThat(stored(root).isOwnerAlive()).isTrue();
        assertThat(other.due(State.OPEN, SURVIVOR, "", 9)).isEmpty();
        assertThat(journal.due(State.OPEN, OWNER, "", 9)).containsOnlyKeys(root.id());

        database.advance(Duration.ofMinutes(40));

        assertThat(stored(root).isOwnerAlive()).isFalse();
        assertThat(other.due(State.OPEN, SURVIVOR, "", 9)).isEqualTo(Map.of(root.id(), OWNER));
    }

    @Test
    void dueAttemptsAreListedByStateInPages() {
        List<Intent> roots = IntStream.of(5, 4, 3, 2, 1)
                .mapToObj(number -> begin(number, 0, ""))
                .toList();
        replace(roots.get(1), State.UNKNOWN, "unreadable", Duration.ZERO);
        replace(roots.get(3), State.OPEN, "failed", HOUR);

        assertThat(other.due(State.OPEN, SURVIVOR, "", 2).keySet())
                .containsExactly(roots.get(4).id(), roots.get(2).id());
        assertThat(other.due(State.OPEN, SURVIVOR, roots.get(2).id(), 2))
                .containsOnlyKeys(roots.get(0).id());
        assertThat(other.due(State.UNKNOWN, SURVIVOR, "", 9))
                .isEqualTo(Map.of(roots.get(1).id(), ""));
        database.advance(HOUR);
        assertThat(other.due(State.OPEN, SURVIVOR, "", 9)).hasSize(4);
    }

    @Test
    void surveyAndStuckListCoverOnlyOpenRoots() {
        Intent failed = begin(1, 0, "", SEAT);
        Intent unknown = begin(2, 0, "");
        begin(3, 0, "");
        begin(3, 1, "", Resource.of("row", "1"));
        Intent closed = begin(4, 0, "", Resource.of("hall", "1"));
        replace(unknown, State.UNKNOWN, "unreadable", Duration.ZERO);
        replace(failed, State.OPEN, "failed", HOUR);
        replace(closed, State.OPEN, "failed", HOUR);
        journal.write(List.of(new Change(closed, Kind.KEEP)));

        assertThat(other.survey()).isEqualTo(new Journal.Statistics(Set.of("seat", "row"), 3, 2, 1));
        assertThat(other.stuck(9)).containsExactly(failed.id(), unknown.id());
        assertThat(other.stuck(1)).containsExactly(failed.id());
    }

    @Test
    void attemptsHoldLocksUntilTheySucceedOrClose() {
        Resource row = Resource.of("row", "1");
        begin(1, 0, "", SEAT, row);
        end(abort(begin(2, 0, "", row)));
        end(success(begin(3, 0, "", SEAT)));
        end(success(begin(4, 0, ""), begin(4, 1, "", SEAT)));
        journal.write(List.of(
                new Change(begin(5, 0, "", SEAT), Kind.UNDONE),
                new Change(begin(6, 0, "", SEAT), Kind.KEEP),
                new Change(begin(7, 0, "", SEAT), Kind.KEEP_WITHOUT_ID),
                new Change(begin(8, 0, "", SEAT), Kind.DELETE)));
        begin(9, 0, "", Resource.of("seat", "2"));

        assertThat(other.attemptsHoldingLocks(List.of(SEAT, row)))
                .containsExactly(attempt(5), attempt(4), attempt(2), attempt(1));
    }

    @Test
    void undoneStepLosesItsRollbackAndOnlyTheRootKeepsItsId() {
        Intent root = begin(1, 0, "root");
        Intent nested = begin(1, 1, "nested");

        journal.write(List.of(new Change(root, Kind.UNDONE), new Change(nested, Kind.UNDONE)));

        assertThat(other.steps(attempt(1)))
                .extracting(
                        step -> step.intent().hasRollback(),
                        step -> step.intent().hasId())
                .containsExactly(tuple(false, true), tuple(false, false));
        begin(2, 0, "nested");
    }

    @Test
    void closedStepsAreRetainedWithoutArgumentsUntilExpiry() {
        Intent kept = begin(1, 0, "kept");
        Intent released = begin(1, 1, "released");
        Intent open = begin(2, 0, "");
        end(success(kept, released));

        journal.write(List.of(new Change(kept, Kind.KEEP), new Change(released, Kind.KEEP_WITHOUT_ID)));
        database.advance(JournalUnderTest.RETENTION.minus(HOUR));
        assertThat(other.cleanUp()).isFalse();

        assertThat(other.steps(attempt(1)))
                .extracting(
                        step -> step.progress().state(), step -> step.intent().arguments(), StoredStep::end)
                .containsExactly(tuple(State.CLOSED, "", success(kept, released)), tuple(State.CLOSED, "", null));
        assertThat(other.findStepId("charge", "kept")).isEqualTo(kept.id());
        assertThat(other.findStepId("charge", "released")).isNull();

        database.advance(HOUR.multipliedBy(2));
        assertThat(other.cleanUp()).isFalse();

        assertThat(other.steps(attempt(1))).isEmpty();
        assertThat(other.step(open.id())).isNotNull();
        end(abort(kept));
    }

    @Test
    void deletionRemovesTheEndRecordAndLaterChangesAreSkipped() {
        Intent root = begin(1, 0, "order");
        end(success(root));

        journal.write(List.of(new Change(root, Kind.DELETE)));
        journal.write(List.of(new Change(root, Kind.KEEP)));

        assertThat(other.step(root.id())).isNull();
        assertThat(other.findStepId("charge", "order")).isNull();
        end(abort(root));
    }

    @Test
    void cleanUpDeletesEndsWithoutStep() {
        Intent purged = intent(1, 1, "");
        Intent running = begin(2, 0, "");
        journal.end(new End(purged.id(), true, "", Set.of()));
        journal.end(new End(running.id(), true, "", Set.of()));

        // The first call may start anywhere in the table
        other.cleanUp();
        other.cleanUp();

        assertThat(journal.end(new End(purged.id(), false, "", Set.of())))
                .extracting(End::isSuccess)
                .isEqualTo(false);
        assertThat(journal.end(new End(running.id(), false, "", Set.of())))
                .extracting(End::isSuccess)
                .isEqualTo(true);
    }

    @Test
    void cleanUpDeletesNestedStepsWithoutOpenRoot() {
        begin(1, 0, "");
        Intent running = begin(1, 1, "");
        journal.write(List.of(new Change(begin(2, 0, ""), Kind.KEEP_WITHOUT_ID)));
        Intent afterClosedRoot = begin(2, 1, "", SEAT);
        Intent withoutRoot = begin(3, 1, "");

        assertThat(other.cleanUp()).isFalse();

        assertThat(Stream.of(running, afterClosedRoot, withoutRoot).filter(step -> other.step(step.id()) != null))
                .containsExactly(running);
        assertThat(other.attemptsHoldingLocks(List.of(SEAT))).isEmpty();
    }
}

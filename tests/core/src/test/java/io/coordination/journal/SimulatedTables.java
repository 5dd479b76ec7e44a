package io.coordination.journal;

import io.coordination.lock.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables of the journal. Each method is one transaction. Rows are kept in insertion order, because their ids are
 * random.
 */
final class SimulatedTables {

    private static final class Row {
        final String node;
        Intent intent;
        Progress progress;
        long dueAt;

        Row(Intent intent, String owner, String node) {
            this.node = node;
            this.intent = intent;
            this.progress = progress(intent.isRoot() ? Progress.State.OPEN : Progress.State.NESTED, owner);
        }

        boolean isOpenRoot() {
            return intent.isRoot() && progress.state() != Progress.State.CLOSED;
        }
    }

    /** Observes the rows that are committed. */
    interface Listener {

        default void onInsert(Intent intent) {}

        default void onVerdict(End verdict, String writer, String owner) {}
    }

    private record UncommittedEnd(End end, Object transaction) {}

    private final LongSupplier clock;
    private final Duration retention;
    private final Listener listener;
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Map<String, End> ends = new LinkedHashMap<>();
    private final Map<String, UncommittedEnd> uncommitted = new LinkedHashMap<>();
    private final Map<String, Long> leases = new HashMap<>();

    /** @param clock the database clock, in nanoseconds */
    SimulatedTables(LongSupplier clock, Duration retention, Listener listener) {
        this.clock = clock;
        this.retention = retention;
        this.listener = listener;
    }

    private static Progress progress(Progress.State state, String owner) {
        return new Progress(state, owner, 0, 0, "", Duration.ZERO);
    }

    boolean renew(String owner, Duration lease) {
        leases.put(owner, clock.getAsLong() + lease.toNanos());
        return true;
    }

    String begin(Intent intent, String owner, String node) {
        String existingStepId = intent.hasId() ? findStepWithId(intent.name(), intent.operationId()) : null;
        if (existingStepId == null) {
            rows.putIfAbsent(intent.id(), new Row(intent, owner, node));
            listener.onInsert(intent);
        }
        return existingStepId == null ? intent.id() : existingStepId;
    }

    @Nullable
    String findStepWithId(String name, String operationId) {
        return findIds(row -> row.intent.hasId()
                        && row.intent.name().equals(name)
                        && row.intent.operationId().equals(operationId))
                .findFirst()
                .orElse(null);
    }

    @Nullable
    End end(End end, String writer) {
        if (!hasUncommittedEnd(end.stepId()) && !ends.containsKey(end.stepId())) {
            commit(end, writer);
        }
        return ends.get(end.stepId());
    }

    private void commit(End end, String writer) {
        ends.put(end.stepId(), end);
        Row row = rows.get(end.stepId());
        if (row != null && row.intent.isRoot()) {
            listener.onVerdict(end, writer, row.progress.owner());
        }
    }

    boolean endInTransaction(Object transaction, End end) {
        if (hasUncommittedEnd(end.stepId())) {
            throw new SimulatedJournal.NoResponseException();
        }
        return !ends.containsKey(end.stepId())
                && uncommitted.put(end.stepId(), new UncommittedEnd(end, transaction)) == null;
    }

    void commit(Object transaction, String writer) {
        uncommitted.values().stream()
                .filter(pending -> pending.transaction().equals(transaction))
                .forEach(pending -> commit(pending.end(), writer));
        rollBack(transaction);
    }

    void rollBack(Object transaction) {
        uncommitted.values().removeIf(pending -> pending.transaction().equals(transaction));
    }

    boolean hasUncommittedEnd(String stepId) {
        return uncommitted.containsKey(stepId);
    }

    @Nullable
    StoredStep step(String id) {
        Row row = rows.get(id);
        if (row == null) {
            return null;
        }
        Duration dueIn = Duration.ofNanos(Math.max(0, row.dueAt - clock.getAsLong()));
        Progress progress = row.progress.delayed(row.progress.problem(), dueIn);
        return new StoredStep(row.intent, ends.get(id), progress, isAlive(progress.owner()), row.node, Instant.EPOCH);
    }

    private boolean isAlive(String owner) {
        return leases.getOrDefault(owner, 0L) > clock.getAsLong();
    }

    List<StoredStep> steps(String attempt) {
        return findIds(row -> row.intent.id().startsWith(attempt))
                .sorted()
                .map(this::step)
                .toList();
    }

    boolean replace(String rootId, Progress expected, Progress next) {
        Row row = rows.get(rootId);
        boolean isExpected = row != null
                && row.progress.state() == expected.state()
                && row.progress.owner().equals(expected.owner())
                && row.progress.tries() == expected.tries();
        if (isExpected) {
            row.progress = next;
            row.dueAt = clock.getAsLong() + next.dueIn().toNanos();
        }
        return isExpected;
    }

    boolean write(List<Change> changes) {
        for (Change change : changes) {
            String id = change.step().id();
            Row row = rows.get(id);
            if (change.kind() == Change.Kind.DELETE) {
                delete(id);
            } else if (row != null && change.kind() == Change.Kind.UNDONE) {
                row.intent = row.intent.copy(id, row.intent.hasId() && row.intent.isRoot(), false);
            } else if (row != null) {
                boolean keepsId = row.intent.hasId() && change.kind() == Change.Kind.KEEP;
                row.intent = withoutArguments(row.intent.copy(id, keepsId, row.intent.hasRollback()));
                row.progress = new Progress(
                        Progress.State.CLOSED, "", row.progress.tries(), row.progress.crashes(), "", Duration.ZERO);
                row.dueAt = clock.getAsLong() + retention.toNanos();
            }
        }
        return true;
    }

    private static Intent withoutArguments(Intent step) {
        return new Intent(
                step.id(),
                step.attemptId(),
                step.name(),
                step.operationId(),
                step.hasId(),
                step.key(),
                step.locks(),
                "",
                step.fingerprint(),
                step.hasRollback(),
                step.rollbackTimeout());
    }

    private void delete(String id) {
        rows.remove(id);
        ends.remove(id);
    }

    Map<String, String> findDue(Progress.State state, String owner) {
        Map<String, String> owners = new LinkedHashMap<>();
        rows.forEach((id, row) -> {
            String rowOwner = row.progress.owner();
            if (row.progress.state() == state
                    && row.dueAt <= clock.getAsLong()
                    && (rowOwner.equals(owner) || !isAlive(rowOwner))) {
                owners.put(id, rowOwner);
            }
        });
        return owners;
    }

    Journal.Statistics survey() {
        Set<String> lockNames = rows.values().stream()
                .filter(row -> row.progress.state() != Progress.State.CLOSED)
                .flatMap(row -> row.intent.locks().stream())
                .map(Resource::name)
                .collect(Collectors.toSet());
        return new Journal.Statistics(
                lockNames,
                findIds(Row::isOpenRoot).count(),
                findStuck().size(),
                findIds(row -> row.progress.state() == Progress.State.UNKNOWN).count());
    }

    List<String> findStuck() {
        return findIds(row -> row.isOpenRoot() && !row.progress.problem().isEmpty())
                .toList();
    }

    List<String> attemptsHoldingLocks(Collection<Resource> locks) {
        List<String> attempts = new ArrayList<>();
        findIds(row -> row.progress.state() != Progress.State.CLOSED
                        && !Collections.disjoint(row.intent.locks(), locks))
                .map(Intent::attemptIdOf)
                .distinct()
                .forEach(attempt -> {
                    End verdict = ends.get(Intent.stepIdOf(attempt, 0));
                    if (verdict == null
                            || !verdict.isSuccess()
                            || !verdict.excludedSteps().isEmpty()) {
                        attempts.add(0, attempt);
                    }
                });
        return attempts;
    }

    boolean deleteOrphans() {
        ends.keySet().retainAll(rows.keySet());
        return deleteAll(row -> row.progress.state() == Progress.State.NESTED && !hasOpenRoot(row));
    }

    boolean deleteExpiredSteps() {
        return deleteAll(row -> row.progress.state() == Progress.State.CLOSED && row.dueAt < clock.getAsLong());
    }

    /** Deletes all matching rows. Always returns false, meaning that no matching rows remain. */
    private boolean deleteAll(Predicate<Row> filter) {
        findIds(filter).toList().forEach(this::delete);
        return false;
    }

    private boolean hasOpenRoot(Row step) {
        Row root = rows.get(Intent.stepIdOf(Intent.attemptIdOf(step.intent.id()), 0));
        return root != null && root.isOpenRoot();
    }

    boolean hasOpenAttempts() {
        return rows.values().stream().anyMatch(Row::isOpenRoot);
    }

    boolean hasSteps() {
        return !rows.isEmpty();
    }

    boolean hasEnds() {
        return !ends.isEmpty();
    }

    private Stream<String> findIds(Predicate<Row> filter) {
        return rows.values().stream().filter(filter).map(row -> row.intent.id());
    }
}

package io.coordination.jdbc.internal.operation;

import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.journal.Change;
import io.coordination.journal.Intent;
import io.coordination.journal.Progress;
import java.time.Duration;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/** Updates and deletes rows in the journal of durable operations, always by id. */
public record JournalChanges(JournalTables tables, Duration retention) {

    private static final int CHUNK_SIZE = 1_000;

    /** A compare-and-set on the progress of a root step. */
    public record ProgressUpdate(String rootId, Progress expected, Progress next) {}

    static <T> List<List<T>> partition(List<T> items) {
        return Sql.split(items, CHUNK_SIZE);
    }

    public void renew(String owner, Duration lease) {
        tables.runRenewal(statements -> {
            Sql expiry = new Sql(statements.dialect.now() + " + ?", Sql.toMicros(lease));
            AtomicInteger renewed = statements.count(new Sql("update " + tables.owner + " set expires_at = ")
                    .add(expiry)
                    .add(" where id = ?", owner));
            statements.send();
            if (renewed.get() == 0) {
                statements.execute(new Sql("insert into " + tables.owner + " (id, expires_at) values (?, ", owner)
                        .add(expiry)
                        .add(")"));
            }
            return true;
        });
    }

    /** Applies the updates, and returns a function that reports whether each was applied. */
    public Function<ProgressUpdate, Boolean> replace(List<ProgressUpdate> batch) {
        Function<Statements, IdentityHashMap<ProgressUpdate, AtomicInteger>> body = statements -> {
            IdentityHashMap<ProgressUpdate, AtomicInteger> counts = new IdentityHashMap<>();
            batch.stream()
                    .sorted(Comparator.comparing(ProgressUpdate::rootId))
                    .forEach(progressUpdate -> counts.put(
                            progressUpdate, statements.count(buildUpdate(statements.dialect, progressUpdate))));
            return counts;
        };
        IdentityHashMap<ProgressUpdate, AtomicInteger> counts = batch.size() == 1
                ? tables.runSeparately(Commit.MAY_BE_LOST, body)
                : tables.runInTransaction(Commit.MAY_BE_LOST, body);
        return progressUpdate ->
                Objects.requireNonNull(counts.get(progressUpdate)).get() == 1;
    }

    private Sql buildUpdate(Dialect dialect, ProgressUpdate progressUpdate) {
        Progress next = progressUpdate.next();
        Progress expected = progressUpdate.expected();
        return new Sql(
                "update " + dialect.tableReferenceById(tables.step)
                        + " set state = ?, owner = ?, tries = ?, crashes = ?, problem = ?, due_at = " + dialect.now()
                        + " + ? where id = ? and state = ? and owner = ? and tries = ?",
                next.state().name(),
                next.owner(),
                next.tries(),
                next.crashes(),
                JournalRows.encodeProblem(next.problem()),
                Sql.toMicros(next.dueIn()),
                progressUpdate.rootId(),
                expected.state().name(),
                expected.owner(),
                expected.tries());
    }

    public void write(List<Change> changes) {
        boolean endsRollback = changes.stream().anyMatch(change -> change.kind() == Change.Kind.UNDONE);
        tables.runInTransaction(endsRollback ? Commit.DURABLE : Commit.MAY_BE_LOST, statements -> {
            Dialect dialect = statements.dialect;
            String closeAssignments =
                    "state = 'CLOSED', owner = '', problem = '', arguments = '', due_at = " + dialect.now() + " + ?";
            long retentionMicros = Sql.toMicros(retention);
            update(statements, new Sql("has_rollback = 0"), stepIds(changes, Change.Kind.UNDONE, Intent::isRoot));
            update(
                    statements,
                    new Sql("has_rollback = 0, call_id = id"),
                    stepIds(changes, Change.Kind.UNDONE, step -> !step.isRoot()));
            update(
                    statements,
                    new Sql(closeAssignments, retentionMicros),
                    stepIds(changes, Change.Kind.KEEP, step -> true));
            update(
                    statements,
                    new Sql(closeAssignments + ", call_id = id", retentionMicros),
                    stepIds(changes, Change.Kind.KEEP_WITHOUT_ID, step -> true));
            deleteSteps(statements, stepIds(changes, Change.Kind.DELETE, step -> true));
            delete(
                    statements,
                    tables.lock,
                    changes.stream()
                            .filter(change -> change.kind() != Change.Kind.UNDONE)
                            .flatMap(change -> change.step().locks().stream()
                                    .map(lock -> tables.rows.lockRowId(change.step(), lock)))
                            .toList());
            return true;
        });
    }

    private static List<String> stepIds(List<Change> changes, Change.Kind kind, Predicate<Intent> filter) {
        return changes.stream()
                .filter(change -> change.kind() == kind && filter.test(change.step()))
                .map(change -> change.step().id())
                .sorted()
                .toList();
    }

    private void update(Statements statements, Sql assignments, List<String> stepIds) {
        Dialect dialect = statements.dialect;
        partition(stepIds)
                .forEach(chunk ->
                        statements.execute(new Sql("update " + dialect.tableReferenceById(tables.step) + " set ")
                                .add(assignments)
                                .add(" where ")
                                .add(dialect.in("id", chunk))));
    }

    private void deleteSteps(Statements statements, List<String> stepIds) {
        delete(statements, tables.step, stepIds);
        delete(statements, tables.end, stepIds);
    }

    private static void delete(Statements statements, String table, List<String> ids) {
        partition(ids).forEach(chunk -> statements.execute(statements.dialect.deleteByIds(table, chunk)));
    }

    /** Deletes the given end records and a batch of expired rows. Returns whether more expired rows may remain. */
    public boolean cleanUp(List<String> orphanedEnds) {
        String scope = tables.rows.scope;
        List<String> expiredSteps = tables.query(
                dialect -> new Sql(
                                "select id from " + tables.step
                                        + " where scope_id = ? and state = 'CLOSED' and due_at < ",
                                scope)
                        .add(dialect.statementTime())
                        .add(" order by scope_id, state, due_at" + dialect.limit(CHUNK_SIZE)),
                DurableTables::mapString);
        List<String> expiredOwners = tables.query(
                dialect -> new Sql(
                        "select id from " + tables.owner + " where expires_at < " + dialect.now() + " - ?"
                                + dialect.limit(CHUNK_SIZE),
                        Sql.toMicros(Duration.ofHours(1))),
                DurableTables::mapString);
        if (!expiredSteps.isEmpty() || !expiredOwners.isEmpty() || !orphanedEnds.isEmpty()) {
            tables.runInTransaction(Commit.MAY_BE_LOST, statements -> {
                deleteSteps(statements, expiredSteps.stream().sorted().toList());
                delete(statements, tables.end, orphanedEnds);
                delete(statements, tables.owner, expiredOwners);
                return true;
            });
        }
        return expiredSteps.size() == CHUNK_SIZE;
    }
}

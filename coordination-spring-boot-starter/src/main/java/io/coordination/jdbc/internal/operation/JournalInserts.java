package io.coordination.jdbc.internal.operation;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.journal.End;
import io.coordination.journal.Intent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DuplicateKeyException;

/**
 * Inserts the intents (the start records of steps) and the end records of the journal. Their unique keys resolve races
 * between instances.
 */
public record JournalInserts(JournalTables tables) {

    /** An intent with the process that runs it. */
    public record OwnedIntent(Intent intent, String owner) {}

    /** Inserts the intents, and returns a function that maps each intent to the step that holds its operation id. */
    public Function<OwnedIntent, String> insertIntents(List<OwnedIntent> batch) {
        JournalRows rows = tables.rows;
        Function<Statements, Map<String, String>> body = statements -> {
            // Use the same order on all instances, so that two batches cannot deadlock
            Map<String, List<Object>> steps = new TreeMap<>();
            batch.forEach(owned ->
                    steps.putIfAbsent(rows.callId(owned.intent()), rows.stepValues(owned.intent(), owned.owner())));
            Map<String, String> holders = insert(
                    statements,
                    tables.step + " (" + JournalRows.STEP_COLUMNS + ")",
                    steps,
                    callId -> (String) Objects.requireNonNull(steps.get(callId)).get(0),
                    () -> queryHolders(statements, List.copyOf(steps.keySet())));
            insertLocks(statements, batch, holders);
            return holders;
        };
        boolean hasLocks =
                batch.stream().anyMatch(owned -> !owned.intent().locks().isEmpty());
        Map<String, String> holders =
                hasLocks ? tables.runInTransaction(Commit.DURABLE, body) : tables.runSeparately(Commit.DURABLE, body);
        return owned -> Objects.requireNonNull(holders.get(rows.callId(owned.intent())));
    }

    public Map<String, String> queryHolders(Statements statements, List<String> callIds) {
        return toMap(statements.queryNow(
                new Sql("select call_id, id from " + tables.step + " where ")
                        .add(statements.dialect.in("call_id", callIds)),
                (row, index) -> Map.entry(row.getString(1), row.getString(2))));
    }

    private void insertLocks(Statements statements, List<OwnedIntent> batch, Map<String, String> holders) {
        List<List<Object>> locks = batch.stream()
                .map(OwnedIntent::intent)
                .filter(step -> !step.locks().isEmpty() && step.id().equals(holders.get(tables.rows.callId(step))))
                .flatMap(step -> step.locks().stream().map(lock -> tables.rows.lockValues(step, lock)))
                .toList();
        try {
            for (List<List<Object>> chunk : JournalChanges.partition(locks)) {
                statements.execute(JournalTables.buildInsert(
                                statements.dialect, tables.lock + " (id, scope_id, lock_id, root_id, lock_name)", chunk)
                        .add(statements.dialect.ignoreDuplicateClause()));
            }
        } catch (DuplicateKeyException duplicate) {
            // An earlier call has already committed this intent with all its locks
            if (batch.size() > 1) {
                throw duplicate;
            }
        }
    }

    /** Inserts the end records, and returns a function that maps each of them to the record stored for its step. */
    public Function<End, End> insertEnds(List<End> batch) {
        Map<String, End> endsByStepId = new TreeMap<>();
        batch.forEach(end -> endsByStepId.putIfAbsent(end.stepId(), end));
        Map<String, List<Object>> rows = new TreeMap<>();
        endsByStepId.forEach((id, end) -> rows.put(id, JournalRows.endValues(end)));
        Map<String, End> stored = tables.runSeparately(
                Commit.DURABLE,
                statements -> insert(
                        statements,
                        endTable(),
                        rows,
                        id -> Objects.requireNonNull(endsByStepId.get(id)),
                        () -> queryEnds(statements, List.copyOf(endsByStepId.keySet()))));
        return end -> Objects.requireNonNull(stored.get(end.stepId()));
    }

    private Map<String, End> queryEnds(Statements statements, List<String> ids) {
        return toMap(statements.queryNow(
                new Sql("select " + JournalRows.END_COLUMNS + " from " + tables.end + " where ")
                        .add(statements.dialect.in("id", ids)),
                (row, index) -> Map.entry(row.getString(1), Objects.requireNonNull(JournalRows.mapEnd(row)))));
    }

    /**
     * Waits for any transaction that has inserted the step's end record, without leaving a row behind. Throws an
     * exception on timeout.
     */
    public void awaitEnd(String stepId) {
        tables.runInTransaction(Commit.MAY_BE_LOST, statements -> {
            statements.insertIfAbsent(JournalTables.buildInsert(
                    statements.dialect, endTable(), List.of(List.of(stepId, "PROBE", "", ""))));
            statements.execute(new Sql("delete from " + tables.end + " where id = ? and outcome = 'PROBE'", stepId));
            return true;
        });
    }

    /** Inserts the end record in the given transaction. Returns false if the step already has one. */
    boolean insertEndInTransaction(Session transaction, End end) {
        return transaction.dialect().insertIfAbsent(transaction, buildEndInsert(transaction, end)) == 1;
    }

    /** Returns an insert for a caller's connection, which fails if the step already has an end record. */
    Sql buildEndInsert(Session caller, End end) {
        return new Sql(
                "insert into "
                        + tables.location.requirePrefix(caller, "A durable operation cannot record its success: ")
                        + endTable() + " values (?, ?, ?, ?)",
                JournalRows.endValues(end).toArray());
    }

    private String endTable() {
        return tables.end + " (" + JournalRows.END_COLUMNS + ")";
    }

    /**
     * Inserts the rows whose keys do not exist yet, and returns the resulting value of each key.
     *
     * @param stored reads the values of the keys that already have a row
     */
    private static <V> Map<String, V> insert(
            Statements statements,
            String tableWithColumns,
            Map<String, List<Object>> rows,
            Function<String, V> insertedValue,
            Supplier<Map<String, V>> stored) {
        Map<String, List<Object>> missing = new TreeMap<>(rows);
        Map<String, V> values = new HashMap<>();
        // A conflicting row may be deleted before it can be read
        for (int attempt = 0; attempt < 5 && !missing.isEmpty(); attempt++) {
            if (tryInsertAll(statements, tableWithColumns, List.copyOf(missing.values()))) {
                missing.keySet().forEach(key -> values.put(key, insertedValue.apply(key)));
                return values;
            }
            values.putAll(stored.get());
            missing.keySet().removeAll(values.keySet());
        }
        if (!missing.isEmpty()) {
            throw new ConcurrencyFailureException("Could not insert into " + tableWithColumns
                    + " because other instances keep changing the conflicting rows.");
        }
        return values;
    }

    private static boolean tryInsertAll(Statements statements, String tableWithColumns, List<List<Object>> rows) {
        AtomicInteger inserted =
                statements.insertIfAbsent(JournalTables.buildInsert(statements.dialect, tableWithColumns, rows));
        statements.send();
        return inserted.get() == rows.size();
    }

    private static <V> Map<String, V> toMap(List<Map.Entry<String, V>> entries) {
        return entries.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}

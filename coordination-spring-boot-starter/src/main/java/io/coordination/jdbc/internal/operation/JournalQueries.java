package io.coordination.jdbc.internal.operation;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.journal.Intent;
import io.coordination.journal.Journal;
import io.coordination.journal.Progress;
import io.coordination.journal.StoredStep;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Queries the journal of durable operations. */
public record JournalQueries(JournalTables tables) {

    /** Matches OPEN and UNKNOWN. With a list of states, PostgreSQL may also read the closed rows. */
    private static final String OPEN_CONDITION = "scope_id = ? and state >= 'OPEN'";

    private static final int PAGE_SIZE = 1_000;

    /** An inclusive range of step ids. */
    public record Range(String first, String last) {}

    public Function<Range, List<StoredStep>> findSteps(List<Range> batch) {
        NavigableMap<String, StoredStep> found = new TreeMap<>();
        tables.query(
                        dialect -> new Sql("")
                                .addEach(
                                        new LinkedHashSet<>(batch),
                                        " union all ",
                                        range -> buildStepQuery(
                                                dialect, "s.id between ? and ?", range.first(), range.last())),
                        JournalRows::mapStoredStep)
                .forEach(step -> found.put(step.intent().id(), step));

        return range -> List.copyOf(
                found.subMap(range.first(), true, range.last(), true).values());
    }

    private Sql buildStepQuery(Dialect dialect, String condition, Object... values) {
        return new Sql(
                "select s.*, e.outcome, e.excluded, e.result, o.expires_at, " + dialect.now() + " as read_at from "
                        + tables.step + " s left join " + tables.end + " e on e.id = s.id left join " + tables.owner
                        + " o on o.id = s.owner where " + condition,
                values);
    }

    /**
     * Finds nested steps whose root step is closed or missing. A paused owner inserted them after another instance had
     * taken over the operation, and did not delete them. Their bodies never ran.
     */
    public List<StoredStep> findOrphanedSteps() {
        return tables.query(
                dialect -> buildStepQuery(
                        dialect,
                        "s.scope_id = ? and s.state = 'NESTED' and coalesce((select r.state from " + tables.step
                                + " r where r.id = concat(left(s.id, 32), '000000')), 'CLOSED') = 'CLOSED'"
                                + dialect.limit(PAGE_SIZE),
                        tables.rows.scope),
                JournalRows::mapStoredStep);
    }

    public Function<Collection<Resource>, List<String>> findAttemptsHoldingLocks(List<Collection<Resource>> batch) {
        List<String> lockIds = batch.stream()
                .flatMap(Collection::stream)
                .map(tables.rows::lockId)
                .distinct()
                .toList();
        Map<String, List<String>> roots = new HashMap<>();
        for (List<String> chunk : JournalChanges.partition(lockIds)) {
            tables.query(
                            dialect -> new Sql(
                                            "select l.lock_id, l.root_id from " + tables.lock
                                                    + " l where coalesce((select e.outcome from " + tables.end
                                                    + " e where e.id = l.root_id), '') <> '" + JournalRows.SUCCESS
                                                    + "' and l.scope_id = ? and ",
                                            tables.rows.scope)
                                    .add(dialect.in("l.lock_id", chunk)),
                            (row, index) -> Map.entry(row.getString(1), row.getString(2)))
                    .forEach(row -> roots.computeIfAbsent(row.getKey(), lock -> new ArrayList<>())
                            .add(row.getValue()));
        }
        return locks -> locks.stream()
                .flatMap(lock -> roots.getOrDefault(tables.rows.lockId(lock), List.of()).stream())
                .map(Intent::attemptIdOf)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /**
     * Returns the owners of the steps that are due, by step id. The sort order deliberately matches no index, so that
     * no query plan scans the closed rows.
     */
    public Map<String, String> findDue(Progress.State state, String owner, String after, int limit) {
        Map<String, String> owners = new LinkedHashMap<>();
        tables.query(
                        dialect -> new Sql(
                                "select s.id, s.owner from " + tables.step
                                        + " s where s.scope_id = ? and s.state = ? and s.due_at <= " + dialect.now()
                                        + " and concat(s.id, '') > ? and s.owner not in (select o.id from "
                                        + tables.owner
                                        + " o where o.id <> ? and o.expires_at > " + dialect.now()
                                        + ") order by concat(s.id, '')" + dialect.limit("?"),
                                tables.rows.scope,
                                state.name(),
                                after,
                                owner,
                                limit),
                        (row, index) -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(row -> owners.put(row.getKey(), row.getValue()));
        return owners;
    }

    public Journal.Statistics statistics() {
        String scope = tables.rows.scope;
        List<Journal.Statistics> statistics = tables.runSeparately(Commit.MAY_BE_LOST, statements -> {
            List<String> names = statements.query(
                    new Sql(
                            "select distinct lock_name from " + tables.lock + " where scope_id = ?"
                                    + statements.dialect.limit(PAGE_SIZE),
                            scope),
                    (row, index) -> JournalRows.unescape(row.getString(1)));
            return statements.query(
                    new Sql(
                            "select count(*), count(nullif(problem, '')), count(nullif(state, 'OPEN')) from "
                                    + tables.step + " where " + OPEN_CONDITION,
                            scope),
                    (row, index) ->
                            new Journal.Statistics(Set.copyOf(names), row.getLong(1), row.getLong(2), row.getLong(3)));
        });
        return statistics.get(0);
    }

    /** Whether a process has a lease, or has had one that has not been cleaned up. */
    public boolean hasOwners() {
        return !tables.query(
                        dialect -> new Sql("select id from " + tables.owner + dialect.limit(1)),
                        DurableTables::mapString)
                .isEmpty();
    }

    public Map<String, Long> countAbandoned() {
        return tables
                .query(
                        dialect -> new Sql(
                                "select name, count(*) from " + tables.step + " where " + OPEN_CONDITION
                                        + " and owner not in (select id from " + tables.owner + " where expires_at > "
                                        + dialect.now() + ") group by name" + dialect.limit(PAGE_SIZE),
                                tables.rows.scope),
                        (row, index) -> Map.entry(JournalRows.unescape(row.getString(1)), row.getLong(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public List<String> findStuck(int limit) {
        return tables.query(
                dialect -> new Sql(
                        "select id from " + tables.step + " where " + OPEN_CONDITION
                                + " and problem <> '' order by started_at, id" + dialect.limit("?"),
                        tables.rows.scope,
                        limit),
                DurableTables::mapString);
    }
}

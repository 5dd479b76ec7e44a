package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.RequestBatcher;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.MissingTableException;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.job.JobStore;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Rows;
import io.coordination.runtime.Workers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * Stores each job in one row of a PostgreSQL, MariaDB, MySQL or H2 table, outside the caller's transaction. Changes
 * that arrive during a database call are batched into the next call. A call throws {@link UnusableTableException} if
 * the table is missing.
 *
 * @hidden
 */
@Internal
public final class JdbcJobStore implements JobStore {

    /**
     * Thrown if the table is missing or the database user lacks the privileges to use it. The message includes the
     * remedy.
     *
     * @hidden
     */
    public static final class UnusableTableException extends IllegalStateException {

        private static final long serialVersionUID = 1L;

        UnusableTableException(MissingTableException missing) {
            super(missing.getMessage(), missing);
        }
    }

    private static final int MAX_BATCH_SIZE = 256;
    private static final int MAX_NAME_LENGTH = 512;

    private final Database database;
    private final JobTable table;

    private final RequestBatcher<List<Change>, Set<String>> batches =
            new RequestBatcher<>(Workers.onDemand("coordination-jobs-jdbc"), MAX_BATCH_SIZE, this::write);

    private volatile @Nullable TableFormat format;

    /** Creates a store whose calls fail if the database does not respond within {@code timeout}. */
    public JdbcJobStore(DataSource dataSource, JobTable table, Duration timeout) {

        this.database = new TableSet(Feature.JOB, table.name()).in(dataSource, timeout);
        this.table = table;
    }

    @Override
    public Rows read(List<String> jobs) {
        return run(Purpose.READ, jdbc -> {
            Map<String, String> jobNamesById = jobNamesById(jdbc, jobs);
            Dialect dialect = format(jdbc).dialect();
            // The left join returns the database time even if no job is stored
            Sql sql = new Sql("select job.id, job.version, job.state, clock.micros from (select " + dialect.now()
                            + " as micros) clock left join " + table.name() + " job on ")
                    .add(dialect.in("job.id", List.copyOf(jobNamesById.keySet())));
            Map<String, Row> rows = new HashMap<>();
            List<Long> times = jdbc.query(
                    sql.text(),
                    (row, number) -> {
                        String job = jobNamesById.get(row.getString(1));
                        if (job != null) {
                            rows.put(job, new Row(row.getLong(2), row.getString(3)));
                        }
                        return row.getLong(4);
                    },
                    sql.values());
            return new Rows(Instant.EPOCH.plus(times.get(0), ChronoUnit.MICROS), rows);
        });
    }

    @Override
    public Map<String, String> histories(List<String> jobs) {
        return run(Purpose.READ, jdbc -> {
            Map<String, String> jobNamesById = jobNamesById(jdbc, jobs);
            Sql sql = new Sql("select id, history from " + table.name() + " where history <> '' and ")
                    .add(format(jdbc).dialect().in("id", List.copyOf(jobNamesById.keySet())));
            Map<String, String> histories = new HashMap<>();
            RowCallbackHandler collector =
                    row -> histories.put(Objects.requireNonNull(jobNamesById.get(row.getString(1))), row.getString(2));
            jdbc.query(sql.text(), collector, sql.values());
            return histories;
        });
    }

    @Override
    public Set<String> replace(List<Change> changes) {
        return batches.send(changes);
    }

    /** Reads the ids first, because MySQL would lock every row that a delete scans. */
    @Override
    public void deleteOlderThan(long version) {
        List<String> ids = run(
                Purpose.READ,
                jdbc -> jdbc.query(
                        "select id from " + table.name() + " where version < ? and "
                                + format(jdbc).ownRows(),
                        (row, number) -> row.getString(1),
                        version));
        for (String id : ids) {
            run(
                    Purpose.OTHER,
                    jdbc -> jdbc.update("delete from " + table.name() + " where id = ? and version < ?", id, version));
        }
    }

    /**
     * Checks the write privileges without changing anything. Throws the same exception as a write if the database user
     * lacks them.
     */
    public void checkWritePrivileges() {
        run(
                Purpose.OTHER,
                jdbc -> jdbc.update("update " + table.name() + " set version = version where id = ''")
                        + jdbc.update(
                                "insert into " + table.name() + " select * from " + table.name() + " where id = ''"));
    }

    /** Writes a batch. All instances write their rows in the same order, so that their transactions cannot deadlock. */
    private Function<List<Change>, Set<String>> write(List<List<Change>> requests) {
        List<Change> sortedChanges = requests.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Change::job))
                .toList();
        Set<Change> written = new HashSet<>();
        for (List<Change> batch : Sql.split(sortedChanges, MAX_BATCH_SIZE)) {
            Map<Change, AtomicInteger> counts = run(Purpose.OTHER, jdbc -> write(jdbc, batch));
            batch.stream()
                    .filter(change -> Objects.requireNonNull(counts.get(change)).get() == 1)
                    .forEach(written::add);
        }
        return request ->
                request.stream().filter(written::contains).map(Change::job).collect(Collectors.toSet());
    }

    private Map<Change, AtomicInteger> write(Session jdbc, List<Change> changes) {
        TableFormat tableFormat = format(jdbc);
        return Statements.runWithoutTransaction(jdbc, Dialect.Commit.DURABLE, statements -> {
            Map<Change, AtomicInteger> counts = new HashMap<>();
            for (Change change : changes) {
                counts.put(
                        change,
                        change.expected() == 0
                                ? statements.insertIfAbsent(insert(tableFormat, change))
                                : statements.count(update(tableFormat, change)));
            }
            return counts;
        });
    }

    private Sql insert(TableFormat tableFormat, Change change) {
        String name = change.job().substring(0, Math.min(change.job().length(), MAX_NAME_LENGTH));
        return new Sql(
                "insert into " + table.name() + " (id, job_name, version, state, history" + tableFormat.columnSuffix()
                        + ") values (?, ?, ?, ?, ?" + tableFormat.valueSuffix() + ")",
                tableFormat.id(List.of(change.job())),
                tableFormat.replaceUnsupportedCharacters(name),
                change.next().version(),
                change.next().state(),
                change.history());
    }

    private Sql update(TableFormat tableFormat, Change change) {
        Sql sql = new Sql(
                "update " + table.name() + " set version = ?, state = ?",
                change.next().version(),
                change.next().state());
        if (!change.history().isEmpty()) {
            sql.add(
                    ", history = left(concat(" + tableFormat.dialect().textParameter() + ", history), " + HISTORY_LENGTH
                            + ")",
                    change.history());
        }
        return sql.add(" where id = ? and version = ?", tableFormat.id(List.of(change.job())), change.expected());
    }

    private Map<String, String> jobNamesById(Session jdbc, List<String> jobs) {
        TableFormat tableFormat = format(jdbc);
        return jobs.stream().collect(Collectors.toMap(job -> tableFormat.id(List.of(job)), job -> job));
    }

    private TableFormat format(Session jdbc) {
        TableFormat tableFormat = format;
        if (tableFormat == null) {
            jdbc.execute("select id from " + table.name() + " where id = ''");
            tableFormat = TableFormat.of(jdbc, table.name(), table.application());
            format = tableFormat;
        }
        return tableFormat;
    }

    private <T> T run(Purpose purpose, Function<Session, T> statements) {
        try {
            return database.call(purpose, statements);
        } catch (MissingTableException missing) {
            throw new UnusableTableException(missing);
        }
    }
}

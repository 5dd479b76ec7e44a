package io.coordination.jdbc;

import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.journal.Journal;
import io.coordination.journal.JournalSettings;
import io.coordination.support.contract.JournalUnderTest;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The JDBC journal of two instances on a real database. All tests share the tables and the connections. */
final class JdbcJournalTables implements JournalUnderTest {

    static final JournalTable TABLE = new JournalTable("contract_operation", "shop");

    static final JournalSettings SETTINGS = new JournalSettings(
            Duration.ofSeconds(10), RETENTION, 100_000, 1, Duration.ofSeconds(1), Duration.ofHours(1));
    private static final Map<RealDatabase, JdbcJournalTables> OPEN = new EnumMap<>(RealDatabase.class);

    final JdbcTemplate jdbc;

    private final DataSource pool;
    private final JdbcTransactionManager transactions;
    private final JdbcJournal journal;
    private final JdbcJournal otherJournal;

    private JdbcJournalTables(RealDatabase database) {
        pool = database.dataSource();
        jdbc = new JdbcTemplate(pool);
        RealDatabase.runScript(pool, JournalTable.SCRIPT, sql -> sql.replace(JournalTable.DEFAULT_NAME, TABLE.name()));
        transactions = new JdbcTransactionManager(pool);
        journal = open(TABLE, "a");
        otherJournal = new JdbcJournal(database.dataSourceFromUrl(), null, TABLE, "b", SETTINGS);
        journal.check();
    }

    /** Returns the tables of the database, without any rows. */
    static JdbcJournalTables empty(RealDatabase database) {
        JdbcJournalTables tables = OPEN.computeIfAbsent(database, JdbcJournalTables::new);
        Stream.of("", "_end", "_lock", "_owner")
                .forEach(suffix -> tables.jdbc.update("delete from " + TABLE.name() + suffix));
        return tables;
    }

    static void closeConnections() {
        for (JdbcJournalTables tables : OPEN.values()) {
            tables.journal.close();
            tables.otherJournal.close();
        }
        OPEN.clear();
    }

    /** Creates a journal, which the caller must close. */
    JdbcJournal open(JournalTable table, String node) {
        return new JdbcJournal(pool, null, table, node, SETTINGS);
    }

    @Override
    public Journal journal() {
        return journal;
    }

    @Override
    public Journal otherJournal() {
        return otherJournal;
    }

    @Override
    public void advance(Duration duration) {
        jdbc.update("update " + TABLE.name() + " set due_at = due_at - ?", Sql.toMicros(duration));
        jdbc.update("update " + TABLE.name() + "_owner set expires_at = expires_at - ?", Sql.toMicros(duration));
    }

    @Override
    public void inTransaction(Runnable work) {
        new TransactionTemplate(transactions).executeWithoutResult(status -> work.run());
    }
}

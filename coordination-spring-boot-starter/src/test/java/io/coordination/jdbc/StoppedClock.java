package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.lock.SharedWakeUps;
import io.coordination.support.server.MySql;
import io.coordination.test.BlockingStoreUnderTest;
import io.coordination.test.StoreUnderTest;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Creates lease stores in real databases, each with its own table and a manual clock: the current time is read from a
 * row that the test updates.
 */
final class StoppedClock {

    private static final AtomicInteger SEQUENCE = new AtomicInteger();

    private StoppedClock() {}

    static StoreUnderTest createStore(RealDatabase database) {
        return createStore(database, newTable(database.dataSource()));
    }

    static StoreUnderTest createStore(RealDatabase database, LockTable table) {
        DataSource pool = database.dataSource();
        String clockTable = "clock_" + SEQUENCE.incrementAndGet();
        JdbcTemplate jdbc = new JdbcTemplate(pool);
        jdbc.execute("create table " + clockTable + " (micros bigint not null" + MySql.INVISIBLE_PRIMARY_KEY + ")");
        jdbc.update("insert into " + clockTable + " values (0)");
        SharedWakeUps[] wakeUps = new SharedWakeUps[1];
        wakeUps[0] = new SharedWakeUps(new ProcessId("test", 1), text -> wakeUps[0].received(text));
        DataSource dataSourceWithClock = withTimeExpression(pool, "(select micros from " + clockTable + ")");
        JdbcLeaseStore store = new JdbcLeaseStore(dataSourceWithClock, table, Duration.ofSeconds(60), wakeUps[0]);
        return new BlockingStoreUnderTest(
                store, wakeUps[0], micros -> jdbc.update("update " + clockTable + " set micros = ?", micros));
    }

    /** Returns a data source whose statements use a different expression for the current time. */
    static DataSource withTimeExpression(DataSource pool, String timeExpression) {
        String defaultTimeExpression = new JdbcTemplate(pool)
                .execute((Connection connection) -> Dialect.of(connection).now());
        return new DelegatingDataSource(pool) {

            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                return (Connection) Proxy.newProxyInstance(
                        Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, args) -> {
                            if (method.getName().equals("prepareStatement")) {
                                args[0] = ((String) args[0]).replace(defaultTimeExpression, timeExpression);
                            }
                            try {
                                return method.invoke(connection, args);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
            }
        };
    }

    static LockTable newTable(DataSource dataSource) {
        LockTable table = new LockTable("lock_" + SEQUENCE.incrementAndGet());
        RealDatabase.runScript(dataSource, LockTable.SCRIPT, sql -> sql.replace(LockTable.DEFAULT_NAME, table.name()));
        return table;
    }
}

package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.lock.SharedWakeUps;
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
        String clock = "clock_" + SEQUENCE.incrementAndGet();
        JdbcTemplate jdbc = new JdbcTemplate(pool);
        jdbc.execute("create table " + clock + " (micros bigint not null" + MySql.HIDDEN_KEY + ")");
        jdbc.update("insert into " + clock + " values (0)");
        SharedWakeUps[] linked = new SharedWakeUps[1];
        linked[0] = new SharedWakeUps(new ProcessId("test", 1), text -> linked[0].received(text));
        DataSource stopped = withTime(pool, "(select micros from " + clock + ")");
        JdbcLeaseStore store = new JdbcLeaseStore(stopped, table, Duration.ofSeconds(60), linked[0]);
        return new BlockingStoreUnderTest(
                store, linked[0], micros -> jdbc.update("update " + clock + " set micros = ?", micros));
    }

    /** Returns a data source whose statements use a different expression for the current time. */
    static DataSource withTime(DataSource pool, String now) {
        String defaultNow = Dialect.of(new JdbcTemplate(pool)).now();
        return new DelegatingDataSource(pool) {

            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                return (Connection) Proxy.newProxyInstance(
                        Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, args) -> {
                            if (method.getName().equals("prepareStatement")) {
                                args[0] = ((String) args[0]).replace(defaultNow, now);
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
        RealDatabase.run(dataSource, LockTable.SCRIPT, sql -> sql.replace(LockTable.DEFAULT_NAME, table.name()));
        return table;
    }
}

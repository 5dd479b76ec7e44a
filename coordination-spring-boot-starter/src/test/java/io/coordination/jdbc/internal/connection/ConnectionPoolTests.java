package io.coordination.jdbc.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.jdbc.internal.connection.ConnectionPool.Request;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class ConnectionPoolTests {

    private final List<Connection> opened = new CopyOnWriteArrayList<>();
    private final Origin origin = createOrigin();
    private ConnectionPool pool = new ConnectionPool(Duration.ofMinutes(1), () -> false);

    @BeforeEach
    void keepConnections() {
        pool.retain(this);
    }

    @AfterEach
    void closeConnections() {
        pool.release(this);
    }

    private Origin createOrigin() {
        return Origin.of(new DriverManagerDataSource("jdbc:h2:mem:") {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                opened.add(connection);
                return connection;
            }
        });
    }

    @Test
    void noKindTakesTheLastConnectionOfAnEarlierOne() {
        for (Priority first : List.of(Priority.BACKGROUND, Priority.LENT)) {
            holdInTurn(List.of(first, first, Priority.CALLER, Priority.LOCK, Priority.RENEWAL), 0);
        }

        assertThat(opened).hasSize(5);
    }

    /** Each kind is busy once the list has taken its last connection. */
    private void holdInTurn(List<Priority> kinds, int index) {
        hold(kinds.get(index), () -> {
            if (index > 0) {
                assertThatException()
                        .isThrownBy(() -> hold(kinds.get(index), () -> {}))
                        .withRootCauseInstanceOf(SQLTransientConnectionException.class);
            }
            if (index + 1 < kinds.size()) {
                holdInTurn(kinds, index + 1);
            }
        });
    }

    @Test
    void poolsOfTenantsShareTheLimit() throws SQLException {
        for (int tenant = 0; tenant < 8; tenant++) {
            Connection used = pool.execute(
                    new Request(createOrigin(), Priority.LENT, Purpose.OTHER, Duration.ZERO), connection -> connection);
            assertThat(used).isSameAs(opened.get(tenant));
        }

        assertThat(opened).filteredOn(connection -> !isClosed(connection)).hasSize(5);
    }

    @Test
    void idleConnectionIsClosed() throws SQLException {
        pool = new ConnectionPool(Duration.ofMillis(50), () -> false);
        pool.retain(this);

        Connection used = execute(Priority.LOCK, Purpose.OTHER, connection -> connection);

        Awaitility.await().until(used::isClosed);
    }

    @Test
    void threadThatHoldsAConnectionGetsNoSecondOne() {
        hold(
                Priority.LOCK,
                () -> assertThatIllegalStateException()
                        .isThrownBy(() -> execute(Priority.LOCK, Purpose.OTHER, second -> second)));
    }

    @Test
    void readIsRepeatedIfItsIdleConnectionIsBroken() throws Exception {
        execute(Priority.LOCK, Purpose.OTHER, connection -> connection).close();
        long usedAt = System.nanoTime();
        Awaitility.await().until(() -> System.nanoTime() - usedAt > ConnectionPool.VALIDATION_INTERVAL);

        assertThat(execute(Priority.LOCK, Purpose.READ, Connection::getSchema)).isEqualTo("PUBLIC");
    }

    @Test
    void drainWaitsForACallInProgress() throws Exception {
        pool = new ConnectionPool(Duration.ofMinutes(1), () -> true);
        pool.retain(this);
        Thread drain = new Thread(
                () -> pool.drain(System.nanoTime() + Duration.ofMinutes(1).toNanos()));
        Connection used = execute(Priority.LOCK, Purpose.OTHER, connection -> {
            drain.start();
            Awaitility.await().until(() -> drain.getState() == Thread.State.TIMED_WAITING);
            return connection;
        });

        Awaitility.await().until(() -> !drain.isAlive());
        assertThat(used.isClosed()).isTrue();
    }

    private static boolean isClosed(Connection connection) {
        return Session.on(connection, jdbc -> jdbc.ask(Connection::isClosed));
    }

    private <T> T execute(Priority priority, Purpose purpose, ConnectionWork<T> work) throws SQLException {
        return pool.execute(new Request(origin, priority, purpose, Duration.ZERO), work);
    }

    /** Runs the action on a new thread that holds a connection. */
    private void hold(Priority priority, Runnable action) {
        CompletableFuture.runAsync(
                        () -> {
                            try {
                                execute(priority, Purpose.OTHER, connection -> {
                                    action.run();
                                    return connection;
                                });
                            } catch (SQLException failure) {
                                throw new CompletionException(failure);
                            }
                        },
                        task -> new Thread(task).start())
                .join();
    }
}

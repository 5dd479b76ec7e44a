package io.coordination.jdbc.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.jdbc.internal.connection.Connections.Purpose;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class ConnectionPoolTests {
    @Test
    void oneOfThreeConnectionsIsReservedForRenewals() throws Exception {
        List<Connection> createdConnections = new CopyOnWriteArrayList<>();
        ConnectionPool pool = new ConnectionPool(
                () -> {
                    Connection connection = DriverManager.getConnection("jdbc:h2:mem:");
                    createdConnections.add(connection);
                    return connection;
                },
                Duration.ofMillis(50),
                () -> false);

        Runnable useRenewalConnection = () -> hold(pool, Purpose.RENEWAL, () -> assertBusy(pool, Purpose.RENEWAL));
        hold(
                pool,
                Purpose.OTHER,
                () -> hold(pool, Purpose.OTHER, () -> {
                    assertBusy(pool, Purpose.OTHER);
                    useRenewalConnection.run();
                }));

        assertThat(createdConnections).hasSize(3);
        for (Connection connection : createdConnections) {
            Awaitility.await().until(connection::isClosed);
        }
    }

    @Test
    void threadThatHoldsAConnectionGetsNoSecondOne() {
        try (var pool = new ConnectionPool(
                () -> DriverManager.getConnection("jdbc:h2:mem:"), Duration.ofMinutes(1), () -> false)) {
            hold(
                    pool,
                    Purpose.OTHER,
                    () -> assertThatIllegalStateException()
                            .isThrownBy(() -> pool.execute(Purpose.OTHER, Duration.ZERO, second -> second)));
        }
    }

    @Test
    void readIsRepeatedIfItsIdleConnectionIsBroken() throws Exception {
        try (var pool = new ConnectionPool(
                () -> DriverManager.getConnection("jdbc:h2:mem:"), Duration.ofMinutes(1), () -> false)) {
            Connection broken = pool.execute(Purpose.OTHER, Duration.ZERO, connection -> connection);
            broken.close();
            long usedAt = System.nanoTime();
            Awaitility.await().until(() -> System.nanoTime() - usedAt > ConnectionPool.VALIDATION_INTERVAL);

            assertThat(pool.execute(Purpose.READ, Duration.ZERO, Connection::getSchema))
                    .isEqualTo("PUBLIC");
        }
    }

    @Test
    void drainWaitsForACallInProgress() throws Exception {
        try (var pool = new ConnectionPool(
                () -> DriverManager.getConnection("jdbc:h2:mem:"), Duration.ofMinutes(1), () -> true)) {
            Thread drain = new Thread(
                    () -> pool.drain(System.nanoTime() + Duration.ofMinutes(1).toNanos()));

            Connection used = pool.execute(Purpose.OTHER, Duration.ZERO, connection -> {
                drain.start();
                Awaitility.await().until(() -> drain.getState() == Thread.State.TIMED_WAITING);
                return connection;
            });

            Awaitility.await().until(() -> !drain.isAlive());
            assertThat(used.isClosed()).isTrue();
        }
    }

    private static void assertBusy(ConnectionPool pool, Purpose purpose) {
        assertThatException()
                .isThrownBy(() -> hold(pool, purpose, () -> {}))
                .withRootCauseInstanceOf(SQLTransientConnectionException.class);
    }

    /** Runs the action on a new thread that holds a connection. */
    private static void hold(ConnectionPool pool, Purpose purpose, Runnable action) {
        CompletableFuture.runAsync(
                        () -> {
                            try {
                                pool.execute(purpose, Duration.ZERO, connection -> {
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

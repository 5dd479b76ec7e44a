package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.TopicLog;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.jdbc.internal.message.JdbcTopicLog;
import io.coordination.jdbc.internal.message.OutboxWriter;
import io.coordination.jdbc.internal.transaction.LastStatements;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.work.internal.Headers;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A message is inserted at once, and takes its place in the log when its transaction commits. */
@Timeout(120)
@ParameterizedClass
@StoreSource
@Tag("integration")
class PublisherTransactionTests {

    private static final String TOPIC = "sales";
    private static final ProcessId WEB = new ProcessId("web", 1);

    private final RealDatabase database;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final JdbcTopicTables tables;
    private final TopicLog log;
    private final List<TopicLog.AddedMessage> published = new CopyOnWriteArrayList<>();

    PublisherTransactionTests(RealDatabase database) {
        this.database = database;
        jdbc = new JdbcTemplate(database.dataSource());
        JdbcTransactionManager manager = new JdbcTransactionManager(database.dataSource());
        TransactionTracker.attachTo(manager);
        transaction = new TransactionTemplate(manager);
        tables = new JdbcTopicTables(database, "production").prepared();
        log = tables.store().log();
        tables.clear();
        tables.store().cursors().change(TOPIC, progress -> new Changes(List.of(), List.of()));
    }

    @AfterAll
    static void closeConnections() {
        JdbcTopicTables.closeConnections();
    }

    /** The ways to roll back to a savepoint of which Spring knows nothing. */
    enum OwnSavepoint {
        JDBC {
            @Override
            void rollBack(Connection connection, Runnable work) throws SQLException {
                Savepoint savepoint = connection.setSavepoint();
                work.run();
                connection.rollback(savepoint);
            }
        },
        STATEMENT {
            @Override
            void rollBack(Connection connection, Runnable work) throws SQLException {
                execute(connection, "savepoint own");
                work.run();
                execute(connection, "rollback to savepoint own");
            }
        },
        STATEMENT_THAT_STAYS_OPEN {
            @Override
            void rollBack(Connection connection, Runnable work) throws SQLException {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("savepoint own");
                    work.run();
                    statement.execute("rollback to savepoint own");
                }
            }
        },
        PREPARED_STATEMENT_AFTER_A_FAILURE {
            @Override
            void rollBack(Connection connection, Runnable work) throws SQLException {
                execute(connection, "savepoint own");
                work.run();
                assertThatException().isThrownBy(() -> executePrepared(connection, "select 1 from missing"));
                executePrepared(connection, "rollback to savepoint own");
            }
        };

        abstract void rollBack(Connection connection, Runnable work) throws SQLException;

        static void execute(Connection connection, String sql) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }

        static void executePrepared(Connection connection, String sql) throws SQLException {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                statement.execute();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void rollbackToTheApplicationsOwnSavepointDropsItsMessages(OwnSavepoint savepoint) {
        transaction.executeWithoutResult(status -> {
            publish("before");
            jdbc.execute((Connection connection) -> {
                savepoint.rollBack(connection, () -> publish("undone"));
                return true;
            });
            publish("after");
        });

        assertThat(payloads()).containsExactly("before", "after");
        assertThat(published)
                .extracting(message -> message.isUndone().getAsBoolean())
                .containsExactly(false, true, false);
    }

    @Test
    void failedRollbackToASavepointLosesNoMessage() {
        transaction.executeWithoutResult(status -> jdbc.execute((Connection connection) -> {
            Savepoint released = connection.setSavepoint();
            connection.releaseSavepoint(released);
            publish("kept");
            assertThatException().isThrownBy(() -> connection.rollback(released));
            return true;
        }));

        assertThat(payloads()).containsExactly("kept");
    }

    @Test
    void largeTransactionKeepsItsOrderAndItsPlaceInTheCommitOrder() {
        List<String> orders =
                IntStream.range(0, 1_100).mapToObj(number -> "order " + number).toList();

        transaction.executeWithoutResult(status -> {
            orders.forEach(this::publish);
            CompletableFuture.runAsync(() -> publish("committed first")).join();
        });

        assertThat(payloads())
                .startsWith("committed first")
                .endsWith(orders.toArray(String[]::new))
                .hasSize(1_101);
    }

    @Test
    void halfOfAMessageIsNeverCommitted() {
        jdbc.execute("alter table contract_outbox add constraint no_rejected check (owner <> 'rejected/1')");
        try {
            assertThatException()
                    .isThrownBy(() -> transaction.executeWithoutResult(status -> {
                        publish("stored");
                        assertThatException()
                                .isThrownBy(
                                        () -> log.add(new ProcessId("rejected", 1), TOPIC, body("order"), () -> {}));
                    }));
        } finally {
            jdbc.execute("alter table contract_outbox drop constraint no_rejected");
        }

        assertThat(payloads()).isEmpty();
    }

    @Test
    void twentyPublishersForEachPooledConnectionLoseNothing() {
        int publishers = 200;
        ExecutorService threads = Executors.newFixedThreadPool(publishers);
        Phaser together = new Phaser(publishers);
        IntConsumer publisher = number -> {
            together.arriveAndAwaitAdvance();
            transaction.executeWithoutResult(status -> {
                publish(number + " first");
                if (number % 2 == 0) {
                    jdbc.execute("select 1");
                }
                publish(number + " second");
                if (number % 5 == 0) {
                    status.setRollbackOnly();
                }
            });
        };

        try {
            CompletableFuture.allOf(IntStream.range(0, publishers)
                            .mapToObj(number -> CompletableFuture.runAsync(() -> publisher.accept(number), threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
        } finally {
            threads.shutdown();
        }

        assertThat(payloads().stream()
                        .collect(Collectors.groupingBy(payload -> Integer.valueOf(payload.split(" ", 2)[0]))))
                .hasSize(publishers * 4 / 5)
                .allSatisfy((number, messages) -> {
                    assertThat(number % 5).isNotZero();
                    assertThat(messages).containsExactly(number + " first", number + " second");
                });
    }

    @Test
    void serializablePublishersDoNotConflict() {
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
        int publishers = 3;
        Phaser together = new Phaser(publishers);
        ExecutorService threads = Executors.newFixedThreadPool(publishers);
        Runnable publisher = () -> transaction.executeWithoutResult(status -> {
            publish("first");
            jdbc.execute("select 1");
            together.arriveAndAwaitAdvance();
            publish("second");
            // Runs after the timestamps have been updated, and keeps them from being sent with the commit
            ThreadTransaction open = Objects.requireNonNull(ThreadTransaction.open());
            open.commitWith(new LastStatements(none -> together.arriveAndAwaitAdvance(), failure -> failure));
        });

        try {
            CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(publisher, threads))
                            .limit(publishers)
                            .toArray(CompletableFuture[]::new))
                    .join();
        } finally {
            together.forceTermination();
            threads.shutdown();
        }

        assertThat(payloads()).hasSize(2 * publishers);
    }

    @Test
    void openPublisherDoesNotStallATopicWhoseConnectionsAreSerializable() {
        try (HikariDataSource serializable = new HikariDataSource()) {
            serializable.setJdbcUrl(database.url());
            serializable.setMaximumPoolSize(1);
            serializable.setTransactionIsolation(database == RealDatabase.H2 ? null : "TRANSACTION_SERIALIZABLE");
            DurableTables sameTables = JdbcTopicTables.onPool(JdbcTopicTables.TABLE, "production", serializable);
            TopicLog sameLog =
                    new JdbcTopicLog(sameTables, new OutboxWriter(serializable, JdbcTopicTables.TABLE, "production"));

            transaction.executeWithoutResult(status -> {
                publish("open");
                jdbc.execute("select 1");
                CompletableFuture.runAsync(() -> publish("committed")).join();

                assertThat(CompletableFuture.supplyAsync(() -> sameLog.assignPositions(TOPIC, 9))
                                .join())
                        .isOne();
            });
        }
    }

    @Test
    void savepointsShareOneSynchronizationAndUndoOnlyTheirOwnWork() {
        TransactionTemplate nested =
                new TransactionTemplate(Objects.requireNonNull(transaction.getTransactionManager()));
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        List<Boolean> outcomes = new ArrayList<>();
        Set<Integer> synchronizations = new HashSet<>();

        transaction.executeWithoutResult(whole -> IntStream.range(0, 6)
                .forEach(row -> nested.executeWithoutResult(status -> {
                    publish("row " + row);
                    new SpringTransactions().afterCompletion(outcomes::add);
                    synchronizations.add(TransactionSynchronizationManager.getSynchronizations()
                            .size());
                    if (row % 3 == 0) {
                        status.setRollbackOnly();
                    }
                })));

        assertThat(synchronizations).hasSize(1);
        assertThat(outcomes).containsExactly(false, true, true, false, true, true);
        assertThat(payloads()).containsExactly("row 1", "row 2", "row 4", "row 5");
    }

    private void publish(String payload) {
        published.add(log.append(WEB, TOPIC, body(payload), Headers.NONE, () -> {}));
    }

    private List<String> payloads() {
        log.assignPositions(TOPIC, 2_000);
        return log.read(TOPIC, 0, 2_000).stream()
                .map(entry -> new String(entry.payload().bytes(), StandardCharsets.UTF_8))
                .toList();
    }

    private static Body body(String text) {
        return Body.of(text.getBytes(StandardCharsets.UTF_8));
    }
}

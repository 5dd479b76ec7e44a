package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.channel.Body;
import io.coordination.durable.Cursor;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.DurableStore;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.support.contract.CursorsContract;
import io.coordination.support.contract.DeadLetterStoreContract;
import io.coordination.support.contract.DeliveriesContract;
import io.coordination.support.contract.ListenerTypesContract;
import io.coordination.support.contract.OutboxContract;
import io.coordination.support.contract.TopicLogContract;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs the contracts of durable topics on each database, and tests what only the JDBC ports do. */
@Timeout(120)
@ParameterizedClass
@StoreSource
@Tag("integration")
class JdbcDurableStoreContractTests {

    private static final String TOPIC = "sales";
    private static final ListenerName SHIPPING = new ListenerName(TOPIC, "shipping");
    private static final ProcessId WEB = new ProcessId("web", 1);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final RealDatabase database;
    private final DataSource pool;
    private final JdbcTemplate jdbc;
    private final JdbcTopicTables tables;
    private final DurableStore store;

    JdbcDurableStoreContractTests(RealDatabase database) {
        this.database = database;
        pool = database.dataSource();
        jdbc = new JdbcTemplate(pool);
        tables = new JdbcTopicTables(database, "production");
        store = tables.store();
        tables.clear();
    }

    @AfterAll
    static void closeConnections() {
        JdbcTopicTables.closeConnections();
    }

    @Nested
    class OutboxPort extends OutboxContract {
        OutboxPort() {
            super(tables);
        }
    }

    @Nested
    class TopicLogPort extends TopicLogContract {
        TopicLogPort() {
            super(tables);
        }
    }

    @Nested
    class CursorsPort extends CursorsContract {
        CursorsPort() {
            super(tables);
        }
    }

    @Nested
    class DeliveriesPort extends DeliveriesContract {
        DeliveriesPort() {
            super(tables);
        }
    }

    @Nested
    class ListenerTypesPort extends ListenerTypesContract {
        ListenerTypesPort() {
            super(tables);
        }
    }

    @Nested
    class DeadLetterStorePort extends DeadLetterStoreContract {
        DeadLetterStorePort() {
            super(tables);
        }
    }

    @Test
    void suspendedTransactionIsOrderedByItsCommit() {
        register();
        TransactionTemplate inner = TransactionScenario.transaction(pool);
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

        tables.inTransaction(() -> {
            add("written first");
            inner.executeWithoutResult(status -> add("committed first"));
            add("written last");
        });

        assertThat(payloads(store)).containsExactly("committed first", "written first", "written last");
    }

    @Test
    void commitCallbackMessagesAreKeptAndRolledBackOnesDropped() {
        register();
        List<String> reported = new ArrayList<>();
        Consumer<String> publish = text -> store.log().add(WEB, TOPIC, body(text), () -> reported.add(text));

        TransactionScenario.IN_ROLLED_BACK_SAVEPOINT.execute(() -> add("undone"), pool, pool);
        tables.inTransaction(
                () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        publish.accept("before the commit");
                    }

                    @Override
                    public void beforeCompletion() {
                        publish.accept("before the completion");
                    }

                    @Override
                    public void afterCommit() {
                        publish.accept("after the commit");
                    }
                }));

        assertThat(payloads(store)).containsExactly("before the commit", "before the completion", "after the commit");
        assertThat(reported).contains("after the commit");
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    /** On PostgreSQL, later messages take another path than the first, so this test and the next use two messages. */
    @Test
    void deliveryIsKeptAfterUnnoticedRollback() throws Exception {
        for (LogEntry entry : registerWithTwoDeliveries()) {
            assertThatException()
                    .isThrownBy(() -> store.deliveries().handle(SHIPPING, entry, TIMEOUT, () -> {
                        add("undone");
                        // Simulate a deadlock exception that the listener catches
                        assertThatException().isThrownBy(() -> jdbc.execute("select 1 from missing"));
                        if (!(jdbc.execute((Connection connection) -> Dialect.of(connection))
                                instanceof PostgresDialect)) {
                            jdbc.execute("rollback");
                        }
                    }));
            assertThat(store.deliveries().handle(SHIPPING, entry, TIMEOUT, () -> add("shipped")))
                    .isTrue();
        }

        assertThat(payloads(store)).containsExactly("first", "second", "shipped", "shipped");
        assertThat(jdbc.queryForList("select * from contract_outbox_delivery")).isEmpty();
    }

    @Test
    void pauseBetweenTheDeleteAndTheCommitBlocksNoNewMessage() throws Exception {
        LogEntry last = registerWithTwoDeliveries().get(1);
        List<String> logged = new ArrayList<>();
        TransactionSynchronization pause = new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                logged.addAll(CompletableFuture.supplyAsync(() -> {
                            add("third");
                            return payloads(store);
                        })
                        .join());
            }
        };

        assertThat(store.deliveries()
                        .handle(
                                SHIPPING,
                                last,
                                TIMEOUT,
                                () -> TransactionSynchronizationManager.registerSynchronization(pause)))
                .isTrue();

        assertThat(logged).containsExactly("first", "second", "third");
    }

    @Test
    void networkTimeoutExceedsListenerTimeout() throws Exception {
        List<Integer> timeouts = new ArrayList<>();

        for (LogEntry entry : registerWithTwoDeliveries()) {
            store.deliveries()
                    .handle(SHIPPING, entry, TIMEOUT, () -> timeouts.add(jdbc.execute(Connection::getNetworkTimeout)));
        }

        assertThat(timeouts).hasSize(2).containsOnly(60_000);
    }

    @Test
    void clustersAreIsolatedFromEachOther() {
        JdbcTopicTables staging = new JdbcTopicTables(database, "staging");
        register();
        add("in the log");
        tables.outbox().add(WEB, TOPIC, body("in the outbox"));
        store.deadLetters()
                .put(new StoredDeadLetter(
                        "id", TOPIC, "mails", "web", new MessageId(WEB, 1), body(""), 1, "", Instant.EPOCH));

        assertThat(staging.outbox().owners()).isEmpty();
        assertThat(staging.store().cursors().queryProgress("", List.of())).isEmpty();
        assertThat(staging.store().deadLetters().counts()).isEmpty();
        staging.store().cursors().change(TOPIC, progress -> new Changes(List.of(), List.of()));
        staging.store().log().adopt(WEB, Set.of(TOPIC));
        assertThat(payloads(staging.store())).isEmpty();

        store.log().adopt(WEB, Set.of(TOPIC));
        assertThat(payloads(store)).containsExactly("in the log", "in the outbox");
    }

    @Test
    void rowsWithoutClusterAreAdoptedOnceButOnlyByTheirApplication() {
        register();
        new JdbcOutbox(pool, JdbcTopicTables.TABLE).add(WEB, TOPIC, body("of release 0.2"));
        new JdbcOutbox(pool, new OutboxTable(JdbcTopicTables.TABLE.name(), "bank"))
                .add(new ProcessId("bank", 1), TOPIC, body("of another application"));
        assertThat(tables.outbox().owners()).containsOnlyKeys(WEB);

        store.log().adopt(WEB, Set.of());
        store.log().adopt(WEB, Set.of());

        assertThat(payloads(store)).containsExactly("of release 0.2");
        assertThat(tables.outbox().first(WEB, 9)).hasSize(1);
    }

    private void register() {
        Cursor listener = new Cursor(Kind.ONCE, TOPIC, SHIPPING.name(), "", 0, 0);
        store.cursors().change(TOPIC, progress -> new Changes(List.of(listener), List.of()));
    }

    private List<LogEntry> registerWithTwoDeliveries() {
        register();
        add("first");
        add("second");
        store.log().assignPositions(TOPIC, 2);
        store.deliveries().runExclusively(SHIPPING, transaction -> {
            transaction.begin(List.of(), 1, 0);
            transaction.write(0, Map.of(1L, "key", 2L, "key"), List.of(), List.of());
            return true;
        });
        return store.log().read(TOPIC, 0, 2);
    }

    private void add(String payload) {
        store.log().add(WEB, TOPIC, body(payload), () -> {});
    }

    private static List<String> payloads(DurableStore store) {
        store.log().assignPositions(TOPIC, 99);
        return store.log().read(TOPIC, 0, 99).stream()
                .map(entry -> new String(entry.payload().bytes(), StandardCharsets.UTF_8))
                .toList();
    }

    private static Body body(String text) {
        return Body.of(text.getBytes(StandardCharsets.UTF_8));
    }
}

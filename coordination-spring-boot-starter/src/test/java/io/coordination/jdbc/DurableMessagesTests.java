package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.Outbox.Row;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Publishing;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.Body;
import io.coordination.lock.DistributedLockManager;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.message.PlainPayloadCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests for messages that are written in the caller's transaction, and sent after the commit.
 */
@Timeout(120)
@Tag("integration")
class DurableMessagesTests {

    private static final String TOPIC = "sales";

    /**
     * The expected outcome of each transaction scenario. "either" means that the outcome depends on whether the
     * database rejects statements at that point.
     */
    private static final String EXPECTED_OUTCOMES = """
            no transaction                      sent
            in transaction                      sent
            in rolled back transaction          never
            in rolled back savepoint            never
            in requires new                     sent
            in other data source                refused
            in read only transaction            refused
            after failed statement              either
            after commit                        sent
            after completion                    sent
            joined after completion             sent
            """;

    private static final PublishOptions UNTIL_HANDLED =
            PublishOptions.defaults().withGuarantee(Guarantee.HANDLED);

    private final DistributedLockManager locks = DistributedLockManager.inThisJvm();
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final String application = UUID.randomUUID().toString();
    private final OutboxTable table = new OutboxTable(OutboxTable.DEFAULT_NAME, application);
    private final SystemTimeSource time = new SystemTimeSource();
    private final SystemScheduler scheduler = new SystemScheduler(time);
    private final List<CrossInstanceSynchronizer> instances = new ArrayList<>();
    private DataSource dataSource;
    private JdbcOutbox outbox;

    @AfterEach
    void close() {
        instances.forEach(CrossInstanceSynchronizer::close);
        locks.close();
        scheduler.close();
    }

    private void use(DataSource database) {
        dataSource = database;
        RealDatabase.runScript(dataSource, OutboxTable.SCRIPT, sql -> sql);
        outbox = new JdbcOutbox(dataSource, table);
    }

    private CrossInstanceSynchronizer startInstance(RealDatabase database) {
        use(database.dataSource());
        JdbcInbox inbox = new JdbcInbox(dataSource, new JdbcTransactionManager(dataSource), application);
        CrossInstanceSynchronizer messages = new SynchronizerBuilder(new ProcessId("box-a", 1), new PlainPayloadCodec())
                .publishing(Map.of(TOPIC, Publishing.DURABLE), new SpringTransactions())
                .outbox(outbox, locks)
                .timeSource(time)
                .scheduler(scheduler)
                .farewell(Duration.ofSeconds(30))
                .build();
        instances.add(messages);
        messages.subscribe(Subscriber.of(TOPIC, String.class, message -> handled.add(message.payload()))
                .withOptions(SubscriberOptions.defaults().withInbox(inbox)));
        messages.start();
        return messages;
    }

    @ParameterizedTest
    @StoreSource
    void messageIsSentOnlyIfItsWriteIsCommitted(RealDatabase database) {
        CrossInstanceSynchronizer messages = startInstance(database);
        List<String> expected = EXPECTED_OUTCOMES.lines().toList();
        List<String> actual = new ArrayList<>();
        for (TransactionScenario scenario : TransactionScenario.values()) {
            String name = scenario.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            String outcome = outcome(messages, scenario);
            boolean isDatabaseDependent = expected.get(actual.size()).endsWith("either") && !outcome.equals("never");
            actual.add(String.format("%-36s%s", name, isDatabaseDependent ? "either" : outcome));
        }
        assertThat(actual).isEqualTo(expected);
        DurableInstances.eventually(() -> assertThat(outbox.owners()).isEmpty());
    }

    private String outcome(CrossInstanceSynchronizer messages, TransactionScenario scenario) {
        AtomicReference<CompletableFuture<MessageId>> stage = new AtomicReference<>();
        try {
            scenario.execute(() -> stage.set(publish(messages, scenario.name())), dataSource, otherDataSource());
        } catch (IllegalStateException refused) {
            assertThat(refused).hasMessageContaining("cannot be written into the outbox");
            return "refused";
        } catch (DataAccessException aborted) {
            // For example, PostgreSQL aborts the transaction after a failed statement
            assertThat(scenario).isEqualTo(TransactionScenario.AFTER_FAILED_STATEMENT);
            return "refused";
        }
        try {
            stage.get().join();
            assertThat(handled).contains(scenario.name());
            return "sent";
        } catch (CompletionException rolledBack) {
            assertThat(rolledBack).hasCauseInstanceOf(MessageRefusedException.class);
            assertThat(handled).doesNotContain(scenario.name());
            return "never";
        }
    }

    @Test
    void shutdownLeavesNothingToResend() {
        CrossInstanceSynchronizer messages = startInstance(RealDatabase.H2);
        List<String> payloads =
                IntStream.range(0, 100).mapToObj(number -> "message " + number).toList();
        TransactionScenario.transaction(dataSource)
                .executeWithoutResult(status -> payloads.forEach(payload -> messages.tryPublish(TOPIC, payload)));

        messages.finish().toCompletableFuture().join();
        messages.close();

        assertThat(handled).isEqualTo(payloads);
        assertThat(outbox.owners()).isEmpty();
        assertThat(outbox.size()).isZero();
    }

    @Test
    void messagesAreOrderedByCommitNotByWrite() {
        CrossInstanceSynchronizer messages = startInstance(RealDatabase.H2);
        TransactionTemplate inner = TransactionScenario.transaction(dataSource);
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

        CompletableFuture<MessageId> last = TransactionScenario.transaction(dataSource)
                .execute(status -> {
                    CompletableFuture<MessageId> outer = publish(messages, "written first");
                    inner.executeWithoutResult(innerStatus -> publish(messages, "committed first"));
                    return outer;
                });

        last.join();
        assertThat(handled).containsExactly("committed first", "written first");
    }

    /** With bulk statements, the driver of MariaDB reports no update counts for a batch. */
    @Test
    void lostClaimIsDetectedWithoutUpdateCounts() {
        use(new DriverManagerDataSource(RealDatabase.MARIADB.url() + "&useBulkStmts=true"));
        ProcessId slowInstance = new ProcessId("slow", 1);
        ProcessId otherInstance = new ProcessId("other", 1);
        List<Row> rows = List.of(
                outbox.add(slowInstance, TOPIC, Body.of(new byte[1])),
                outbox.add(slowInstance, TOPIC, Body.of(new byte[1])));

        assertThat(outbox.claim(
                        rows, otherInstance, List.of(new MessageId(otherInstance, 1), new MessageId(otherInstance, 2))))
                .hasSize(2);
        assertThat(outbox.claim(
                        rows, slowInstance, List.of(new MessageId(slowInstance, 1), new MessageId(slowInstance, 2))))
                .isEmpty();
        outbox.remove(rows.stream().map(Row::key).toList());
    }

    private static CompletableFuture<MessageId> publish(CrossInstanceSynchronizer messages, String payload) {
        return messages.publish(TOPIC, payload, UNTIL_HANDLED).toCompletableFuture();
    }

    private static DataSource otherDataSource() {
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:elsewhere;DB_CLOSE_DELAY=-1");
        return h2;
    }
}

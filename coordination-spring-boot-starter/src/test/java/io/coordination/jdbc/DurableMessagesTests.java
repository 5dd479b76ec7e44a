package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.Outbox;
import io.coordination.causal.Outbox.Row;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Publishing;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.Body;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockObserver;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.message.PlainPayloadCodec;
import io.coordination.time.Scheduler;
import io.coordination.time.Scheduler.Scheduled;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests for messages that are written in the caller's transaction, and sent after the commit by any running instance.
 */
@Timeout(120)
@ParameterizedClass
@StoreSource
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

    private final SystemTimeSource time = new SystemTimeSource();
    private final SystemScheduler systemScheduler = new SystemScheduler(time);
    private final List<Resource> busyLocks = new CopyOnWriteArrayList<>();
    private final DistributedLockManager locks = new LockManagerBuilder()
            .observer(new LockObserver() {
                @Override
                public void notAcquired(
                        Resource resource, Duration waited, boolean contended, LockNotAcquiredException.Reason reason) {
                    busyLocks.add(resource);
                }
            })
            .build();
    private final List<CrossInstanceSynchronizer> instances = new ArrayList<>();
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private volatile CountDownLatch handlerGate = new CountDownLatch(0);
    private final String application = UUID.randomUUID().toString();
    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final JdbcOutbox outbox;

    DurableMessagesTests(RealDatabase database) {
        dataSource = database.dataSource();
        jdbc = new JdbcTemplate(dataSource);
        RealDatabase.runScript(dataSource, OutboxTable.SCRIPT, sql -> sql);
        outbox = new JdbcOutbox(dataSource, new OutboxTable(OutboxTable.DEFAULT_NAME, application));
    }

    @AfterEach
    void close() {
        handlerGate.countDown();
        instances.forEach(CrossInstanceSynchronizer::close);
        locks.close();
        systemScheduler.close();
    }

    @Test
    void messageIsSentOnlyIfItsWriteIsCommitted() {
        CrossInstanceSynchronizer messages = startInstance("box-a");
        List<String> expected = EXPECTED_OUTCOMES.lines().toList();
        List<String> actual = new ArrayList<>();
        for (TransactionScenario scenario : TransactionScenario.values()) {
            String name = scenario.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            String outcome = outcome(messages, scenario);
            boolean isDatabaseDependent = expected.get(actual.size()).endsWith("either") && !outcome.equals("never");
            actual.add(String.format("%-36s%s", name, isDatabaseDependent ? "either" : outcome));
        }
        assertThat(actual).isEqualTo(expected);
        awaitEmptyOutbox();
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
        CrossInstanceSynchronizer messages = startInstance("box-a");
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
        CrossInstanceSynchronizer messages = startInstance("box-a");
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

    @Test
    void abandonedMessagesAreTakenOverWithoutDuplicates() {
        ProcessId deadOwner = new ProcessId("box-b", 1);
        ProcessId deadSender = new ProcessId("box-b", 1L << 62 | 1);
        List<String> payloads =
                IntStream.range(0, 200).mapToObj(number -> "message " + number).toList();
        List<Row> rows = payloads.stream()
                .map(payload -> outbox.add(deadOwner, TOPIC, Body.of(payload.getBytes(StandardCharsets.UTF_8))))
                .toList();
        List<MessageId> ids = IntStream.rangeClosed(1, 10)
                .mapToObj(number -> new MessageId(deadSender, number))
                .toList();
        assertThat(outbox.claim(rows.subList(0, 10), deadOwner, ids)).hasSize(10);
        handleOnce("box-a", ids.get(4));

        startInstance("box-a", fastScanScheduler());

        await().atMost(Duration.ofSeconds(60)).until(() -> handled.size() >= 195);
        awaitEmptyOutbox();
        assertThat(handled).containsExactlyElementsOf(payloads.subList(5, 200));
    }

    @Test
    void runningInstanceSendsItsOwnMessages() {
        handlerGate = new CountDownLatch(1);
        CrossInstanceSynchronizer first = startInstance("box-a");
        List<String> payloads =
                IntStream.range(0, 100).mapToObj(number -> "message " + number).toList();
        TransactionScenario.transaction(dataSource)
                .executeWithoutResult(status -> payloads.forEach(payload -> publish(first, payload)));

        Resource firstLock = Resource.of("coordination-outbox", "box-a/1");
        await().until(() -> locks.status(firstLock).map(LockStatus::held).isPresent());
        CrossInstanceSynchronizer second = startInstance("box-b", fastScanScheduler());
        await("the second instance tries to take over").until(() -> busyLocks.contains(firstLock));
        handlerGate.countDown();
        publish(first, "end").join();

        assertThat(handled)
                .containsExactlyElementsOf(
                        Stream.concat(payloads.stream(), Stream.of("end")).toList());
        awaitEmptyOutbox();
        assertThat(second.status().clock().get("box-b/1")).isZero();
    }

    @Test
    void rowsClaimedByTheirOwnerCannotBeClaimedByOthers() {
        ProcessId owner = new ProcessId("box-a", 1);
        ProcessId otherInstance = new ProcessId("box-b", 1);
        List<Row> rows = List.of(outbox.add(owner, TOPIC, Body.of(new byte[0])));
        MessageId id = new MessageId(owner, 1);

        assertThat(outbox.claim(rows, owner, List.of(id))).hasSize(1);
        assertThat(outbox.claim(rows, otherInstance, List.of(new MessageId(otherInstance, 1))))
                .isEmpty();
        assertThat(outbox.claim(rows, owner, List.of(id)))
                .as("a retry after an error")
                .hasSize(1);

        assertThat(outbox.first(owner, 1)).extracting(Row::id).containsExactly(id);
        outbox.remove(List.of(rows.get(0).key()));
        assertThat(outbox.owners()).isEmpty();
    }

    @Test
    void lostClaimIsDetectedWithoutUpdateCounts() throws SQLException {
        String url;
        try (Connection connection = dataSource.getConnection()) {
            url = connection.getMetaData().getURL();
        }
        DataSource bulkDataSource = url.startsWith("jdbc:mariadb")
                ? new DriverManagerDataSource(url + (url.contains("?") ? "&" : "?") + "useBulkStmts=true", "root", "")
                : dataSource;
        Outbox bulkOutbox = new JdbcOutbox(bulkDataSource, new OutboxTable(OutboxTable.DEFAULT_NAME, application));
        ProcessId slowInstance = new ProcessId("slow", 1);
        ProcessId otherInstance = new ProcessId("other", 1);
        List<Row> rows = List.of(
                bulkOutbox.add(slowInstance, TOPIC, Body.of(new byte[1])),
                bulkOutbox.add(slowInstance, TOPIC, Body.of(new byte[1])));

        assertThat(bulkOutbox.claim(
                        rows, otherInstance, List.of(new MessageId(otherInstance, 1), new MessageId(otherInstance, 2))))
                .hasSize(2);
        assertThat(bulkOutbox.claim(
                        rows, slowInstance, List.of(new MessageId(slowInstance, 1), new MessageId(slowInstance, 2))))
                .isEmpty();
        bulkOutbox.remove(rows.stream().map(Row::key).toList());
    }

    @Test
    void inboxPurgesTerminatedSendersWithoutPendingMessages() {
        ProcessId running = new ProcessId("box-b", 1);
        ProcessId terminated = new ProcessId("box-b", 1L << 62 | 2);
        ProcessId withPendingRows = new ProcessId("box-b", 1L << 62 | 3);
        List.of(running, terminated, withPendingRows).forEach(sender -> handleOnce("box-a", new MessageId(sender, 1)));
        List<Row> rows = List.of(outbox.add(running, TOPIC, Body.of(new byte[0])));
        assertThat(outbox.claim(rows, new ProcessId("box-c", 1), List.of(new MessageId(withPendingRows, 2))))
                .hasSize(1);

        startInstance("box-a");

        await().until(() -> !inbox("box-a").senders().contains(terminated));
        assertThat(inbox("box-a").senders()).containsExactlyInAnyOrder(running, withPendingRows);
    }

    private void awaitEmptyOutbox() {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> jdbc.queryForList(
                                "select id from coordination_outbox where application = ?", String.class, application)
                        .isEmpty());
    }

    private static CompletableFuture<MessageId> publish(CrossInstanceSynchronizer messages, String payload) {
        return messages.publish(TOPIC, payload, UNTIL_HANDLED).toCompletableFuture();
    }

    /**
     * Returns a scheduler that shortens the two-second interval between outbox scans. Timeouts are longer, and are not
     * affected.
     */
    private Scheduler fastScanScheduler() {
        return new Scheduler() {
            @Override
            public Scheduled at(long nanos, Runnable task) {
                long now = time.nanos();
                boolean isScanInterval = nanos <= now + Duration.ofSeconds(2).toNanos();
                return systemScheduler.at(
                        isScanInterval
                                ? Math.min(nanos, now + Duration.ofMillis(50).toNanos())
                                : nanos,
                        task);
            }

            @Override
            public void close() {}
        };
    }

    private CrossInstanceSynchronizer startInstance(String node) {
        return startInstance(node, systemScheduler);
    }

    private CrossInstanceSynchronizer startInstance(String node, Scheduler scheduler) {
        CrossInstanceSynchronizer messages = createInstance(node, scheduler);
        subscribe(messages, node);
        messages.start();
        return messages;
    }

    private CrossInstanceSynchronizer createInstance(String node, Scheduler scheduler) {
        CrossInstanceSynchronizer messages = new SynchronizerBuilder(new ProcessId(node, 1), new PlainPayloadCodec())
                .publishing(Map.of(TOPIC, Publishing.DURABLE), new SpringTransactions())
                .outbox(outbox, locks)
                .timeSource(time)
                .scheduler(scheduler)
                .farewell(Duration.ofSeconds(30))
                .build();
        instances.add(messages);
        return messages;
    }

    private void subscribe(CrossInstanceSynchronizer messages, String node) {
        messages.subscribe(Subscriber.of(TOPIC, String.class, message -> {
                    handlerGate.await();
                    handled.add(message.payload());
                })
                .withOptions(SubscriberOptions.defaults().withInbox(inbox(node))));
    }

    private void handleOnce(String node, MessageId message) {
        try {
            assertThat(inbox(node).handleOnce(TOPIC, message, () -> {})).isTrue();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the inbox of a node id that is unique to this test. */
    private JdbcInbox inbox(String node) {
        return new JdbcInbox(dataSource, new JdbcTransactionManager(dataSource), node + " of " + application);
    }

    private static DataSource otherDataSource() {
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:elsewhere;DB_CLOSE_DELAY=-1");
        return h2;
    }
}

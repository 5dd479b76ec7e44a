package io.coordination.compatibility.api.program.since02;

import static io.coordination.compatibility.api.program.since02.Shop.TIMEOUT;
import static io.coordination.compatibility.api.program.since02.Shop.awaitWithTimeout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.Registry;
import io.coordination.jdbc.EndedTransactions;
import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.InboxTable;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.jdbc.SpringTransactions;
import io.coordination.jdbc.StateTable;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.PolledLeaseStore;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.lock.Ticket;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.redis.RedisMailbox;
import io.coordination.redis.RedisRegistry;
import io.coordination.redis.RedisWakeUps;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStateStore;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.state.StateObserver;
import io.coordination.state.TransitionRecord;
import io.coordination.test.network.Ports;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import redis.embedded.RedisServer;

/**
 * Tests the stores of an application that shares its database or Redis with other applications, without
 * auto-configuration.
 */
class StoresTests {

    private static final ProcessId SELF = new ProcessId("shop-a", 1);
    private static final Resource SEAT = Resource.named("seat");

    private final SystemTimeSource time = new SystemTimeSource();
    private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder()
            .setType(EmbeddedDatabaseType.H2)
            .generateUniqueName(true)
            .addScripts(FenceTable.SCRIPT, InboxTable.SCRIPT, LockTable.SCRIPT, StateTable.SCRIPT)
            .build();
    private final JdbcTransactionManager transactionManager = new JdbcTransactionManager(database);

    @AfterEach
    void close() {
        database.shutdown();
    }

    @Test
    void polledDatabaseWakesWaiter() throws Exception {
        LockTable table = new LockTable(LockTable.DEFAULT_NAME, "shop");
        SharedWakeUps wakeUps = SharedWakeUps.partial(SELF);
        JdbcLeaseStore jdbcStore =
                new JdbcLeaseStore(database, new LockTable(table.name(), table.application()), TIMEOUT, wakeUps);
        List<Resource> woken = new CopyOnWriteArrayList<>();
        wakeUps.subscribe(woken::add);
        PolledLeaseStore.Look freeLockQuery = jdbcStore::free;

        try (SystemScheduler scheduler = new SystemScheduler(time);
                PolledLeaseStore polled =
                        new PolledLeaseStore(jdbcStore, freeLockQuery, wakeUps, "poll", time, scheduler);
                ThreadedLeaseStore threaded = new ThreadedLeaseStore(polled, "rows", TIMEOUT, time, scheduler)) {
            BlockingLeaseStore store = polled;
            store.acquire(request(1));
            assertThat(store.reacquire(request(1).ticket(), request(2))).isNotNull();
            assertThat(store.acquire(request(3))).isInstanceOf(AcquireAnswer.Busy.class);
            assertThat(freeLockQuery.free(List.of(SEAT))).isEmpty();
            jdbcStore.release(SEAT, request(2).ticket());

            awaitWithTimeout().until(() -> woken.contains(SEAT));
            assertThat(store.warning()).isNull();
            assertThat(threaded.warning()).isNull();
        }
        assertThat(wakeUps.reachesAll()).isFalse();
    }

    private LeaseRequest request(long ticket) {
        return new LeaseRequest(
                SEAT, new Ticket(ticket, SELF), Duration.ofHours(1), new Holder(SELF, "main"), time.now());
    }

    @Test
    void guardAndInboxUseDataSourceOfTransaction() throws Exception {
        FenceTable fenceTable = new FenceTable(FenceTable.DEFAULT_NAME, "shop");
        JdbcFencingGuard guard = new JdbcFencingGuard(List.of(database), fenceTable);
        Inbox inbox =
                new JdbcInbox(List.of(database), transactionManager, "shop-a", new InboxTable(InboxTable.DEFAULT_NAME));

        ProcessId durableSender = new ProcessId("shop-b", 1L << 62);

        inbox.handleOnce("board", new MessageId(durableSender, 1), () -> guard.check(SEAT, new FencingToken(7)));

        assertThat(inbox.senders()).containsExactly(durableSender);
        assertThat(new JdbcTemplate(database).queryForList("select application from coordination_fence", String.class))
                .containsExactly(fenceTable.application());
    }

    @Test
    void stateChangeIsReportedAfterCommit() {
        StateTable table = new StateTable(StateTable.DEFAULT_NAME, "shop");
        SharedStateStore store = new JdbcStateStore(database, new StateTable(table.name(), table.application()));
        List<String> log = new CopyOnWriteArrayList<>();
        transactionManager.addListener(new EndedTransactions());
        StateObserver observer = new StateObserver() {
            @Override
            public void changed(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition) {
                log.add("changed to " + transition.to());
            }
        };
        StateDefinition<String, String> orders = StateDefinition.<String, String>named("order")
                .initial("new")
                .transition(
                        "new",
                        "paid",
                        transition ->
                                transition.on("pay").then("charge", context -> log.add("charge " + context.key())))
                .build();

        try (StateManagers managers = StateManagers.builder()
                .transactions(new SpringTransactions())
                .observer(observer)
                .build()) {
            new TransactionTemplate(transactionManager).executeWithoutResult(status -> {
                assertThatCode(() -> new SharedStates(managers, store)
                                .of(orders, "17")
                                .fire("pay")
                                .orThrow())
                        .doesNotThrowAnyException();
                store.afterTransaction(committed -> log.add("committed " + committed));
                assertThat(store.isInTransaction()).isTrue();
                assertThat(store.outsideOfTransactions().isInTransaction()).isFalse();
                assertThat(log).containsExactly("charge 17");
            });

            awaitWithTimeout()
                    .untilAsserted(() -> assertThat(log)
                            .containsExactlyInAnyOrder("charge 17", "changed to paid", "committed true"));
        }
    }

    @Test
    void redisProvidesLocksRegistryAndMailbox() throws IOException {
        int port = new Ports(ProcessHandle.current().pid() + 2).next();
        RedisServer server = new RedisServer(port);
        server.start();
        LettuceConnectionFactory redis = new LettuceConnectionFactory("localhost", port);
        redis.afterPropertiesSet();
        redis.start();
        RedisMailbox mailbox = new RedisMailbox(redis, "shop");
        mailbox.start();
        try (RedisLeaseStore leases = new RedisLeaseStore(redis, "shop", 0);
                RedisWakeUps wakeUps = new RedisWakeUps(redis, "shop", SELF)) {
            assertThat(leases.free(List.of(SEAT))).containsExactly(SEAT);
            assertThat(wakeUps.wakeUps().reachesAll()).isTrue();
            wakeUps.stop();
            assertThat(wakeUps.isRunning()).isFalse();
            wakeUps.start();
            assertRegisters(new RedisRegistry(redis, "shop", "production"));
            assertDeliversPackets(mailbox);
        } finally {
            mailbox.stop();
            redis.destroy();
            server.stop();
        }
    }

    private static void assertRegisters(Registry registry) {
        String id = "a".repeat(32);
        registry.put(id, SELF, "details", Duration.ofHours(1));
        Registry.Entry entry = registry.list().get(0);
        assertThat(entry).isEqualTo(new Registry.Entry(SELF, "details", entry.since(), entry.until()));
        assertThat(entry.process() + " " + entry.details()).isEqualTo("shop-a/1 details");
        registry.remove(id);
        assertThat(registry.list()).isEmpty();
    }

    @Test
    void postgresDeliversPackets() throws IOException {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
                PostgresWakeUps wakeUps = new PostgresWakeUps(
                        postgres.getPostgresDatabase(), postgres.getPostgresDatabase(), SELF, TIMEOUT)) {
            assertDeliversPackets(wakeUps.mailbox());
        }
    }

    private static void assertDeliversPackets(Mailbox mailbox) {
        List<String> received = new CopyOnWriteArrayList<>();
        Mailbox.Packet packet = new Mailbox.Packet(mailbox.address(), "hello");
        mailbox.open(received::add);
        // Packets are lost until the mailbox is listening
        awaitWithTimeout().until(() -> {
            mailbox.send(List.of(new Mailbox.Packet(packet.to(), packet.text())));
            return received.contains("hello");
        });
        assertThat(mailbox.poll()).isFalse();
    }
}

package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Publishing;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.causal.internal.Messaging;
import io.coordination.durable.DurableContext;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.DurableTopics;
import io.coordination.durable.OncePerApplication;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.lock.DistributedLockManager;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.spring.message.PlainPayloadCodec;
import io.coordination.support.server.MySql;
import io.coordination.time.Scheduler;
import io.coordination.time.Scheduler.Scheduled;
import io.coordination.work.internal.WorkContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Starts instances of one application with the durable topic "sales", on a real database and without links. The
 * instances are closed after each test.
 */
final class DurableInstances implements AfterEachCallback, AutoCloseable {

    private static final String TOPIC = "sales";
    private static final String CLUSTER = "production";

    private static final Set<RealDatabase> INITIALIZED_DATABASES = ConcurrentHashMap.newKeySet();
    private static final AtomicLong INCARNATION = new AtomicLong();

    private final String application = UUID.randomUUID().toString();
    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final OutboxTable table = new OutboxTable("logged_outbox", application);

    private final PlatformTransactionManager transactionManager;
    private final SystemTimeSource time = new SystemTimeSource();
    private final SystemScheduler systemScheduler = new SystemScheduler(time);
    private final DistributedLockManager locks = DistributedLockManager.inThisJvm();
    private final List<Instance> instances = new ArrayList<>();

    record Instance(CrossInstanceSynchronizer messages, DurableListeners listeners, JdbcDurableStore tables)
            implements AutoCloseable {

        @Override
        public void close() {
            messages.close();
            tables.close();
        }
    }

    DurableInstances(RealDatabase database) {
        this(database, database.dataSource(), new JdbcTransactionManager(database.dataSource()));
    }

    DurableInstances(RealDatabase database, DataSource dataSource, PlatformTransactionManager transactionManager) {
        this.dataSource = dataSource;
        this.transactionManager = transactionManager;
        jdbc = new JdbcTemplate(dataSource);
        if (INITIALIZED_DATABASES.add(database)) {
            Stream.of(OutboxTable.SCRIPT, JdbcDurableStore.SCRIPT)
                    .forEach(script -> RealDatabase.runScript(
                            database.dataSource(), script, sql -> sql.replace(OutboxTable.DEFAULT_NAME, table.name())));
            new JdbcTemplate(database.dataSource())
                    .execute("create table logged_shipment (application varchar(40), name varchar(40)"
                            + MySql.INVISIBLE_PRIMARY_KEY + ")");
        }
    }

    Instance start(String node, Subscriber<?>... subscribers) {
        ProcessId self = new ProcessId(node, INCARNATION.incrementAndGet());
        JdbcOutbox outbox = new JdbcOutbox(dataSource, table, CLUSTER);
        JdbcDurableStore tables = new JdbcDurableStore(outbox, CLUSTER, () -> transactionManager);
        PayloadCodec codec = new PlainPayloadCodec();
        DurableContext context = new DurableContext(
                self,
                codec,
                tables.store(),
                tables::findProblem,
                new Observers<>(List.of()),
                letter -> {},
                Workers.onDemand("listeners"),
                time,
                fastScheduler(),
                Duration.ofSeconds(30),
                Duration.ofDays(7),
                Duration.ofMinutes(15),
                new Messaging(WorkContext.NONE, false));
        DurableTopics topics = new DurableTopics(Set.of(TOPIC), outbox, context, null);
        KeptDeadLetters keptDeadLetters = new KeptDeadLetters(10);
        CrossInstanceSynchronizer messages = topics.around(
                new SynchronizerBuilder(self, codec)
                        .publishing(Map.of(TOPIC, Publishing.DURABLE), new SpringTransactions())
                        .outbox(topics.outbox(), locks)
                        .keepDeadLetters(keptDeadLetters)
                        .timeSource(time)
                        .scheduler(fastScheduler())
                        .build(),
                keptDeadLetters);
        Stream.of(subscribers).forEach(messages::subscribe);
        messages.start();
        instances.add(new Instance(messages, topics.listeners(), tables));
        return instances.get(instances.size() - 1);
    }

    /** Returns a scheduler that shortens the one- and two-second intervals between database polls. */
    private Scheduler fastScheduler() {
        return new Scheduler() {
            @Override
            public Scheduled at(long nanos, Runnable task) {
                long now = time.nanos();
                boolean isPoll = StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getMethodName().equals("heartbeat")));
                return systemScheduler.at(
                        isPoll ? Math.min(nanos, now + Duration.ofMillis(40).toNanos()) : nanos, task);
            }

            @Override
            public void close() {}
        };
    }

    static Subscriber<String> perInstanceSubscriber(String name, MessageHandler<String> handler) {
        return Subscriber.of(TOPIC, String.class, handler).withName(name);
    }

    /** Creates a subscriber whose message key is the text up to the first space. */
    static Subscriber<String> oncePerApplicationSubscriber(String name, MessageHandler<String> handler) {
        OncePerApplication<String> keyedHandler = new OncePerApplication<>() {
            @Override
            public String key(ReceivedMessage<String> message) {
                return message.payload().substring(0, message.payload().indexOf(' '));
            }

            @Override
            public void handle(ReceivedMessage<String> message) throws Exception {
                handler.handle(message);
            }
        };
        return perInstanceSubscriber(name, keyedHandler)
                .withOptions(OncePerApplication.DEFAULTS
                        .withAttempts(3)
                        .withBackoff(Duration.ofMillis(10), Duration.ofMillis(50)));
    }

    /** Publishes the orders in one transaction. */
    void publishOrders(Instance instance, List<String> orders) {
        new TransactionTemplate(transactionManager)
                .executeWithoutResult(
                        status -> orders.forEach(order -> instance.messages().publish(TOPIC, order)));
    }

    /** Creates orders that consist of a key and a number, such as "k1 7". */
    static List<String> orders(int count, int keys) {
        return IntStream.range(0, count)
                .mapToObj(number -> "k" + number % keys + " " + number)
                .toList();
    }

    void ship(String order) {
        jdbc.update("insert into logged_shipment values (?, ?)", application, order);
    }

    List<String> queryShipments() {
        return jdbc.queryForList("select name from logged_shipment where application = ?", String.class, application);
    }

    /** Waits until the tables contain no more messages, deliveries or keys for the topic. */
    void awaitEmptyTables() {
        DurableTables tables = JdbcTopicTables.onPool(table, CLUSTER, dataSource);
        String inCursorIds = " in (select id from " + tables.cursor + " where scope_id = '" + tables.scope + "')";
        Stream.of(
                        table.name() + " where application = '" + application + "'",
                        tables.log + " where topic_id" + inCursorIds,
                        tables.delivery + " where listener_id" + inCursorIds,
                        tables.key + " where listener_id" + inCursorIds)
                .forEach(tableAndCondition -> eventually(
                        () -> assertThat(jdbc.queryForObject("select count(*) from " + tableAndCondition, Long.class))
                                .as(tableAndCondition)
                                .isZero()));
    }

    static void eventually(ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(assertion);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close();
    }

    @Override
    public void close() {
        instances.forEach(Instance::close);
        locks.close();
        systemScheduler.close();
    }
}

package io.coordination.durable;

import static io.coordination.durable.SimulatedShop.TOPIC;
import static io.coordination.durable.SimulatedShop.orders;
import static io.coordination.durable.SimulatedShop.perInstanceSubscriber;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Publishing;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.causal.internal.Messaging;
import io.coordination.durable.SimulatedShop.Instance;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.runtime.Observers;
import io.coordination.test.VirtualTime;
import io.coordination.time.Scheduler;
import io.coordination.work.internal.WorkContext;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Runs instances of one application with the durable topic "sales" on one thread, in virtual time and without links.
 * The instances run the production code against {@link InMemoryTables}. The test class must register
 * {@link InlineWorkers}.
 */
final class SimulatedShop {

    static final String TOPIC = "sales";
    static final Duration INSTANCE_TIMEOUT = Duration.ofSeconds(30);
    static final Duration RETENTION = Duration.ofMinutes(5);
    static final Duration UNREADABLE_TIMEOUT = Duration.ofSeconds(90);

    /** The time between the dispatch of a listener call and its start. */
    private static final Duration CALL_DELAY = Duration.ofMillis(20);

    private static final PayloadCodec CODEC = new PayloadCodec() {
        @Override
        public byte[] write(Object value) {
            return ((String) value).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    };

    final VirtualTime time = new VirtualTime();
    final InMemoryTables tables = new InMemoryTables(time::micros);
    final List<DeadLetter> deadLetters = new ArrayList<>();

    /** The orders whose shipment has been committed. */
    final List<String> shipments = new ArrayList<>();

    /** The methods of the tables that the instances have called, and "thread" for each task of a listener. */
    final List<String> work = new ArrayList<>();

    /** Decides by the name of a method of the tables whether its call fails. */
    Predicate<String> isFailing = method -> false;

    /** Gets the name of a method of the tables after its call, before the instance sees the result. */
    Consumer<String> afterCall = _ -> {};

    private final LocalLeaseStore lockStore = new LocalLeaseStore(time);
    private long incarnation;

    Instance start(String node, Subscriber<?>... subscribers) {
        return start(node, CODEC, subscribers);
    }

    /** Starts another version of the application, which reads payloads in its own way. */
    Instance start(String node, PayloadCodec codec, Subscriber<?>... subscribers) {
        return new Instance(node, codec, true, subscribers);
    }

    /** Starts an instance that uses only the outbox, as an application with its own {@code Outbox} bean does. */
    Instance startWithoutLog(String node, Subscriber<?>... subscribers) {
        return new Instance(node, CODEC, false, subscribers);
    }

    /** Ships an order in the calling thread's transaction. */
    void ship(String order) {
        tables.transactions.write(() -> shipments.add(order));
    }

    /** Lets time pass. If a listener calls this method, its transaction stays open. */
    void advance(Duration duration) {
        tables.transactions.runOutside(() -> time.advance(duration));
    }

    /** Lets time pass until the condition holds. Fails after two virtual minutes. */
    void advanceUntil(BooleanSupplier condition) {
        long deadline = time.nanos() + Duration.ofMinutes(2).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(time.nanos()).as("the condition must hold in time").isLessThan(deadline);
            advance(Duration.ofMillis(10));
        }
    }

    /** Lets time pass until no messages, deliveries or keys remain. */
    void drain() {
        advanceUntil(tables::isEmpty);
    }

    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        advanceUntil(future::isDone);
        return future.join();
    }

    static Subscriber<String> perInstanceSubscriber(String name, MessageHandler<String> handler) {
        return Subscriber.of(TOPIC, String.class, handler).withName(name);
    }

    /** Creates a subscriber whose message key is the text up to the first space. */
    static Subscriber<String> oncePerApplicationSubscriber(String name, MessageHandler<String> handler) {
        OncePerApplication<String> keyedHandler = new OncePerApplication<>() {
            @Override
            public String key(ReceivedMessage<String> message) {
                return keyOf(message.payload());
            }

            @Override
            public void handle(ReceivedMessage<String> message) throws Exception {
                handler.handle(message);
            }
        };
        return perInstanceSubscriber(name, keyedHandler).withOptions(OncePerApplication.DEFAULTS);
    }

    static <T> Subscriber<T> withAttempts(int attempts, Subscriber<T> subscriber) {
        return subscriber.withOptions(subscriber.options().withAttempts(attempts));
    }

    /** Creates orders that consist of a key and a number, such as "k1 7". */
    static List<String> orders(int count, int keys) {
        return IntStream.range(0, count)
                .mapToObj(number -> "k" + number % keys + " " + number)
                .toList();
    }

    static Map<String, List<String>> groupByKey(List<String> orders) {
        return orders.stream().collect(Collectors.groupingBy(SimulatedShop::keyOf));
    }

    private static String keyOf(String order) {
        return order.substring(0, order.indexOf(' '));
    }

    /** One process of the application. */
    final class Instance {

        final CrossInstanceSynchronizer messages;
        final DurableTopics topics;
        final KeptDeadLetters keptDeadLetters = new KeptDeadLetters(10);

        private final List<Runnable> overdueTasks = new ArrayList<>();
        private boolean isPaused;
        private boolean isDead;

        private Instance(String node, PayloadCodec codec, boolean hasLog, Subscriber<?>... subscribers) {
            ProcessId self = new ProcessId(node, ++incarnation);
            Scheduler scheduler = pausableScheduler();
            Messaging messaging = new Messaging(WorkContext.NONE, false);
            DurableContext context = new DurableContext(
                    self,
                    codec,
                    new DurableStore(
                            untilDead(TopicLog.class, tables.store.log()),
                            untilDead(Cursors.class, tables.store.cursors()),
                            untilDead(Deliveries.class, tables.store.deliveries()),
                            untilDead(DeadLetterStore.class, tables.store.deadLetters()),
                            tables.store.types()),
                    Optional::empty,
                    new Observers<>(List.of()),
                    deadLetters::add,
                    call -> {
                        work.add("thread");
                        scheduler.at(time.nanos() + CALL_DELAY.toNanos(), call);
                    },
                    time,
                    scheduler,
                    INSTANCE_TIMEOUT,
                    RETENTION,
                    UNREADABLE_TIMEOUT,
                    messaging);
            DistributedLockManager locks = new LockManagerBuilder()
                    .nodeId(node)
                    .store(lockStore)
                    .timeSource(time)
                    .scheduler(scheduler)
                    .executor(Runnable::run)
                    .build();
            topics = new DurableTopics(Set.of(TOPIC), tables.outbox, context, null);
            CrossInstanceSynchronizer broadcast = new SynchronizerBuilder(self, codec)
                    .messaging(messaging)
                    .publishing(Map.of(TOPIC, Publishing.DURABLE), tables.transactions)
                    .outbox(hasLog ? topics.outbox() : tables.outbox, locks)
                    .keepDeadLetters(keptDeadLetters)
                    .workers(Runnable::run)
                    .timeSource(time)
                    .scheduler(scheduler)
                    // The wait at shutdown would block the only thread
                    .farewell(Duration.ZERO)
                    .build();
            messages = hasLog ? topics.around(broadcast, keptDeadLetters) : broadcast;
            Stream.of(subscribers).forEach(messages::subscribe);
            messages.start();
        }

        private <T> T untilDead(Class<T> port, T target) {
            return port.cast(Proxy.newProxyInstance(
                    port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> {
                        if (isDead) {
                            throw new IllegalStateException("The process has ended.");
                        }
                        work.add(method.getName());
                        if (isFailing.test(method.getName())) {
                            throw new IllegalStateException("The database is unavailable.");
                        }
                        try {
                            return method.invoke(target, arguments);
                        } catch (InvocationTargetException failure) {
                            throw failure.getCause();
                        } finally {
                            afterCall.accept(method.getName());
                        }
                    }));
        }

        /** Ends the process from within a listener. Its code unwinds, but no longer reaches the tables. */
        void crash() {
            isDead = true;
            pause();
            throw new OutOfMemoryError("simulated");
        }

        private Scheduler pausableScheduler() {
            return new Scheduler() {
                @Override
                public Scheduled at(long nanos, Runnable task) {
                    return time.at(nanos, () -> {
                        if (isPaused) {
                            overdueTasks.add(task);
                        } else {
                            task.run();
                        }
                    });
                }

                @Override
                public void close() {}
            };
        }

        /** Publishes the orders in one transaction. */
        void publish(List<String> orders) {
            tables.transactions.run(() -> orders.forEach(this::publish));
        }

        void publish(String order) {
            messages.publish(TOPIC, order);
        }

        /** Returns the backlog of each listener. */
        Map<String, Long> backlogs() {
            return topics.listeners().backlogs().stream()
                    .collect(Collectors.toMap(ListenerBacklog::listener, ListenerBacklog::messages));
        }

        /** Runs no more tasks. To the other instances, this is the same as a kill. */
        void pause() {
            isPaused = true;
        }

        void resume() {
            isPaused = false;
            overdueTasks.forEach(task -> time.at(time.nanos(), task));
            overdueTasks.clear();
        }

        /** Shuts down gracefully. */
        void stop() {
            await(messages.finish());
            messages.close();
        }
    }
}

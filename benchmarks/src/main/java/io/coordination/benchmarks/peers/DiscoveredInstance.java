package io.coordination.benchmarks.peers;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ProcessId;
import io.coordination.benchmarks.loopback.Redis;
import io.coordination.benchmarks.report.Latencies;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.discovery.Discovery;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.Registry;
import io.coordination.discovery.Registry.Entry;
import io.coordination.jdbc.JdbcRegistry;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.redis.RedisMailbox;
import io.coordination.redis.RedisRegistry;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.spring.message.PlainPayloadCodec;
import io.coordination.stomp.DirectLinks;
import io.coordination.stomp.StompTransport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** An application instance without Spring: discovery, links and messages, using its own connections. */
final class DiscoveredInstance implements AutoCloseable {
    private static final String CLUSTER = "bench";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** One instance's access to a store. */
    record StoreAccess(Registry registry, Mailbox mailbox, Runnable cleanup) {
        static StoreAccess of(Database postgres, ProcessId self) {
            HikariDataSource pool = postgres.createPool();
            pool.setMaximumPoolSize(3);
            pool.setMinimumIdle(1);
            PostgresWakeUps wakeUps = new PostgresWakeUps(pool, self, TIMEOUT);
            return new StoreAccess(
                    new JdbcRegistry(pool, new LockTable(LockTable.DEFAULT_NAME), CLUSTER, TIMEOUT),
                    wakeUps.mailbox(),
                    () -> {
                        wakeUps.close();
                        pool.close();
                    });
        }

        static StoreAccess of(Redis redis) {
            LettuceConnectionFactory connections = redis.createConnectionFactory();
            RedisMailbox mailbox = new RedisMailbox(connections, CLUSTER);
            mailbox.start();
            return new StoreAccess(new RedisRegistry(connections, CLUSTER, CLUSTER), mailbox, () -> {
                mailbox.stop();
                connections.destroy();
            });
        }
    }

    final ProcessId self;

    /** The node id of each suspicion. */
    final Queue<String> suspected = new ConcurrentLinkedQueue<>();

    final LongAdder statementCount = new LongAdder();
    final LongAdder receivedCount = new LongAdder();
    volatile Latencies latencies = new Latencies();
    private final SystemTimeSource time = new SystemTimeSource();
    private final SystemScheduler scheduler = new SystemScheduler(time);
    private final StoreAccess access;
    private final Discovery discovery;
    private final CrossInstanceSynchronizer synchronizer;

    DiscoveredInstance(ProcessId self, StoreAccess access, @Nullable StompTransport directTransport) {
        this.self = self;
        this.access = access;
        // A real application has already connected by the time its links start
        Object unused = access.registry.list();
        discovery = new Discovery(
                self,
                CLUSTER,
                new CountingRegistry(),
                access.mailbox,
                new DirectLinks(directTransport, null),
                time,
                scheduler,
                Workers.onDemand("discovery"));
        Object unusedSubscription = discovery.channel().watch(change -> {
            if (change.before().state() == MemberState.UP && change.now().state() != MemberState.UP) {
                suspected.add(change.now().node());
            }
        });
        synchronizer = new SynchronizerBuilder(self, new PlainPayloadCodec())
                .channel(discovery.channel())
                .timeSource(time)
                .scheduler(scheduler)
                .build();
        synchronizer.subscribe(Subscriber.of("load", byte[].class, message -> {
            if (!message.id().sender().equals(self)) {
                latencies.add(
                        System.nanoTime() - ByteBuffer.wrap(message.payload()).getLong());
            }
            receivedCount.increment();
        }));
    }

    void start() {
        discovery.channel().start();
        var unused = discovery.register().thenRun(synchronizer::start);
    }

    void publish() {
        var unused = synchronizer.publish(
                "load", ByteBuffer.allocate(100).putLong(System.nanoTime()).array());
    }

    long countMembers(Predicate<Member> filter) {
        return discovery.channel().members().stream().filter(filter).count();
    }

    void leave() {
        synchronizer.close();
        discovery.unregister().join();
        discovery.leave().join();
    }

    @Override
    public void close() {
        leave();
        scheduler.close();
        access.cleanup.run();
    }

    private final class CountingRegistry implements Registry {
        @Override
        public void put(String id, ProcessId process, String details, Duration lifetime) {
            statementCount.increment();
            access.registry.put(id, process, details, lifetime);
        }

        @Override
        public void remove(String id) {
            access.registry.remove(id);
        }

        @Override
        public List<Entry> list() {
            statementCount.increment();
            return access.registry.list();
        }
    }
}

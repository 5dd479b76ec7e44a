package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRelease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.Ticket;
import io.coordination.redis.DedicatedRedisConnections;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.support.server.RealRedis;
import io.coordination.time.Moment;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.context.SmartLifecycle;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;

/** A lease store on a real server with its own table or prefix. It also records the wake-ups that the store sends. */
public final class LeaseStoreFixture {

    public enum Kind {
        H2,
        POSTGRESQL,
        MARIADB,
        MYSQL,
        REDIS,
        JEDIS,
        REDIS_CLUSTER,
        JEDIS_CLUSTER
    }

    private static final AtomicLong TICKETS = new AtomicLong(1_700_000_000_000_000L);
    private static final Map<Kind, RedisConnectionFactory> CLIENTS = new EnumMap<>(Kind.class);
    private static final String END_MARKER = "end";

    public final BlockingLeaseStore store;
    final LeaseBatches batches;

    private final BlockingQueue<String> wakeUps = new LinkedBlockingQueue<>();
    private final Runnable sendEndMarker;
    private final Consumer<Resource> corruptLock;
    private final Runnable markLegacyWaiter;
    private final AutoCloseable connections;

    public LeaseStoreFixture(Kind kind) {
        if (kind.compareTo(Kind.REDIS) < 0) {
            DataSource pool = RealDatabase.valueOf(kind.name()).dataSource();
            LockTable table = StoppedClock.newTable(pool);
            DedicatedConnections dedicated = new DedicatedConnections(pool, table);
            store = new JdbcLeaseStore(
                    dedicated,
                    table,
                    Duration.ofSeconds(30),
                    new SharedWakeUps(new ProcessId("test", 1), wakeUps::add));
            sendEndMarker = () -> wakeUps.add(END_MARKER);
            corruptLock = resource -> new JdbcTemplate(pool)
                    .execute("alter table " + table.name() + " add check (lock_key <> '" + resource.key() + "')");
            markLegacyWaiter = () -> new JdbcTemplate(pool)
                    .update("update " + table.name() + " set others_wait = 1 where others_wait <> 0");
            connections = dedicated;
        } else {
            String prefix = "bätch:" + UUID.randomUUID();
            DedicatedRedisConnections dedicated = new DedicatedRedisConnections(client(kind));
            store = new RedisLeaseStore(dedicated, prefix, 0);
            RedisConnectionFactory lettuce = client(kind.name().endsWith("CLUSTER") ? Kind.REDIS_CLUSTER : Kind.REDIS);
            RedisConnection subscriber = lettuce.getConnection();
            subscriber.subscribe(
                    (message, pattern) -> wakeUps.add(new String(message.getBody(), StandardCharsets.UTF_8)),
                    (prefix + ":wake-ups").getBytes(StandardCharsets.UTF_8));
            StringRedisTemplate redis = new StringRedisTemplate(lettuce);
            sendEndMarker = () -> redis.convertAndSend(prefix + ":wake-ups", END_MARKER);
            corruptLock = resource -> redis.opsForValue().set(prefix + ":lock:4:seat:" + resource.key(), "not a hash");
            markLegacyWaiter = () -> redis.keys(prefix + ":lock:[0-9]*")
                    .forEach(lock -> redis.opsForHash().put(lock, "others", "1"));
            connections = () -> {
                subscriber.close();
                dedicated.close();
            };
        }
        batches = store.batches();
    }

    private static RedisConnectionFactory client(Kind kind) {
        if (!CLIENTS.containsKey(kind)) {
            // The default Jedis timeout is only two seconds
            JedisClientConfiguration longTimeouts = JedisClientConfiguration.builder()
                    .connectTimeout(Duration.ofMinutes(1))
                    .readTimeout(Duration.ofMinutes(1))
                    .usePooling()
                    .build();
            RedisConnectionFactory client = switch (kind) {
                case JEDIS ->
                    new JedisConnectionFactory(RealRedis.connections().getStandaloneConfiguration(), longTimeouts);
                case REDIS_CLUSTER -> RealRedis.cluster().connections();
                case JEDIS_CLUSTER ->
                    new JedisConnectionFactory(
                            RealRedis.cluster().connections().getClusterConfiguration(), longTimeouts);
                default -> RealRedis.connections();
            };
            ((SmartLifecycle) client).start();
            CLIENTS.put(kind, client);
        }
        return CLIENTS.get(kind);
    }

    /**
     * Creates a request whose ticket (its position in the lock's queue) is later than those of all earlier requests.
     */
    public static LeaseRequest request(Resource resource, String node) {
        ProcessId process = new ProcessId(node, 1);
        return new LeaseRequest(
                resource,
                new Ticket(TICKETS.incrementAndGet(), process),
                Duration.ofHours(1),
                new Holder(process, "main"),
                new Moment(0, 0));
    }

    static LeaseRelease releaseOf(LeaseRequest request) {
        return new LeaseRelease(request.resource(), request.ticket());
    }

    /** Makes the server reject every acquisition of the given lock, whose name must be "seat". */
    void corruptLock(Resource resource) {
        corruptLock.accept(resource);
    }

    /**
     * Writes the marker that releases 0.1 and 0.2 have left if they waited for a lock that was already reserved for
     * another ticket.
     */
    public void simulateLegacyWaiter() {
        markLegacyWaiter.run();
    }

    /** Returns the wake-ups since the last call. */
    public List<String> wakeUps() throws InterruptedException {
        sendEndMarker.run();
        List<String> payloads = new ArrayList<>();
        for (String payload = wakeUps.take(); !payload.equals(END_MARKER); payload = wakeUps.take()) {
            payloads.add(payload);
        }
        return payloads;
    }

    public void close() throws Exception {
        connections.close();
    }
}

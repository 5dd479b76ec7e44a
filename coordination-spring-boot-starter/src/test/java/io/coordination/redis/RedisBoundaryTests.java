package io.coordination.redis;

import static io.coordination.jdbc.LeaseStoreFixture.request;
import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.support.server.RealRedis;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Tests what locks do to a Redis that is sharded, small, or shared with the application. */
@Tag("servers")
@Tag("integration")
class RedisBoundaryTests {

    private final String prefix = "boundary:" + UUID.randomUUID();

    private static List<LeaseRequest> requests(String node) {
        return IntStream.range(0, 30)
                .mapToObj(i -> request(Resource.of("seat", "" + i), node))
                .toList();
    }

    private static List<AcquireAnswer> acquire(RedisLeaseStore store, List<LeaseRequest> requests) throws Exception {
        return store.batches().acquire(requests).stream()
                .map(CompletableFuture::join)
                .toList();
    }

    private void assertBatchesAndSingleCallsAgree(RedisConnectionFactory factory) throws Exception {
        try (DedicatedRedisConnections connections = new DedicatedRedisConnections(factory)) {
            RedisLeaseStore store = new RedisLeaseStore(connections, prefix, 0);
            List<LeaseRequest> held = requests("a");

            assertThat(acquire(store, held)).hasOnlyElementsOfType(AcquireAnswer.Granted.class);
            assertThat(store.batches().renew(held))
                    .extracting(CompletableFuture::join)
                    .hasOnlyElementsOfType(RenewAnswer.Renewed.class);
            assertThat(requests("b")).extracting(store::acquire).hasOnlyElementsOfType(AcquireAnswer.Busy.class);
        }
    }

    @Test
    void clusterBehindOneAddressNeedsNoSetting() throws Exception {
        LettuceConnectionFactory factory = RealRedis.cluster().behindOneAddress();
        try {
            assertBatchesAndSingleCallsAgree(factory);
        } finally {
            factory.destroy();
        }
    }

    @Test
    void proxyThatRoutesByTheFirstKeyGrantsNoLockTwice() throws Exception {
        var address = new RedisStandaloneConfiguration(
                "localhost", RealRedis.connections().getPort());
        address.setDatabase(1);
        LettuceConnectionFactory otherShard = new LettuceConnectionFactory(address);
        otherShard.start();
        try {
            assertBatchesAndSingleCallsAgree(routingByFirstKey(List.of(RealRedis.connections(), otherShard)));
        } finally {
            otherShard.destroy();
        }
    }

    private static RedisConnectionFactory routingByFirstKey(List<RedisConnectionFactory> shards) {
        ClassLoader loader = RedisConnection.class.getClassLoader();
        Object connection =
                Proxy.newProxyInstance(loader, new Class<?>[] {RedisConnection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("evalSha")) {
                        throw new InvalidDataAccessApiUsageException("NOSCRIPT: send the text");
                    }
                    int shard = method.getName().equals("eval") ? Arrays.hashCode(((byte[][]) arguments[3])[0]) & 1 : 0;
                    try (RedisConnection target = shards.get(shard).getConnection()) {
                        return method.invoke(target, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
        return (RedisConnectionFactory) Proxy.newProxyInstance(
                loader,
                new Class<?>[] {RedisConnectionFactory.class},
                (proxy, method, arguments) -> method.getName().equals("getConnection")
                        ? connection
                        : method.invoke(shards.get(0), arguments));
    }

    @Test
    void releasedLocksLeaveOneKeyAndAbandonedOnesExpireSoon() throws Exception {
        StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());
        try (RedisLeaseStore store = new RedisLeaseStore(RealRedis.connections(), prefix, 0)) {
            List<LeaseRequest> held = requests("a");
            acquire(store, held);
            assertThat(redis.getExpire(prefix + ":lock:4:seat:0"))
                    .isBetween(1L, held.get(0).lease().toSeconds() + 10);

            held.forEach(request -> store.release(request.resource(), request.ticket()));

            assertThat(redis.keys(prefix + ":*")).containsExactly(prefix + ":lock:highest");
        }
    }

    @Test
    void tokensOfAReleasedLockRiseAlthoughTheClockIsSetBack() {
        LeaseStore store = ManualClockRedis.newStore(prefix).store();
        long previous = 0;
        for (long clock : List.of(9_000_000L, 5_000_000L, 1_000_000L)) {
            new StringRedisTemplate(RealRedis.connections()).opsForValue().set(prefix + ":clock", Long.toString(clock));
            LeaseRequest request = request(Resource.of("seat", "12"), "a");
            CompletableFuture<AcquireAnswer> answer = new CompletableFuture<>();
            store.acquire(request, answer::complete);
            long tokenBase = ((AcquireAnswer.Granted) answer.join()).tokenBase();
            CompletableFuture<ReleaseAnswer> released = new CompletableFuture<>();
            store.release(request.resource(), request.ticket(), released::complete);
            released.join();

            assertThat(tokenBase).isGreaterThan(previous);
            previous = tokenBase;
        }
    }

    @Test
    void repliesAndWakeUpsAreNotHandledOnTheEventLoop() throws Exception {
        Set<String> threads = ConcurrentHashMap.newKeySet();
        try (DedicatedRedisConnections connections = new DedicatedRedisConnections(RealRedis.connections());
                RedisWakeUps wakeUps = new RedisWakeUps(connections, prefix, new ProcessId("a", 1))) {
            RedisLeaseStore store = new RedisLeaseStore(connections, prefix, 0);
            for (LeaseRequest request : requests("a")) {
                store.batches()
                        .acquire(List.of(request))
                        .get(0)
                        .thenRun(() -> threads.add(Thread.currentThread().getName()))
                        .join();
            }
            CompletableFuture<String> woken = new CompletableFuture<>();
            wakeUps.subscribe(resource -> woken.complete(Thread.currentThread().getName()));
            eventually(() -> {
                new StringRedisTemplate(RealRedis.connections()).convertAndSend(prefix + ":wake-ups", "\nseat\n12");
                assertThat(woken).isDone();
            });
            threads.add(woken.join());
        }

        assertThat(threads).noneMatch(name -> name.startsWith("lettuce"));
    }
}

package io.coordination.spring.internal.cache;

import static io.coordination.spring.internal.cache.CachingInstance.eventually;
import static io.coordination.spring.internal.cache.CachingInstance.onOtherThread;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.cache.internal.CacheCounts;
import io.coordination.cache.internal.ClearReason;
import io.coordination.channel.Channel;
import io.coordination.channel.PeerChannel;
import io.coordination.spring.internal.cache.CachingInstance.CacheAdviceOutside;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.support.server.FreePort;
import io.coordination.support.server.RealRedis;
import io.coordination.support.server.RedisCluster;
import io.coordination.test.network.Wire;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Other stores, and faults that take seconds to be noticed. */
@Tag("system")
@Timeout(180)
class CacheFailureTests {

    @RegisterExtension
    final Applications applications = new Applications();

    @Configuration(proxyBeanMethods = false)
    @Import(CacheAdviceOutside.class)
    static class RedisBehindProxy {
        @Bean
        Wire wire() {
            return new Wire(0, RealRedis.connections().getPort());
        }

        @Bean
        LettuceConnectionFactory connections(Wire wire) {
            return new LettuceConnectionFactory(
                    new RedisStandaloneConfiguration("localhost", wire.port()),
                    LettuceClientConfiguration.builder()
                            .commandTimeout(Duration.ofSeconds(3))
                            .build());
        }
    }

    private CachingInstance start(String store, String... properties) {
        return CachingInstance.start(applications, store, CacheAdviceOutside.class, properties);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MARIADB", "MYSQL"})
    void olderSnapshotIsNotCachedWithLinksThroughTheStore(String store) {
        CachingInstance reader = start(store, "coordination.peers.direct=false");
        CachingInstance writer = start(store, "coordination.peers.direct=false");
        writer.jdbc().batchUpdate("create table price (cents int primary key)", "insert into price values (1)");
        Supplier<Integer> price = () -> reader.jdbc().queryForObject("select cents from price", Integer.class);
        awaitLinks(reader, writer);

        reader.transaction().executeWithoutResult(status -> {
            assertThat(price.get()).isOne();
            onOtherThread(
                    () -> writer.catalog().put("map", 7, () -> writer.jdbc().update("update price set cents = 2")));
            writer.flushTo(reader);
            assertThat(reader.catalog().get("map", 7, price)).isEqualTo(1);
        });
        reader.transaction().executeWithoutResult(status -> reader.catalog().get("map", 7, price));

        assertThat(reader.cached("map", 7)).isEqualTo(2);
    }

    private static void awaitLinks(CachingInstance... instances) {
        eventually(() -> Stream.of(instances)
                .allMatch(instance -> instance.context().getBean(Channel.class).members().stream()
                        .anyMatch(member -> member.linked() != null)));
    }

    @Test
    void voterForwardsEvictionsBetweenWorkers() {
        String member = "coordination.peers.members.voter=ws://127.0.0.1:" + FreePort.find();
        List<CachingInstance> all = Stream.of("voter", "worker-1", "worker-2")
                .map(node -> start(
                        "NONE",
                        member,
                        "coordination.node-id=" + node,
                        "coordination.peers.role=" + node.split("-")[0],
                        "coordination.peers.secret=a secret for tests only"))
                .toList();
        awaitLinks(all.get(1), all.get(2));
        all.get(2).fill("map", 7);
        all.get(2).fill("map", 8);

        all.get(1).cache("map").evict(7);
        all.get(1).flushTo(all.get(2));

        assertThat(all.get(2).cached("map", 7)).isNull();
        assertThat(all.get(2).cached("map", 8)).isEqualTo("old");
    }

    @Test
    void silentInstanceClearsLocalAndSharedCaches() {
        CachingInstance survivor = start("REDIS");
        CachingInstance silent = start("REDIS");
        survivor.fill("map", 7);
        survivor.fill("redis", 7);
        silent.fill("map", 7);

        silent.context().getBean(PeerChannel.class).suspend();

        eventually(
                () -> survivor.counts("redis").clears(ClearReason.INSTANCE_LOST).sum() > 0);
        assertThat(survivor.cached("map", 7)).isNull();
        eventually(() -> survivor.cached("redis", 7) == null);
        eventually(() -> silent.cached("map", 7) == null);
    }

    @Test
    void clearAfterACrashUsesNoKeysCommandAndSparesAnAmbiguousPrefix() {
        List<CachingInstance> both = Stream.generate(() -> new CachingInstance(applications.start(
                        "REDIS", List.of(PlainCacheComparisonTests.Application.class), "coordination.caches.names=*")))
                .limit(2)
                .toList();
        StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());
        Supplier<String> keysCommands = () -> redis.execute(
                connection -> connection.serverCommands().info("commandstats").getProperty("cmdstat_keys"), true);
        String before = keysCommands.get();
        String name = applications.name;
        Stream.of("colon-", "redis-", "redisson-")
                .forEach(provider -> both.get(0).fill(provider + name, 7));
        redis.opsForValue().set("colon-" + name + ":7:cart", "two books");

        both.get(1).context().getBean(PeerChannel.class).suspend();

        eventually(() -> Stream.of("redis-", "redisson-")
                .allMatch(provider -> both.get(0).cached(provider + name, 7) == null));
        assertThat(both.get(0)
                        .counts("colon-" + name)
                        .clears(ClearReason.INSTANCE_LOST)
                        .sum())
                .isZero();
        assertThat(redis.opsForValue().get("colon-" + name + ":7:cart")).isEqualTo("two books");
        assertThat(keysCommands.get()).isEqualTo(before);
    }

    @Test
    void ownClearScansARedisCluster(@TempDir Path folder) throws IOException {
        try (RedisCluster cluster = new RedisCluster(folder)) {
            LettuceConnectionFactory connections = cluster.connections();
            connections.start();
            try {
                StringRedisTemplate redis = new StringRedisTemplate(connections);
                Stream.of("user::7", "user::8", "user:7:cart")
                        .forEach(key -> redis.opsForValue().set(key, "old"));
                Cache cache = RedisCacheManager.create(connections).getCache("user");

                new RedisStorage(cache, Customization.NONE, new CacheCounts(), region -> {})
                        .region()
                        .clear(ClearReason.INSTANCE_LOST);

                assertThat(redis.keys("*")).containsExactly("user:7:cart");
            } finally {
                connections.destroy();
            }
        }
    }

    @Test
    void unconfirmedEvictionReturnsAndIsRepeated() {
        CachingInstance writer = start("REDIS");
        CachingInstance slow = start("REDIS");
        awaitLinks(writer, slow);
        CompletableFuture<Boolean> isStoring = new CompletableFuture<>();
        CompletableFuture<Boolean> mayStore = new CompletableFuture<>();
        CompletableFuture<?> load = CachingInstance.startThread(
                () -> slow.catalog().get("redis", 7, () -> new SlowValue(isStoring, mayStore)));
        isStoring.join();

        writer.cache("redis").evict(7);
        mayStore.complete(true);
        load.join();

        eventually(() -> writer.counts("redis").sent.sum() > 1);
        assertThat(writer.cached("redis", 7)).isNull();
    }

    /** Holds up its write to Redis, and so the confirmation of its eviction. */
    private record SlowValue(CompletableFuture<Boolean> isStoring, CompletableFuture<Boolean> mayStore)
            implements Serializable {

        private Object writeReplace() {
            isStoring.complete(true);
            mayStore.join();
            return "old";
        }
    }

    @Test
    void restartedContextKeepsNoEntryAndClearsNoOther() {
        CachingInstance running = start("H2");
        CachingInstance stopped = start("H2");
        running.fill("map", 8);
        stopped.fill("map", 7);

        stopped.context().stop();
        assertThat(stopped.catalog().get("map", 7, () -> "while stopped")).isEqualTo("while stopped");
        stopped.context().start();
        awaitLinks(running, stopped);
        stopped.flushTo(running);

        stopped.fill("map", 7);
        assertThat(running.counts("map").clears(ClearReason.MISSED_EVICTIONS).sum())
                .isZero();
    }

    @Test
    void loadRunsWithoutLockWhileTheStoreIsSilent() {
        String url = applications.url("POSTGRESQL");
        int port = URI.create(url.substring("jdbc:".length())).getPort();
        try (Wire wire = new Wire(0, port)) {
            CachingInstance instance =
                    start("POSTGRESQL", "spring.datasource.url=" + url.replace(":" + port, ":" + wire.port()));
            wire.silence(true, true);

            assertThat(instance.catalog().getOnce("redis", 7, () -> "loaded")).isEqualTo("loaded");

            assertThat(instance.counts("redis").unlockedLoads.sum()).isOne();
            wire.heal();
            applications.close();
        }
    }

    @Test
    void evictionIsRepeatedWhenRedisReturns() {
        CachingInstance instance = CachingInstance.start(applications, "H2", RedisBehindProxy.class);
        Wire wire = instance.context().getBean(Wire.class);
        StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());
        instance.fill("redis", 7);

        instance.catalog().evict("redis", 7, wire::cut);
        assertThat(redis.hasKey(applications.name + "-redis::7")).isTrue();
        wire.heal();

        eventually(() -> !redis.hasKey(applications.name + "-redis::7"));
    }
}

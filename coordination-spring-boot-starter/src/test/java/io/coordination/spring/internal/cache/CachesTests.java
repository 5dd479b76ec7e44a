package io.coordination.spring.internal.cache;

import static io.coordination.spring.internal.cache.CachingInstance.eventually;
import static io.coordination.spring.internal.cache.CachingInstance.onOtherThread;
import static io.coordination.spring.internal.cache.CachingInstance.startThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.TransactionAbortedException;
import io.coordination.cache.internal.ClearReason;
import io.coordination.channel.Channel;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.support.server.RealRedis;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Two instances on PostgreSQL. The cache advice of the first runs outside its transactions, and that of the second inside. */
@Timeout(120)
@Tag("integration")
class CachesTests {

    private static final List<String> CACHES = List.of("map", "caffeine", "jcache", "ehcache", "aware", "redis");
    private static final Applications applications = new Applications();
    private static CachingInstance first;
    private static CachingInstance second;

    private final String key = UUID.randomUUID().toString();

    enum Read {
        PLAIN,
        SYNC,
        GET_AND_PUT,
        FUTURE,
        SYNC_FUTURE,
        MONO,
        SYNC_MONO,
        FLUX;

        Object call(CachingInstance instance, String cache, Object key, Supplier<?> load) {
            Catalog catalog = instance.catalog();
            Mono<?> mono = Mono.fromFuture(() -> startThread(load));
            return switch (this) {
                case PLAIN -> catalog.get(cache, key, load);
                case SYNC -> catalog.getOnce(cache, key, load);
                case GET_AND_PUT ->
                    Objects.requireNonNullElseGet(instance.cache(cache).get(key, Object.class), () -> {
                        Object value = load.get();
                        instance.cache(cache).put(key, value);
                        return value;
                    });
                case FUTURE -> catalog.getFuture(cache, key, mono::toFuture).join();
                case SYNC_FUTURE ->
                    catalog.getFutureOnce(cache, key, mono::toFuture).join();
                case MONO -> catalog.getMono(cache, key, mono).block();
                case SYNC_MONO -> catalog.getMonoOnce(cache, key, mono).block();
                case FLUX -> catalog.getFlux(cache, key, mono).blockLast();
            };
        }
    }

    @BeforeAll
    static void start() {
        first = CachingInstance.start(applications, "POSTGRESQL", CachingInstance.CacheAdviceOutside.class);
        second = CachingInstance.start(applications, "POSTGRESQL", CachingInstance.CacheAdviceInside.class);
        Stream.of(first, second).forEach(instance -> instance.ignorePauses(() -> 0));
        first.jdbc().execute("create table price (id int primary key, cents int)");
        first.jdbc().execute("insert into price select generate_series(0, 4), 0");
        eventually(() -> Stream.of(first, second)
                .allMatch(instance -> instance.context().getBean(Channel.class).members().stream()
                        .anyMatch(member -> member.linked() != null && member.detour() == null)));
    }

    @AfterAll
    static void stop() {
        applications.close();
    }

    /** Spring has no asynchronous access to JCache. */
    static Stream<Arguments> reads() {
        return CACHES.stream()
                .flatMap(cache -> Stream.of(Read.values())
                        .filter(read ->
                                !List.of("jcache", "ehcache").contains(cache) || read.compareTo(Read.FUTURE) < 0)
                        .map(read -> Arguments.of(cache, read)));
    }

    static Stream<Arguments> writers() {
        return CACHES.stream()
                .flatMap(cache -> Stream.of(Arguments.of(cache, first, second), Arguments.of(cache, second, first)));
    }

    private Object evictOnSecond(String cache) {
        return onOtherThread(() -> {
            second.catalog().evict(cache, key, () -> {});
            second.flushTo(first);
            return "old";
        });
    }

    @ParameterizedTest
    @MethodSource("reads")
    void loadThatOverlapsAnEvictionIsNotCached(String cache, Read read) {
        long discarded = first.counts(cache).discardedLoads.sum();
        long sent = first.counts(cache).sent.sum();

        assertThat(read.call(first, cache, key, () -> evictOnSecond(cache))).isEqualTo("old");

        assertThat(read.call(first, cache, key, () -> "new")).isEqualTo("new");
        assertThat(read.call(first, cache, key, () -> "loaded again")).isEqualTo("new");
        assertThat(first.counts(cache).discardedLoads.sum() - discarded).isOne();
        assertThat(first.counts(cache).sent.sum() - sent).isEqualTo(read == Read.GET_AND_PUT ? 2 : 0);
    }

    @ParameterizedTest
    @MethodSource("reads")
    void loadIsCachedOnlyWithItsTransaction(String cache, Read read) {
        first.transaction().executeWithoutResult(status -> {
            read.call(first, cache, key, () -> "uncommitted");
            assertThat(read.call(first, cache, key, () -> "loaded again")).isEqualTo("uncommitted");
            assertThat(first.cached(cache, key)).isNull();
            status.setRollbackOnly();
        });
        first.transaction().executeWithoutResult(status -> read.call(first, cache, key, () -> "committed"));

        assertThat(read.call(first, cache, key, () -> "loaded again")).isEqualTo("committed");
    }

    @ParameterizedTest
    @MethodSource("reads")
    void transactionSeesItsOwnEviction(String cache, Read read) {
        read.call(first, cache, key, () -> "old");

        first.transaction().executeWithoutResult(status -> {
            first.catalog().evict(cache, key, () -> {});
            assertThat(read.call(first, cache, key, () -> "new")).isEqualTo("new");
        });
    }

    @ParameterizedTest
    @MethodSource("reads")
    void failedLoadReachesItsCallerAndBlocksNoOther(String cache, Read read) {
        assertThatThrownBy(() -> read.call(first, cache, key, () -> {
                    throw new ArithmeticException("no price");
                }))
                .hasMessageContaining("no price");

        assertThat(read.call(second, cache, key, () -> "new")).isEqualTo("new");
        assertThat(read.call(first, cache, key, () -> "new")).isEqualTo("new");
    }

    @ParameterizedTest
    @MethodSource("writers")
    void changesArriveAfterTheCommit(String cache, CachingInstance writer, CachingInstance reader) {
        Stream.of("evicted", "put", "kept").forEach(name -> reader.fill(cache, key + name));

        writer.transaction().executeWithoutResult(status -> {
            writer.catalog().evict(cache, key + "evicted", () -> {});
            writer.catalog().put(cache, key + "put", () -> "new");
            writer.flushTo(reader);
            assertThat(reader.cached(cache, key + "evicted")).isEqualTo("old");
            assertThat(writer.cached(cache, key + "put")).isNotEqualTo("new");
        });
        writer.flushTo(reader);

        assertThat(reader.cached(cache, key + "evicted")).isNull();
        assertThat(writer.cached(cache, key + "put")).isEqualTo("new");
        assertThat(reader.cached(cache, key + "put")).isEqualTo(cache.equals("redis") ? "new" : null);
        assertThat(reader.cached(cache, key + "kept")).isEqualTo("old");

        writer.catalog().clear(cache);
        writer.flushTo(reader);
        assertThat(reader.cached(cache, key + "kept")).isNull();
    }

    @ParameterizedTest
    @MethodSource("writers")
    void rollbackEvictsNothingElsewhere(String cache, CachingInstance writer, CachingInstance reader) {
        reader.fill(cache, key);

        writer.transaction().executeWithoutResult(status -> {
            writer.catalog().clear(cache);
            writer.catalog().put(cache, key, () -> "uncommitted");
            status.setRollbackOnly();
        });
        writer.flushTo(reader);

        assertThat(reader.cached(cache, key)).isEqualTo("old");
        assertThat(writer.cached(cache, key)).isNotEqualTo("uncommitted");
    }

    @ParameterizedTest
    @MethodSource("writers")
    void rollbackWithoutExceptionLeavesNoValue(String cache, CachingInstance writer, CachingInstance reader) {
        writer.catalog().put(cache, key, () -> {
            TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            return "uncommitted";
        });
        assertThat(writer.cached(cache, key)).isNull();

        assertThatExceptionOfType(TransactionAbortedException.class)
                .isThrownBy(() -> writer.catalog()
                        .put(
                                cache,
                                key,
                                () -> catchThrowable(() -> writer.jdbc().execute("select 1 / 0"))
                                        .toString()));
        assertThat(writer.cached(cache, key)).isNull();

        TransactionTemplate savepoint = writer.transaction();
        savepoint.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        writer.transaction()
                .executeWithoutResult(outer -> savepoint.executeWithoutResult(inner -> {
                    writer.catalog().put(cache, key, () -> "uncommitted");
                    inner.setRollbackOnly();
                }));
        assertThat(writer.cached(cache, key)).isNull();
    }

    @ParameterizedTest
    @MethodSource("writers")
    void innerCommitEvictsDespiteOuterRollback(String cache, CachingInstance writer, CachingInstance reader) {
        reader.fill(cache, key);

        writer.transaction().executeWithoutResult(status -> {
            writer.catalog().evictInNewTransaction(cache, key);
            status.setRollbackOnly();
        });
        writer.flushTo(reader);

        assertThat(reader.cached(cache, key)).isNull();
    }

    @ParameterizedTest
    @MethodSource("writers")
    void earlyEvictionIsRepeatedAfterTheCommit(String cache, CachingInstance writer, CachingInstance reader) {
        writer.catalog().evictFirst(cache, key, () -> {
            writer.flushTo(reader);
            onOtherThread(() -> reader.catalog().get(cache, key, () -> "old"));
            writer.catalog().get(cache, key, () -> "old");
        });
        writer.flushTo(reader);

        assertThat(reader.cached(cache, key)).isNull();
        assertThat(writer.cached(cache, key)).isNull();
    }

    @Test
    void exceptionBeforeTheFutureExistsKeepsItsType() {
        assertThatThrownBy(() -> first.catalog()
                        .getFutureOnce("caffeine", key, () -> {
                            throw new ArithmeticException();
                        })
                        .join())
                .hasCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    void expressionsAndOptionalWorkAsInSpring() {
        Iterator<String> oneKeyForEachCall = Collections.nCopies(3, key).iterator();
        Supplier<String> keys = oneKeyForEachCall::next;

        assertThat(first.catalog().find("map", keys, true, "volatile")).contains("volatile");
        assertThat(first.catalog().find("map", keys, true, null)).isEmpty();
        assertThat(first.catalog().find("map", keys, true, "new")).isEmpty();
        assertThat(first.catalog().find("map", keys, false, "new")).contains("new");
    }

    @Test
    void commitWithUnknownOutcomeEvicts() {
        first.jdbc().execute("""
                create table fatal (id int);
                create function die() returns trigger as 'begin perform pg_terminate_backend(pg_backend_pid()); perform pg_sleep(60); end' language plpgsql;
                create constraint trigger die after insert on fatal initially deferred for each row execute function die()""");

        Map.of(first, second, second, first).forEach((writer, reader) -> {
            reader.fill("map", key);

            assertThatThrownBy(() -> writer.catalog()
                            .put("map", key, () -> writer.jdbc().update("insert into fatal values (1)")))
                    .isInstanceOf(RuntimeException.class);
            writer.flushTo(reader);

            assertThat(reader.cached("map", key)).isNull();
            assertThat(writer.cached("map", key)).isNull();
        });
    }

    @ParameterizedTest
    @CsvSource({"map, true", "map, false", "redis, true", "redis, false"})
    void loadFromOlderSnapshotIsNotCached(String cache, boolean isReadOnly) {
        TransactionTemplate transaction = first.transaction();
        transaction.setReadOnly(isReadOnly);

        transaction.executeWithoutResult(status -> {
            evictOnSecond(cache);
            first.catalog().get(cache, key, () -> "old");
            first.catalog().getOnce(cache, key, () -> "old");
        });

        assertThat(first.cached(cache, key)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"caffeine", "redis"})
    void asynchronousChangesArrive(String cache) {
        first.transaction().executeWithoutResult(status -> {
            CompletableFuture<Object> update = new CompletableFuture<>();
            CompletableFuture<?> call = first.catalog().evictFuture(cache, key, update);
            onOtherThread(() -> update.complete("done"));
            call.join();
            first.flushTo(second);
            onOtherThread(() -> second.catalog().get(cache, key, () -> "old"));
        });
        first.flushTo(second);
        assertThat(second.cached(cache, key)).isNull();

        first.fill(cache, key);
        Mono<Object> putThenGet = first.catalog()
                .putMono(cache, key, Mono.just("new"))
                .then(first.catalog().getMono(cache, key, Mono.just("new")).cast(Object.class));
        assertThat(putThenGet.block()).isEqualTo("new");
    }

    @Test
    void evictionOnTheEventLoopOfRedisDoesNotBlockIt() {
        first.fill("redis", key);

        new ReactiveStringRedisTemplate(RealRedis.connections())
                .hasKey(key)
                .doOnNext(reply -> first.cache("redis").evict(key))
                .block();

        eventually(() -> first.cached("redis", key) == null);
    }

    @ParameterizedTest
    @CsvSource({
        "redis, SYNC, 1",
        "redis, SYNC_FUTURE, 1",
        "redis, SYNC_MONO, 1",
        "caffeine, SYNC, 2",
        "caffeine, SYNC_MONO, 2"
    })
    void synchronizedLoadRunsOnceForEachKey(String cache, Read read, int loadsOfAKey) {
        AtomicInteger calls = new AtomicInteger();
        AtomicInteger loads = new AtomicInteger();
        Supplier<Object> load = () -> {
            loads.incrementAndGet();
            // Ends only if the three keys load at the same time
            eventually(() -> calls.get() == 30 && loads.get() >= 3 * loadsOfAKey);
            return "loaded";
        };

        List<CompletableFuture<Object>> results = IntStream.range(0, 30)
                .mapToObj(i -> startThread(() -> {
                    calls.incrementAndGet();
                    return read.call(i % 2 == 0 ? first : second, cache, key + i % 3, load);
                }))
                .toList();

        assertThat(results).extracting(CompletableFuture::join).containsOnly("loaded");
        assertThat(loads).hasValue(3 * loadsOfAKey);
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "redis"})
    void nullIsCachedAndPutIfAbsentKeepsIt(String cache) {
        assertThat(first.catalog().getOnce(cache, key, () -> null)).isNull();

        assertThat(first.cache(cache).putIfAbsent(key, "other").get()).isNull();
        assertThat(first.cache(cache).putIfAbsent(key + 2, "other")).isNull();
        assertThat(first.cached(cache, key + 2)).isEqualTo("other");
    }

    @ParameterizedTest
    @ValueSource(strings = {"caffeine", "redis"})
    void manyThreadsOnSmallPoolsLeaveNoStaleEntry(String cache) {
        IntStream.range(0, 200)
                .mapToObj(thread -> startThread(() -> {
                    Random random = new Random(thread);
                    CachingInstance instance = thread % 2 == 0 ? first : second;
                    for (int i = 0; i < 8; i++) {
                        int id = random.nextInt(5);
                        Supplier<Integer> raise = () -> instance.jdbc()
                                .queryForObject(
                                        "update price set cents = cents + 1 where id = ? returning cents",
                                        Integer.class,
                                        id);
                        Supplier<Object> read = () -> instance.catalog().get(cache, id, () -> price(instance, id));
                        switch (random.nextInt(10)) {
                            case 0 ->
                                assertThat((int) instance.catalog().put(cache, id, raise))
                                        .isLessThanOrEqualTo((int) read.get());
                            case 1 ->
                                instance.catalog()
                                        .evict(
                                                cache,
                                                id,
                                                () -> assertThat(raise.get()).isPositive());
                            case 2, 3, 4 -> instance.transaction().execute(status -> read.get());
                            default -> instance.catalog().getOnce(cache, id, () -> price(instance, id));
                        }
                    }
                    return true;
                }))
                .toList()
                .forEach(CompletableFuture::join);

        eventually(() -> IntStream.range(0, 5)
                .allMatch(id -> Stream.of(first, second)
                        .allMatch(instance -> instance.catalog()
                                .get(cache, id, () -> price(instance, id))
                                .equals(price(instance, id)))));
    }

    private static Integer price(CachingInstance instance, int id) {
        return instance.jdbc().queryForObject("select cents from price where id = ?", Integer.class, id);
    }

    @Test
    void redisPrefixOfTheCallerAppliesOnOtherThreads() {
        first.fill("redis", key);
        onOtherThread(() -> {
            CachingInstance.TENANT.set("*");
            assertThat(Read.SYNC_MONO.call(first, "redis", key, () -> "of the tenant"))
                    .isEqualTo("of the tenant");
            assertThat(second.cached("redis", key)).isEqualTo("of the tenant");
            first.catalog()
                    .putMono("redis", key, Mono.just("new").publishOn(Schedulers.parallel()))
                    .block();
            assertThat(second.cached("redis", key)).isEqualTo("new");
            first.catalog().clear("redis");
            first.flushTo(second);
            return assertThat(second.cached("redis", key)).isEqualTo(null);
        });

        assertThat(first.cached("redis", key)).isEqualTo("old");
    }

    @Test
    void unreadableRedisEntryGivesWayToALoad() {
        StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());
        String redisKey = applications.name + "-redis::" + key;
        long sent = first.counts("redis").sent.sum();

        assertThatThrownBy(() -> first.catalog()
                        .get("redis", key, () -> redis.opsForValue().setIfAbsent(redisKey, "of another version")))
                .hasMessageContaining("deserialize");

        eventually(() -> first.counts("redis").sent.sum() > sent);
        assertThat(redis.hasKey(redisKey)).isFalse();
    }

    @Test
    void keysOfAnotherVersionEvictOrClear() {
        record Seat(String row, int number) {}
        record Renamed(long number, String row) {}
        record Extended(String row, int number, String hall) {}
        second.fill(key, new SimpleKey(7, new Seat("A", 1)));
        second.fill(key, new SimpleKey(7, new Seat("A", 2)));

        first.cache(key).evict(new SimpleKey(7, new Renamed(1, "A")));
        first.flushTo(second);
        assertThat(second.cached(key, new SimpleKey(7, new Seat("A", 1)))).isNull();
        assertThat(second.cached(key, new SimpleKey(7, new Seat("A", 2)))).isEqualTo("old");

        first.cache(key).evict(new SimpleKey(7, new Extended("A", 2, "main")));
        first.flushTo(second);
        assertThat(second.cached(key, new SimpleKey(7, new Seat("A", 2)))).isNull();
    }

    @Test
    void evictionByIdReachesAVersionWithUnsupportedKeys() {
        first.fill(key, Path.of("a"));

        evictOnSecond(key);

        assertThat(first.cached(key, Path.of("a"))).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstLoadFromOlderSnapshotYieldsToKeyOfAnotherVersion(boolean cacheExists) {
        record Seat(String id) {}
        if (cacheExists) {
            first.cache(key);
        }

        first.transaction().executeWithoutResult(status -> {
            evictOnSecond(key);
            first.catalog().get(key, new Seat(key), () -> "old");
        });

        assertThat(first.cached(key, new Seat(key))).isNull();
        assertThat(first.counts(key).clears(ClearReason.UNSUPPORTED_KEY).sum()).isZero();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void keyWithoutPortableFormClearsElsewhere(CapturedOutput output) {
        second.fill(key, Path.of("a"));
        first.fill(key, Path.of("c"));

        first.cache(key).evict(Path.of("a"));
        first.cache(key).evict(Path.of("b"));
        first.flushTo(second);

        assertThat(second.cached(key, Path.of("a"))).isNull();
        assertThat(first.cached(key, Path.of("c"))).isEqualTo("old");
        assertThat(second.counts(key).clears(ClearReason.UNSUPPORTED_KEY).sum()).isPositive();
        assertThat(output).containsOnlyOnce("clears the whole cache on the other instances");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void keyOfTheWrongTypeLeavesNoStaleEntry(CapturedOutput output) {
        first.fill("ehcache", key);
        first.fill("ehcache", "7");

        first.transaction().executeWithoutResult(status -> Stream.of(7, key).forEach(first.cache("ehcache")::evict));

        assertThat(first.cached("ehcache", key)).isNull();
        assertThat(first.cached("ehcache", "7")).isNull();
        assertThat(output).contains("accepts no java.lang.Integer as a key");
    }

    @Test
    void manyEvictionsFromRedisRemoveOnlyTheirKeys() {
        Cache cache = first.cache("redis");
        IntStream.rangeClosed(0, 1_500).forEach(i -> first.catalog().get("redis", key + i, () -> "old"));

        first.transaction()
                .executeWithoutResult(status -> IntStream.range(0, 1_500).forEach(i -> cache.evict(key + i)));
        first.flushTo(second);

        assertThat(IntStream.rangeClosed(0, 1_500).filter(i -> first.cached("redis", key + i) != null))
                .containsExactly(1_500);
    }

    @Test
    void largeBatchOfMissesIsDiscardedAndLaterPutsAreNot() {
        Cache cache = first.cache("batch");

        onOtherThread(() -> {
            IntStream.range(0, 1_000).forEach(cache::get);
            cache.clear();
            IntStream.range(0, 1_000).forEach(id -> cache.putIfAbsent(id, "old"));
            return cache.putIfAbsent(7, "new");
        });

        assertThat(cache.getNativeCache()).isEqualTo(Map.of(7, "new"));
    }

    @Test
    void millionEvictionsBecomeOneClear() {
        second.fill(key, 999_999);
        Cache cache = first.cache(key);

        first.transaction()
                .executeWithoutResult(status -> IntStream.range(0, 1_000_000).forEach(cache::evict));
        first.flushTo(second);

        assertThat(second.cached(key, 999_999)).isNull();
        assertThat(second.counts(key).received.sum()).isOne();
        assertThat(second.counts(key).clears(ClearReason.TOO_MANY_KEYS).sum()).isOne();
    }

    @Test
    void indexKeepsOnlyTheKeysThatAreCached() {
        Cache cache = second.cache("small");
        List<WeakReference<Object>> keys = IntStream.range(0, 20_000)
                .mapToObj(i -> new WeakReference<Object>(fill(cache, "key " + i)))
                .toList();
        Map<?, ?> entries = ((com.github.benmanes.caffeine.cache.Cache<?, ?>) cache.getNativeCache()).asMap();

        System.gc();
        assertThat(keys.stream().filter(reference -> reference.get() != null).count())
                .isBetween(100L, 1_200L);

        List.copyOf(entries.keySet()).forEach(first.cache("small")::evict);
        first.flushTo(second);
        assertThat(entries).isEmpty();
    }

    private static String fill(Cache cache, String key) {
        cache.get(key, () -> "value");
        return key;
    }
}

package io.coordination.cache.internal;

import io.coordination.cache.internal.UnitOfWork.Outcome;
import io.coordination.test.VirtualTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * Runs bursts of reads and transactions on three instances, one burst of them under a fault. After each burst, and the
 * time that the manual allows for its fault, all entries must be current.
 */
final class CacheWalk {

    enum Fault {
        NONE,
        LOST_MESSAGES,
        KILL,
        SHORT_PAUSE,
        INSTANCE_COMES_AND_GOES_IN_PAUSE,
        PARTITION,
        PARTITION_FROM_STORE,
        UNHEARD_INSTANCE_DIES,
        UNDISCOVERED_INSTANCE,
        REPLACEMENT,
        STOP_DURING_WORK,
        OTHER_SETTINGS,
        OTHER_KEYS,
        FAILING_CACHE,
        ONE_CACHE_STAYS_DOWN,
        FLOOD
    }

    /** After these, a shared entry can be stale until it expires, because only repeated clears would remove it. */
    private static final Set<Fault> ONLY_LOCAL =
            EnumSet.of(Fault.INSTANCE_COMES_AND_GOES_IN_PAUSE, Fault.PARTITION_FROM_STORE, Fault.OTHER_SETTINGS);

    private static final int KEYS = 4;
    private static final Duration AFTER_COMMIT = Duration.ofMillis(100);
    private static final Duration AFTER_FAULT = Duration.ofSeconds(8);

    private final SimulatedProcess.Network network;
    private final Random random;
    private final VirtualTime time;
    private final List<Instance> instances = new ArrayList<>();
    private final int[] rows = new int[KEYS];

    /** The entries of the shared caches. Each cache is loaded from the one before it. */
    private final List<Map<Integer, Integer>> redis = new ArrayList<>();

    private final int[] evictedFromRedis = new int[KEYS];
    private final boolean usesRedis;
    private final boolean usesOnlyRedis;
    private boolean hasHotKey;
    private boolean isLoadingHotKey;
    private boolean isRedisFailing;
    private boolean isHealthy = true;
    private int interruptedThreads;
    private int hits;
    private String violation;

    private CacheWalk(long seed, Fault fault) {
        network = new SimulatedProcess.Network(seed);
        random = network.random;
        time = network.time;
        usesRedis = random.nextInt(3) > 0 && !ONLY_LOCAL.contains(fault);
        usesOnlyRedis = random.nextBoolean();
        hasHotKey = random.nextBoolean();
        // An unreachable instance does not know which entries are blocked
        boolean isUnreachable = fault == Fault.PARTITION || fault == Fault.UNDISCOVERED_INSTANCE;
        IntStream.range(0, random.nextBoolean() || isUnreachable ? 1 : 4).forEach(level -> redis.add(new HashMap<>()));
    }

    /** Returns the number of cache hits. */
    static int run(long seed) {
        Fault fault = Fault.values()[(int) (seed % Fault.values().length)];
        try {
            return new CacheWalk(seed, fault).run(fault);
        } catch (AssertionError failure) {
            throw new AssertionError(failure.getMessage() + "\nseed " + seed + ", " + fault, failure);
        }
    }

    private int run(Fault fault) {
        if (fault.compareTo(Fault.SHORT_PAUSE) <= 0 && random.nextInt(3) == 0) {
            network.voters = Set.of("node-0");
        }
        for (int i = 0; i < 3; i++) {
            var unused = new Instance(0).coordinator.start();
        }
        time.advance(Duration.ofMillis(100 + random.nextInt(1_000)));
        burstAndCheck(AFTER_COMMIT);
        inject(fault, instances.get(1 + random.nextInt(2)));
        return hits;
    }

    private void inject(Fault fault, Instance victim) {
        isHealthy = fault == Fault.NONE || fault == Fault.REPLACEMENT;
        switch (fault) {
            case NONE -> {
                IntStream.range(0, 10).forEach(round -> burstAndCheck(AFTER_COMMIT));
                victim.requireUnblocked();
            }
            case LOST_MESSAGES -> {
                network.faultRate = 0.3;
                instances.forEach(instance -> instance.loadSlowly(random.nextInt(KEYS)));
                burst();
                network.faultRate = 0;
                check(Duration.ofSeconds(2));
            }
            case KILL -> {
                duringBurst(() -> victim.exit(Duration.ofSeconds(8)));

                burstAndCheck(AFTER_FAULT);
                instances.get(0).requireUnblocked();
                requireNoFurtherSharedClear();
            }
            case SHORT_PAUSE -> {
                duringBurst(() -> victim.process.pause(Duration.ofSeconds(1)));
                burstAndCheck(Duration.ofMillis(1_200));
            }
            case INSTANCE_COMES_AND_GOES_IN_PAUSE -> {
                instances.forEach(instance -> instance.process.pause(Duration.ofSeconds(20)));
                victim.process.after(0, victim::readAfterPause);
                Instance visitor = startCutOff();
                burst();
                visitor.exit(Duration.ZERO);
                check(Duration.ofSeconds(18));
            }
            case PARTITION -> {
                duringBurst(() -> victim.process.isCutOff = true);
                checkLongFault();
                burst();
                victim.process.isCutOff = false;
                check(Duration.ofSeconds(2), Duration.ofSeconds(20));
            }
            case PARTITION_FROM_STORE -> {
                victim.process.isCutOff = true;
                victim.process.registeredUntil = time.nanos();
                time.advance(Duration.ofSeconds(30));
                burstAndCheck(Duration.ofSeconds(90));
            }
            case UNHEARD_INSTANCE_DIES -> {
                Instance unheard = startCutOff();
                burst();
                unheard.exit(Duration.ZERO);
                check(AFTER_FAULT);
            }
            case UNDISCOVERED_INSTANCE -> {
                instances.forEach(instance -> instance.process.frozenMembers = instance.process.members());
                startCutOff();
                checkLongFault();
            }
            case REPLACEMENT -> replace(victim);
            case STOP_DURING_WORK -> {
                victim.write(random.nextInt(KEYS));
                time.advance(Duration.ofNanos(network.micros(12_000)));
                victim.stop(victim.openTransactions == 0);
                check(AFTER_FAULT);
            }
            case OTHER_SETTINGS -> {
                Instance other = new Instance(1);
                var unused = other.coordinator.start();
                checkLongFault();
                burst();
                other.stop(true);
                check(AFTER_FAULT);
            }
            case OTHER_KEYS -> {
                victim.local.keyStructure = 1;
                victim.derived.keyStructure = 1;
                burstAndCheck(AFTER_COMMIT);
            }
            case FAILING_CACHE -> failRedisDuringBurst();
            case ONE_CACHE_STAYS_DOWN -> evictBesideBrokenCache(victim);
            case FLOOD -> {
                victim.flood();
                check(AFTER_COMMIT);
            }
        }
    }

    private void requireNoFurtherSharedClear() {
        redis.get(0).put(1, rows[1]);
        hasHotKey = false;
        time.advance(Duration.ofSeconds(90));
        if (!redis.get(0).containsKey(1)) {
            throw new AssertionError("a cache is cleared without need");
        }
    }

    private void failRedisDuringBurst() {
        isRedisFailing = true;
        burst();
        isRedisFailing = false;
        check(Duration.ofSeconds(3));
    }

    private void evictBesideBrokenCache(Instance writer) {
        SimulatedCache broken = new SimulatedCache(9, true, new HashMap<>(), () -> {
            throw new UncheckedIOException(new IOException("Another Redis does not answer"));
        });
        for (int key = 0; key < KEYS; key++) {
            rows[key]++;
            CacheChanges changes = new CacheChanges().evict(broken.slot(key));
            for (SimulatedCache cache : writer.caches()) {
                changes.evict(cache.slot(key));
            }
            writer.coordinator.evictLater(changes);
            check(AFTER_COMMIT);
        }
        failRedisDuringBurst();
        writer.local.entries.put(1, rows[1]);
        check(Duration.ofSeconds(3));
        if (!writer.local.entries.containsKey(1)) {
            throw new AssertionError("a cache is cleared without need");
        }
    }

    private Instance startCutOff() {
        Instance instance = new Instance(0);
        instance.process.isCutOff = true;
        var unused = instance.coordinator.start();
        time.advance(Duration.ofMillis(2_100));
        return instance;
    }

    private void checkLongFault() {
        IntStream.range(0, 2).forEach(round -> {
            burst();
            check(AFTER_FAULT, Duration.ofSeconds(20));
        });
    }

    private void replace(Instance old) {
        Instance next = new Instance(0);
        duringBurst(next.coordinator::start);
        burstAndCheck(AFTER_COMMIT);
        old.stop(true);
        check(Duration.ofSeconds(30));
        CacheCounts counts = instances.get(0).local.counts();
        if (EnumSet.range(ClearReason.MISSED_EVICTIONS, ClearReason.INSTANCE_LOST).stream()
                .anyMatch(reason -> counts.clears(reason).sum() > 0)) {
            throw new AssertionError("a cache is cleared without need");
        }
    }

    private void duringBurst(Runnable action) {
        time.at(time.nanos() + network.micros(40_000), action);
    }

    private void burstAndCheck(Duration allowed) {
        burst();
        check(allowed);
    }

    private void burst() {
        for (Instance instance : instances) {
            for (int i = 0; i < 40 && instance.process.isRunning(); i++) {
                int key = random.nextInt(KEYS);
                instance.process.after(
                        network.micros(40_000),
                        random.nextInt(16) == 0 ? () -> instance.write(key) : () -> instance.read(key));
            }
        }
        time.advance(Duration.ofMillis(70));
    }

    private void check(Duration allowed) {
        check(allowed, Duration.ZERO);
    }

    private void check(Duration allowed, Duration extraForRedis) {
        time.advance(allowed);
        List<Instance> running =
                instances.stream().filter(instance -> !instance.process.isDead).toList();
        running.forEach(instance -> requireCurrent(instance.local.entries));
        time.advance(usesRedis ? extraForRedis : Duration.ZERO);
        running.forEach(instance -> requireCurrent(instance.derived.entries));
        redis.forEach(this::requireCurrent);
        if (violation != null) {
            throw new AssertionError(violation);
        }
    }

    private void requireCurrent(Map<Integer, Integer> entries) {
        entries.forEach((key, version) -> {
            if (version != rows[key]) {
                throw new AssertionError("a stale entry stays\n" + entries + ", rows " + Arrays.toString(rows));
            }
        });
    }

    /** Lets the other threads and processes run while the calling one is in a call to a cache. */
    private void letOthersRun() {
        if (interruptedThreads < 3 && !isLoadingHotKey && random.nextInt(8) == 0) {
            interruptedThreads++;
            time.advance(Duration.ofNanos(network.micros(8_000)));
            interruptedThreads--;
        }
    }

    /** Models a key that is read so often that each instance loads it between any two calls to Redis. */
    private void loadHotKey() {
        if (hasHotKey && !isLoadingHotKey) {
            isLoadingHotKey = true;
            instances.forEach(instance -> instance.loadAtOnce(1));
            isLoadingHotKey = false;
        }
    }

    private final class Instance {
        final SimulatedProcess process;
        final CacheCoordinator coordinator;
        final SimulatedCache local = new SimulatedCache(1, false, new HashMap<>(), CacheWalk.this::letOthersRun);

        /** Is loaded from one of the other caches. */
        final SimulatedCache derived = new SimulatedCache(2, false, new HashMap<>(), CacheWalk.this::letOthersRun);

        final List<SimulatedCache> shared = IntStream.range(0, redis.size())
                .mapToObj(level -> new SimulatedCache(8 - level, true, redis.get(level), this::callRedis))
                .toList();
        final int[] evicted = new int[KEYS];
        final boolean sendsEvictions;
        int openTransactions;
        boolean isStopping;

        Instance(long settings) {
            process = new SimulatedProcess(network, settings);
            coordinator = process.coordinator;
            sendsEvictions = settings == 0;
            caches().forEach(coordinator::register);
            instances.add(this);
        }

        /** Returns the caches in the worst order for evictions: each one before its source. */
        List<SimulatedCache> caches() {
            List<SimulatedCache> all = new ArrayList<>(usesRedis ? shared : List.of());
            all.addAll(usesRedis && usesOnlyRedis ? List.of() : List.of(local, derived));
            Collections.reverse(all);
            return all;
        }

        Integer getFromSource(SimulatedCache cache, int key) {
            if (cache.equals(derived)) {
                return get(usesRedis ? shared.get(shared.size() - 1) : local, key);
            }
            int level = shared.indexOf(cache);
            return level > 0 ? get(shared.get(level - 1), key) : null;
        }

        void callRedis() {
            letOthersRun();
            loadHotKey();
            if (process.isDead || isRedisFailing && random.nextBoolean()) {
                throw new UncheckedIOException(new IOException("Redis does not answer"));
            }
        }

        void exit(Duration registeredFor) {
            process.isDead = true;
            process.registeredUntil = time.nanos() + registeredFor.toNanos();
        }

        void stop(boolean isIdle) {
            isStopping = true;
            var unused = coordinator.stop(isIdle).thenRun(() -> exit(Duration.ZERO));
        }

        Integer get(SimulatedCache cache, int key) {
            Integer version = coordinator.isReadable(cache.slot(key)) ? cache.entries.get(key) : null;
            if (version != null) {
                hits++;
                if (cache.equals(local) && version < evicted[key]
                        || cache.isShared() && isHealthy && version < evictedFromRedis[key]) {
                    violation = "a stale entry is read after its eviction has returned";
                }
            }
            return version;
        }

        void requireUnblocked() {
            for (SimulatedCache cache : caches()) {
                if (!IntStream.range(0, KEYS)
                        .allMatch(key -> coordinator.isCurrent(cache.slot(key), coordinator.now()))) {
                    throw new AssertionError("an entry stays blocked");
                }
            }
        }

        void readAfterPause() {
            if (IntStream.range(0, KEYS)
                    .anyMatch(key -> get(local, key) != null && local.entries.get(key) != rows[key])) {
                violation = "a stale entry is read after a pause";
            }
        }

        void loadAtOnce(int key) {
            for (SimulatedCache cache : caches()) {
                if (process.isRunning() && get(cache, key) == null) {
                    int version = Objects.requireNonNullElse(getFromSource(cache, key), rows[key]);
                    apply(
                            new CacheChanges().fill(new CacheValue(cache.slot(key), version, coordinator.now())),
                            () -> {});
                }
            }
        }

        void read(int key) {
            SimulatedCache cache = caches().get(random.nextInt(caches().size()));
            UnitOfWork transaction = new UnitOfWork(null, coordinator.now(), random.nextBoolean());
            int snapshot = rows[key];
            process.after(network.micros(random.nextBoolean() ? 10 : 10_000), () -> {
                if (get(cache, key) == null) {
                    Integer cached = getFromSource(cache, key);
                    CacheValue value = new CacheValue(
                            cache.slot(key), Objects.requireNonNullElse(cached, snapshot), coordinator.now());
                    process.after(network.micros(random.nextBoolean() ? 10 : 10_000), () -> {
                        apply(transaction.add(new CacheChanges().fill(value)), () -> {});
                        apply(transaction.end(Outcome.COMMITTED), () -> {});
                    });
                }
            });
        }

        void write(int key) {
            if (!isStopping) {
                openTransactions++;
                UnitOfWork transaction = new UnitOfWork(null, coordinator.now(), false);
                process.after(network.micros(5_000), () -> complete(transaction, key));
            }
        }

        /** Runs an annotated method in the transaction, and ends the transaction in one of five ways. */
        void complete(UnitOfWork transaction, int key) {
            int kind = random.nextInt(8);
            boolean rollsBack = kind == 0;
            boolean rollsBackToSavepoint = kind == 1;
            boolean commitsOnlyInnerTransaction = kind == 2;
            boolean losesReply = kind == 3;
            int before = rows[key];
            CacheSlot loaded = caches().get(random.nextInt(caches().size())).slot(key);
            int version = rollsBack || rollsBackToSavepoint || losesReply && random.nextBoolean() ? -1 : ++rows[key];
            UnitOfWork call = new UnitOfWork(transaction, coordinator.now(), false);
            apply(
                    transaction.add(new CacheChanges()
                            .fill(new CacheValue(loaded, version < 0 ? version : before, coordinator.now()))),
                    () -> {});
            for (SimulatedCache cache : sendsEvictions ? caches() : List.<SimulatedCache>of()) {
                call.add(change(cache.slot(key), version));
            }
            if (commitsOnlyInnerTransaction) {
                transaction.onSuspended();
            }
            apply(call.end(Outcome.COMMITTED), () -> {});
            // A load between an early eviction and the update of the row
            transaction.add(new CacheChanges().fill(new CacheValue(loaded, before, coordinator.now())));
            if (rollsBackToSavepoint) {
                transaction.onPartialRollback();
            }
            Outcome outcome = rollsBack || commitsOnlyInnerTransaction
                    ? Outcome.ROLLED_BACK
                    : losesReply ? Outcome.UNKNOWN : Outcome.COMMITTED;
            process.after(network.micros(5_000), () -> {
                CacheChanges changes = transaction.end(outcome);
                if (rollsBack && !changes.isEmpty()) {
                    violation = "a rollback evicts entries";
                }
                openTransactions--;
                apply(changes, () -> onEvicted(key, changes.hasEvictions() ? version : 0));
            });
        }

        CacheChanges change(CacheSlot slot, int version) {
            return switch (random.nextInt(12)) {
                case 0 -> new CacheChanges().clear(slot.region(), ClearReason.REQUESTED);
                case 1, 2, 3 -> new CacheChanges().put(new CacheValue(slot, version, coordinator.now()));
                default -> new CacheChanges().evict(slot);
            };
        }

        void onEvicted(int key, int version) {
            evicted[key] = Math.max(evicted[key], version);
            evictedFromRedis[key] = Math.max(evictedFromRedis[key], version);
        }

        /** Changes a row, and evicts it among more keys than a message holds. */
        void flood() {
            rows[1]++;
            CacheChanges changes = new CacheChanges();
            caches().forEach(cache -> IntStream.range(1, 700).forEach(key -> changes.evict(cache.slot(key))));
            interruptedThreads = Integer.MAX_VALUE;
            hasHotKey = false;
            apply(changes, () -> {});
        }

        void loadSlowly(int key) {
            CacheValue value = new CacheValue(caches().get(0).slot(key), rows[key], coordinator.now());
            process.after(network.micros(1_500_000), () -> apply(new CacheChanges().fill(value), () -> {}));
        }

        void apply(CacheChanges changes, Runnable afterwards) {
            PendingUpdate update = coordinator.begin(changes);
            AtomicBoolean isFinished = new AtomicBoolean();
            Runnable finish = () -> {
                if (!isFinished.getAndSet(true)) {
                    try {
                        update.finish();
                    } catch (UncheckedIOException expected) {
                        // The application ignores errors of its cache
                    }
                    afterwards.run();
                }
            };
            if (update.whenReady().isDone()) {
                finish.run();
            } else {
                var unused = update.whenReady().thenRun(() -> process.after(0, finish));
                process.after(Duration.ofMillis(250).toNanos(), finish);
            }
        }
    }
}

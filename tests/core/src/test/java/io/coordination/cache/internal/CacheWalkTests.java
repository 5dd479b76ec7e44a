package io.coordination.cache.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("integration")
class CacheWalkTests {

    private static final int SEEDS = Seeds.outOf(300);

    @Test
    void noStaleEntryStays() {
        Long seed = Long.getLong("walk.seed");
        LongStream seeds = seed == null ? LongStream.range(0, SEEDS) : LongStream.of(seed);

        assertThat(seeds.map(CacheWalk::run).average().orElseThrow())
                .as("hits in a walk")
                .isGreaterThan(seed == null ? 20 : 0);
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource({"historyMutations", "transactionMutations", "protocolMutations", "sharedCacheMutations"})
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(2_000, CacheWalk::run);
    }

    static Stream<Mutation> historyMutations() {
        Class<?> history = EvictionHistory.class;
        return Stream.of(
                stale(
                        "a load survives the eviction of its key",
                        history,
                        "31 * cache + key)] = next",
                        "31 * cache + key)] = 0 * next"),
                stale(
                        "a load survives a clear",
                        history,
                        "&& cacheClearedAt[index(cacheClearedAt, cache)] <= readAt",
                        ""),
                stale(
                                "a load survives a clear of all caches",
                                history,
                                "&& cacheClearedAt[index(cacheClearedAt, Evictions.ALL)] <= readAt",
                                "")
                        .foundBySeed(481),
                stale("a load is stored during an eviction", history, "running.contains(slot)", "$0 && false"),
                stale("an overtaken write stays", history, "!write.isRevoked && writes", "writes"),
                stale("an overtaken write is readable", history, "overtaken.add(write);", "")
                        .foundBySeed(416));
    }

    static Stream<Mutation> transactionMutations() {
        Class<?> unit = UnitOfWork.class;
        return Stream.of(
                stale(
                        "the age of the snapshot is ignored",
                        unit,
                        "value.readNoLaterThan(beganAt)",
                        "value.readNoLaterThan(Math.max(beganAt, Long.MAX_VALUE))"),
                stale(
                        "a transaction caches a key that it has evicted",
                        CacheChanges.class,
                        "|| !evicts(slot)",
                        "|| true"),
                stale(
                        "an unknown outcome evicts nothing",
                        unit,
                        "return result == Outcome.ROLLED_BACK",
                        "return result != Outcome.COMMITTED"),
                stale("an inner transaction waits for the outer one", unit, "suspensions.incrementAndGet();", ""),
                uncommitted("a load is stored before the commit", "return isReadOnly &&", "return"),
                uncommitted(
                        "an unknown outcome stores values",
                        "result != Outcome.COMMITTED",
                        "result == Outcome.ROLLED_BACK"),
                uncommitted("a rollback to a savepoint keeps values", "value -> true", "value -> false"),
                new Mutation(
                        "a rollback evicts",
                        "a rollback evicts entries",
                        Mutant.of(unit, "return result == Outcome.ROLLED_BACK", "return false")));
    }

    static Stream<Mutation> protocolMutations() {
        Class<?> sources = EvictionSources.class;
        return Stream.of(
                stale("a gap is ignored", sources, "clear.accept(ClearReason.MISSED_EVICTIONS);", ""),
                stale("a pause is ignored", sources, "clear.accept(ClearReason.PAUSED);", ""),
                stale("a read does not notice a pause", CacheCoordinator.class, "|| exchange.isCurrent()", "|| true"),
                new Mutation(
                        "a silent process is ignored",
                        "a stale entry .*|an entry stays blocked",
                        Mutant.of(sources, "&& !source.hasLeft", "&& source == null")),
                stale("an instance that was never heard is ignored", sources, "onLost(node, now);", ""),
                stale("a lost instance counts as dead", sources, "now >= lostClearAt", "false"),
                stale(
                        "an unreachable instance is ignored",
                        sources,
                        "if (now - silent.getValue() >= TIMEOUT)",
                        "if (false)"),
                stale("other settings are ignored", sources, "notice.settings() != settings", "false"),
                stale("a failure of discovery is ignored", sources, "now - discoveryFailsSince >= TIMEOUT", "false"),
                stale("a stop during work counts as complete", CacheCoordinator.class, "isIdle &&", "")
                        .foundBySeed(330),
                stale(
                                "values are stored before the start",
                                CacheCoordinator.class,
                                "suspension.clear(Evictions.ALL, ClearReason.PAUSED);",
                                "")
                        .foundBySeed(633),
                stale(
                        "keys of another version are ignored",
                        IncomingEvictions.class,
                        "region.recognizes(key)",
                        "$0 || true"),
                stale(
                        "a key is sent although it is not portable",
                        CacheChanges.class,
                        "slot.isPortable()",
                        "$0 || true"),
                stale(
                        "keys beyond the limit are dropped",
                        Evictions.class,
                        "clear(largest, ClearReason.TOO_MANY_KEYS);",
                        "keyCount -= keys.remove(largest).size();"),
                stale("voters forward nothing", EvictionExchange.class, "forwardToWorkers(message);", ""),
                new Mutation(
                        "a shutdown counts as a crash",
                        "a cache is cleared without need",
                        Mutant.of(sources, "notice.isLast()", "false")));
    }

    static Stream<Mutation> sharedCacheMutations() {
        Class<?> update = PendingUpdate.class;
        return Stream.of(
                stale(
                        "confirmations are not awaited",
                        EvictionSources.class,
                        "source.confirmed >= sequence",
                        "$0 || true"),
                stale(
                        "entries are not blocked during their removal",
                        update,
                        "changes.evictsSeveralEntries()",
                        "false"),
                new Mutation(
                        "entries are not unblocked", "an entry stays blocked", Mutant.of(update, "unblock.run();", "")),
                stale(
                        "a failing cache holds up the others",
                        Removals.class,
                        "failed.size() < changes.evictedRegions(filter).size()",
                        "failed.isEmpty()"),
                stale(
                        "local evictions wait for a failing cache",
                        CacheCoordinator.class,
                        "begin(changes.onlyLocalEvictions()).finish();",
                        ""),
                stale(
                        "a clear after a crash is not announced",
                        IncomingEvictions.class,
                        "removals.announcer.accept(all);",
                        "removals.removeOrRetry(all, Removals.ALL);"),
                stale("an unconfirmed eviction is not repeated", update, "background.addAfter(changes, confirmed);", "")
                        .foundBySeed(241),
                stale(
                        "an overtaken write is not awaited",
                        EvictionHistory.class,
                        "undone.add(write.value.settled());",
                        ""),
                stale("a failed eviction is not repeated", Removals.class, "retries.requestAfter(RETRY_DELAY);", ""),
                stale(
                        "a shared cache is not cleared after a crash",
                        IncomingEvictions.class,
                        "clearSharedAfterCrash(evictions);",
                        ""),
                stale(
                        "an eviction is not repeated for an unreachable instance",
                        CacheCoordinator.class,
                        "exchange.mayOverlookInstance()",
                        "false"));
    }

    private static Mutation stale(String rule, Class<?> type, String code, String replacement) {
        return new Mutation(rule, "a stale entry .*", Mutant.of(type, code, replacement));
    }

    private static Mutation uncommitted(String rule, String code, String replacement) {
        return new Mutation(rule, "an uncommitted value is cached", Mutant.of(UnitOfWork.class, code, replacement));
    }
}

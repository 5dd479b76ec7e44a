package io.coordination.benchmarks.stores;

import java.util.Set;
import java.util.function.Function;

/** The lock implementations that are compared, with the stores and key patterns that each one supports. */
enum Library {
    BARE_INSERTS(
            "bare insert and delete",
            BaselineLockers::insertLocker,
            Set.of(KeyPattern.NEW),
            Store.POSTGRESQL,
            Store.MARIADB),
    BARE_UPDATES(
            "two bare updates",
            BaselineLockers::updateLocker,
            Set.of(KeyPattern.REUSED),
            Store.POSTGRESQL,
            Store.MARIADB),
    BARE_COMMANDS(
            "bare `SET NX` and `DEL`",
            BaselineLockers::redisLocker,
            Set.of(KeyPattern.NEW, KeyPattern.REUSED),
            Store.REDIS),
    LEASE("**lease**", Locker::forStarter, Set.of(KeyPattern.values()), Store.values()),
    SHEDLOCK("ShedLock", ThirdPartyLockers::shedLock, Set.of(KeyPattern.values()), Store.POSTGRESQL),
    JDBC_REGISTRY("`JdbcLockRegistry`", ThirdPartyLockers::jdbcRegistry, Set.of(KeyPattern.values()), Store.POSTGRESQL),
    REDISSON("Redisson `RLock`", ThirdPartyLockers::redisson, Set.of(KeyPattern.values()), Store.REDIS),
    REDIS_REGISTRY("`RedisLockRegistry`", ThirdPartyLockers::redisRegistry, Set.of(KeyPattern.values()), Store.REDIS);

    private final String label;
    private final Function<Instance, Locker> factory;
    private final Set<KeyPattern> keyPatterns;
    private final Set<Store> stores;

    Library(String label, Function<Instance, Locker> factory, Set<KeyPattern> keyPatterns, Store... stores) {
        this.label = label;
        this.factory = factory;
        this.keyPatterns = keyPatterns;
        this.stores = Set.of(stores);
    }

    static Library baselineFor(Store store, KeyPattern keyPattern) {
        if (store == Store.REDIS) {
            return BARE_COMMANDS;
        }
        return keyPattern == KeyPattern.NEW ? BARE_INSERTS : BARE_UPDATES;
    }

    boolean supports(Store store) {
        return stores.contains(store);
    }

    boolean supports(KeyPattern keyPattern) {
        return keyPatterns.contains(keyPattern);
    }

    Locker createLocker(Instance instance) {
        return factory.apply(instance);
    }

    String label() {
        return label;
    }
}

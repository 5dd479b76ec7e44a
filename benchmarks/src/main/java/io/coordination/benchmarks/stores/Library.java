package io.coordination.benchmarks.stores;

import java.util.Set;
import java.util.function.Function;

/** The lock implementations that are compared, with the stores and key patterns that each one supports. */
enum Library {
    BARE_INSERTS("bare insert and delete", BareCalls::inserts, Set.of(Keys.NEW), Store.POSTGRESQL, Store.MARIADB),
    BARE_UPDATES("two bare updates", BareCalls::updates, Set.of(Keys.REUSED), Store.POSTGRESQL, Store.MARIADB),
    BARE_COMMANDS("bare `SET NX` and `DEL`", BareCalls::commands, Set.of(Keys.NEW, Keys.REUSED), Store.REDIS),
    LEASE("**lease**", Locker::leases, Set.of(Keys.values()), Store.values()),
    SHEDLOCK("ShedLock", OtherLibraries::shedLock, Set.of(Keys.values()), Store.POSTGRESQL),
    JDBC_REGISTRY("`JdbcLockRegistry`", OtherLibraries::jdbcRegistry, Set.of(Keys.values()), Store.POSTGRESQL),
    REDISSON("Redisson `RLock`", OtherLibraries::redisson, Set.of(Keys.values()), Store.REDIS),
    REDIS_REGISTRY("`RedisLockRegistry`", OtherLibraries::redisRegistry, Set.of(Keys.values()), Store.REDIS);

    private final String label;
    private final Function<Instance, Locker> factory;
    private final Set<Keys> keys;
    private final Set<Store> stores;

    Library(String label, Function<Instance, Locker> factory, Set<Keys> keys, Store... stores) {
        this.label = label;
        this.factory = factory;
        this.keys = keys;
        this.stores = Set.of(stores);
    }

    static Library bare(Store store, Keys keys) {
        if (store == Store.REDIS) {
            return BARE_COMMANDS;
        }
        return keys == Keys.NEW ? BARE_INSERTS : BARE_UPDATES;
    }

    boolean supports(Store store) {
        return stores.contains(store);
    }

    boolean supports(Keys keyPattern) {
        return keys.contains(keyPattern);
    }

    Locker createLocker(Instance instance) {
        return factory.apply(instance);
    }

    String label() {
        return label;
    }
}

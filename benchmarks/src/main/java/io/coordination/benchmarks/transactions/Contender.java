package io.coordination.benchmarks.transactions;

import io.coordination.benchmarks.stores.Instance;
import io.coordination.benchmarks.stores.ThirdPartyLockers;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** The ways to lock an account. */
enum Contender {
    NO_LOCK("no lock"),
    ROW_LOCK("`select … for update`"),
    ADVISORY_LOCK("advisory lock"),
    REDISSON("Redisson"),
    REGISTRY("`JdbcLockRegistry`"),
    UNFENCED("`@WithLock(fenced = false)`"),
    WITHOUT_DETECTION("`@WithLock`, `detect-caught-deadlocks: false`"),
    STARTER("**`@WithLock`**");

    final String label;

    Contender(String label) {
        this.label = label;
    }

    boolean isStarter() {
        return compareTo(UNFENCED) >= 0;
    }

    /** Returns a call that deposits into the account with the given key. */
    LongConsumer createCall(Instance instance, Database database, String redisAddress) {
        Accounts accounts = instance.bean(Accounts.class);
        boolean isPostgres = database == Database.POSTGRESQL;
        return switch (this) {
            case NO_LOCK -> accounts::deposit;
            case ROW_LOCK -> accounts::depositWithRowLock;
            case ADVISORY_LOCK -> isPostgres ? accounts::depositWithAdvisoryLock : accounts::depositWithNamedLock;
            case REDISSON -> under(ThirdPartyLockers.redissonClient(instance, redisAddress)::getLock, accounts);
            case REGISTRY ->
                under(ThirdPartyLockers.jdbcRegistry(instance, isPostgres ? "postgresql" : "mysql")::obtain, accounts);
            case UNFENCED -> accounts::depositWithUnfencedLock;
            case WITHOUT_DETECTION, STARTER -> accounts::depositWithLock;
        };
    }

    private static LongConsumer under(Function<String, Lock> locks, Accounts accounts) {
        return key -> {
            Lock lock = locks.apply("account-" + key);
            lock.lock();
            try {
                accounts.deposit(key);
            } finally {
                lock.unlock();
            }
        };
    }
}

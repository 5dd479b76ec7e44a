package io.coordination.benchmarks.peers;

/** The lock implementations that are compared. */
enum LockImplementation {
    BASELINE("one bare WebSocket round trip (limit)", RawEcho::new),
    LEASE("**lease**, majority of three voters", Voters::new),
    CURATOR("Curator `InterProcessMutex`, three ZooKeepers", CuratorLocks::new),
    REDISSON("Redisson `RLock`, one Redis", RedissonLocks::new),
    REGISTRY("`RedisLockRegistry`, one Redis", RegistryLocks::new),
    HAZELCAST("Hazelcast `IMap.lock`, three members", HazelcastLocks::new);

    private interface Factory {
        Locks create() throws Exception;
    }

    private final String label;
    private final Factory factory;

    LockImplementation(String label, Factory factory) {
        this.label = label;
        this.factory = factory;
    }

    String label() {
        return label;
    }

    Locks start() throws Exception {
        return factory.create();
    }
}

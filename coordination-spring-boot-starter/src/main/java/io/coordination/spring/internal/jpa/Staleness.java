package io.coordination.spring.internal.jpa;

/** The reasons why an entity could not be made current when a lock was acquired. */
enum Staleness {
    TOO_MANY_ENTITIES("it was not re-read completely", "Load fewer entities before the lock"),
    NOT_READABLE("it could not be re-read", "Load it only inside the lock"),
    MISSING("its row was deleted or hidden at that time", "Load it only inside the lock"),
    LOCKED_BY_LISTENER("an entity listener acquired the lock, so it was not re-read", "Acquire the lock in a service"),
    CHANGED_BY_BOTH("the application had already changed it", "Change it only inside the lock"),
    SNAPSHOT("the transaction reads from an older snapshot", "Acquire the lock before the transaction begins");

    final String reason;
    final String remedy;

    Staleness(String reason, String remedy) {
        this.reason = reason;
        this.remedy = remedy;
    }

    /** Whether a later read of the one entity may make it current. */
    boolean isWorthAnotherRead() {
        return this != CHANGED_BY_BOTH && this != SNAPSHOT;
    }
}

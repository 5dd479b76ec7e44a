package io.coordination.spring.internal.jpa;

import io.coordination.jdbc.internal.fence.StaleSnapshotException;

/**
 * The cases in which code that runs under a lock may still read stale data. Each message has a placeholder for one
 * detail and ends with the remedy.
 */
enum StaleRead {
    CHANGED("%s was changed both before the lock was acquired and by somebody else, so it could not be made current."
            + " Saving it fails. Change it only inside the lock."),
    SNAPSHOT("The lock was acquired inside a transaction with isolation level %s, which may already have"
            + " taken its snapshot. " + StaleSnapshotException.ADVICE + " Or give the locked method REQUIRES_NEW."),

    FENCED_SNAPSHOT("The lock was acquired inside a transaction with isolation level %s, which may already have"
            + " taken its snapshot. The call fails whenever another holder has committed since. "
            + StaleSnapshotException.ADVICE + " Or give the locked method REQUIRES_NEW."),
    TOO_MANY_ENTITIES("The persistence context is too large, so at most %s of its entities and collection elements were"
            + " re-read. Load fewer entities before the lock, or call EntityManager.clear() between locks, or call"
            + " EntityManager.refresh(entity) inside the lock."),
    NOT_READABLE("Re-reading failed for %s. Load these entities only inside the lock, or call"
            + " EntityManager.refresh(entity) there."),
    UNSUPPORTED_PROVIDER("An EntityManager (%s) was open before the lock was acquired, and re-reading is supported only"
            + " for Hibernate. Load entities only inside the lock, or call EntityManager.refresh(entity)"
            + " there, or set spring.jpa.open-in-view=false.");

    private final String messageTemplate;

    StaleRead(String messageTemplate) {
        this.messageTemplate = messageTemplate;
    }

    String describe(Object detail) {
        return messageTemplate.formatted(detail);
    }
}

package io.coordination.operation;

/** The priority of an operation, declared from highest to lowest. */
public enum Priority {
    /**
     * Runs before operations of all other priorities, however long they have waited, and can use the queue capacity
     * that is reserved for critical operations.
     */
    CRITICAL(0),
    /**
     * Runs before lower-priority operations, unless they have waited longer by one aging interval per priority level.
     */
    HIGH(1),
    /** Runs before low-priority operations. */
    MEDIUM(2),
    /** Runs when no other operation is waiting, or after it has waited long enough. */
    LOW(3);

    static final int LEVELS = 4;

    /** The numeric level; 0 is the highest priority. */
    final int level;

    Priority(int level) {
        this.level = level;
    }
}

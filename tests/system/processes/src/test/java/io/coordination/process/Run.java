package io.coordination.process;

import org.jspecify.annotations.Nullable;

/** One operating-system process of an instance. Each restart of the instance is a new run. */
final class Run {

    final String node;
    final int number;

    volatile boolean isKilled;
    private volatile @Nullable Long endedAt;

    Run(String node, int number) {
        this.node = node;
        this.number = number;
    }

    /** Records the last time at which the process is known to have been alive. */
    void markEnded(long at) {
        endedAt = at;
    }

    @Nullable
    Long endedAt() {
        return endedAt;
    }

    @Override
    public String toString() {
        return node + "/" + number;
    }
}

package io.coordination.test.simulation;

import io.coordination.lock.Lease;
import org.jspecify.annotations.Nullable;

/**
 * A resource that rejects a token lower than one it has accepted. Each holder writes to it, even long after its lease
 * has ended.
 */
final class FencedRegister {

    private long highestToken = Long.MIN_VALUE;
    private @Nullable Lease lastWriter;

    /** Returns whether the write was accepted. */
    // Leases are compared by identity
    boolean write(Lease lease) {
        long token = lease.token().value();
        if (token < highestToken) {
            return false;
        }
        Lease previous = lastWriter;
        if (token == highestToken && previous != null && previous != lease) {
            throw new SimulationViolation("a fenced register accepted writes from two leases with the same token: "
                    + previous + " and " + lease);
        }
        highestToken = token;
        lastWriter = lease;
        return true;
    }
}

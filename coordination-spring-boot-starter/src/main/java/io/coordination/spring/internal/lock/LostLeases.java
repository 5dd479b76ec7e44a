package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import org.jspecify.annotations.Nullable;

/** Checks whether a lease was lost. */
public final class LostLeases {

    private LostLeases() {}

    /**
     * Throws a {@link LeaseLostException} if the lease was lost. Does nothing for a lease that the annotated method
     * itself has released.
     */
    public static void throwIfLost(Lease lease) {
        LeaseLostException lost = findLossException(lease);
        if (lost != null) {
            throw lost;
        }
    }

    /** Returns the exception that describes the loss, or null if the lease was not lost. */
    public static @Nullable LeaseLostException findLossException(Lease lease) {
        if (lease.state() != LeaseState.LOST) {
            return null;
        }
        try {
            lease.ensureHeld();
            return null;
        } catch (LeaseLostException lost) {
            return lost;
        }
    }
}

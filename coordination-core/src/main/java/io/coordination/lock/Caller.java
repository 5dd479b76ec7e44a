package io.coordination.lock;

import io.coordination.lock.internal.Hold;
import io.coordination.lock.internal.LeaseOwner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request for one lock, with the owners for which it is made.
 *
 * @param owners the thread if it blocks, and the operations within which it runs
 * @param isBound whether the thread is working under this lock already
 */
record Caller(Resource lock, LockOptions options, List<LeaseOwner> owners, boolean isBlocking, boolean isBound) {

    /** Returns the innermost operation, or null if there is none. */
    @Nullable
    LeaseOwner operation() {
        // A thread has two owners: its own, and its part in the manager
        int index = isBlocking ? 2 : 0;
        return index < owners.size() ? owners.get(index) : null;
    }

    /**
     * Whether the hold lets this caller enter its lease. Work without a thread would run beside the owner's own, so it
     * needs a lease that is only kept.
     */
    boolean isAdmittedBy(Hold hold) {
        return owners.contains(hold.owner) && (isBlocking ? hold.allowsEntry() : hold.is(Hold.Kind.KEPT));
    }
}

package io.coordination.lock;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import java.time.Duration;
import org.slf4j.Logger;

/**
 * Determines how much of a minimum hold the store can enforce without the holder, and warns once per lock name about a
 * longer hold. Thread-safe.
 */
final class HoldLimit {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    private final Duration maxLease;
    private final WarningLimit warnings = new WarningLimit();

    HoldLimit(Duration maxLease) {
        this.maxLease = maxLease;
    }

    /** Returns the maximum duration for which the grant can be renewed at once; see {@link LeaseStore#longestLease}. */
    Duration maxRenewal(Grant grant) {
        return maxLease.compareTo(LockOptions.LONGEST) < 0 ? grant.storeLease.lease : LockOptions.LONGEST;
    }

    void warnIfExceeded(Grant grant, Duration minimumHold) {
        String name = grant.waiter.requested.name();
        if (minimumHold.compareTo(maxRenewal(grant)) > 0 && warnings.once(name)) {
            log.warn(
                    "The lock {} has a minimum hold of {}, but the store keeps it for only {} after this instance has stopped or crashed."
                            + " Another instance can then take the lock early. To prevent that, use a database or Redis as coordination.store,"
                            + " or make both the lease and coordination.peers.grant at least as long as the hold.",
                    name,
                    minimumHold,
                    maxRenewal(grant));
        }
    }
}

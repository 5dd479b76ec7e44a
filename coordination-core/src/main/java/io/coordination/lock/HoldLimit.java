package io.coordination.lock;

import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Determines how much of a minimum hold the store can enforce without the holder, and warns once per lock name about a
 * longer hold. Thread-safe.
 */
final class HoldLimit {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    /** Lock names may contain ids, so no warnings are logged beyond this many names. */
    private static final int MAX_WARNED_NAMES = 100;

    private final Duration maxLease;
    private final Set<String> warnedNames = ConcurrentHashMap.newKeySet();

    HoldLimit(Duration maxLease) {
        this.maxLease = maxLease;
    }

    /** Returns the maximum duration for which the grant can be renewed at once; see {@link LeaseStore#longestLease}. */
    Duration maxRenewal(Grant grant) {
        return maxLease.compareTo(LockOptions.LONGEST) < 0 ? grant.storeLease.lease : LockOptions.LONGEST;
    }

    void warnIfExceeded(Grant grant, Duration minimumHold) {
        String name = grant.waiter.requested.name();
        if (minimumHold.compareTo(maxRenewal(grant)) > 0
                && warnedNames.size() < MAX_WARNED_NAMES
                && warnedNames.add(name)) {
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

package io.coordination.channel;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The identity and settings that this process uses to open links and verify the remote end.
 *
 * @param group a fingerprint of the settings that instances must have in common to share leases; processes of different
 *     groups still link
 * @param secret null if certificates are used for authentication
 * @param versions the supported protocol versions, highest last
 * @param nonces supplies random strings that never repeat
 * @param contacts looks up discovered processes, whose secrets replace {@code secret}; null if the instances are listed
 * @param route the route that this end dials; null if the remote end dials
 * @param receivers the destinations for which this end has a receiver
 */
record LinkIdentity(
        ProcessId self,
        String cluster,
        String group,
        @Nullable Secret secret,
        List<Integer> versions,
        Duration maxClockDifference,
        Supplier<String> nonces,
        @Nullable Function<ProcessId, @Nullable Contact> contacts,
        @Nullable Route route,
        List<Destination> receivers) {

    /** Returns the identity for one link. */
    LinkIdentity forLink(
            @Nullable Function<ProcessId, @Nullable Contact> contacts,
            @Nullable Route route,
            List<Destination> receivers) {
        return new LinkIdentity(
                self, cluster, group, secret, versions, maxClockDifference, nonces, contacts, route, receivers);
    }
}

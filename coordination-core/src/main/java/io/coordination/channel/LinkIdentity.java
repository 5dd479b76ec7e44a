package io.coordination.channel;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The identity and settings with which this process opens its links and checks the other end.
 *
 * @param group a fingerprint of what instances need in common to share leases; processes of different groups link as well
 * @param secret null if certificates prove who may link
 * @param versions of the protocol, the highest last
 * @param nonces random texts, never the same twice
 * @param contacts finds discovered processes, whose secrets replace {@code secret}; null if nodes are listed
 * @param route on which this end dials; null if the other end dials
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

    LinkIdentity withReceivers(List<Destination> value) {
        return new LinkIdentity(
                self, cluster, group, secret, versions, maxClockDifference, nonces, contacts, route, value);
    }

    LinkIdentity towardsDiscovered(Function<ProcessId, @Nullable Contact> known, @Nullable Route dialed) {
        return new LinkIdentity(
                self, cluster, group, null, versions, maxClockDifference, nonces, known, dialed, receivers);
    }
}

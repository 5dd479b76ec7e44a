package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.State;
import java.util.ArrayList;
import java.util.List;

/** Splits the leases known to a voter into parts that fit into messages, regardless of the length of their names. */
final class StateParts {

    /** The maximum size of the leases in one part, in bytes. The preceding fields fit into the rest of the message. */
    static final int MAX_BYTES = 48 * 1024;

    /** The minimum number of leases in every part except the last, even with names of maximum length. */
    static final int MIN_LEASES_PER_PART = 20;

    private StateParts() {}

    /** Splits the leases. Returns at least one part, which may be empty. */
    static List<List<KnownLease>> split(List<KnownLease> leases, ProcessId from) {
        List<List<KnownLease>> parts = new ArrayList<>();
        int partStart = 0;
        int bytes = 0;
        for (int i = 0; i < leases.size(); i++) {
            int leaseBytes = PeerWire.encodedSize(leases.get(i), from);
            if (i - partStart == State.MAX_LEASES || bytes + leaseBytes > MAX_BYTES) {
                parts.add(List.copyOf(leases.subList(partStart, i)));
                partStart = i;
                bytes = 0;
            }
            bytes += leaseBytes;
        }
        parts.add(List.copyOf(leases.subList(partStart, leases.size())));
        return parts;
    }
}

package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.State;
import java.util.ArrayList;
import java.util.List;

/** Splits the leases known to a voter into parts that fit into messages, regardless of the length of their names. */
final class StateParts {

    /** The maximum size of the leases in one part, in bytes. The preceding fields fit into the rest of the message. */
    static final int MOST_BYTES = 48 * 1024;

    /** The minimum number of leases in every part except the last, even with names of maximum length. */
    static final int LEAST_LEASES = 20;

    private StateParts() {}

    /** Returns at least one part, which may be empty. */
    static List<List<KnownLease>> of(List<KnownLease> leases, ProcessId from) {
        List<List<KnownLease>> parts = new ArrayList<>();
        int begin = 0;
        int bytes = 0;
        for (int i = 0; i < leases.size(); i++) {
            int more = PeerWire.size(leases.get(i), from);
            if (i - begin == State.MOST_LEASES || bytes + more > MOST_BYTES) {
                parts.add(List.copyOf(leases.subList(begin, i)));
                begin = i;
                bytes = 0;
            }
            bytes += more;
        }
        parts.add(List.copyOf(leases.subList(begin, leases.size())));
        return parts;
    }
}

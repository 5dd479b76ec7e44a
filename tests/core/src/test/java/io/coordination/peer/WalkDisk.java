package io.coordination.peer;

import java.util.ArrayList;
import java.util.List;

/** The simulated data directory of one voter in a {@link PeerWalk} (a randomized simulation). It survives a crash. */
final class WalkDisk {

    private final List<Long> pendingWrites = new ArrayList<>();
    private long stored;

    Ceiling ceiling() {
        return new Ceiling(stored, 2_000, pendingWrites::add);
    }

    /** Completes the pending writes, so that they survive a crash. */
    List<Long> flush() {
        List<Long> written = List.copyOf(pendingWrites);
        pendingWrites.clear();
        written.forEach(bound -> stored = Math.max(stored, bound));
        return written;
    }

    /** Discards the pending writes. */
    void crash() {
        pendingWrites.clear();
    }
}

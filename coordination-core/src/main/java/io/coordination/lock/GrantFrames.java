package io.coordination.lock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The open {@linkplain LeaseFrame frames} (scopes that bind a lease to a thread) of one grant, by thread. A frame is
 * added only when its thread blocks for another lock. Thread-safe.
 */
final class GrantFrames {

    private final Map<Thread, Set<Entry>> byThread = new HashMap<>(2);

    interface Entry {

        /** Returns false if the frame's handle was closed early. */
        boolean isHoldingGrant();
    }

    synchronized void add(Thread thread, Entry frame) {
        byThread.computeIfAbsent(thread, key -> new LinkedHashSet<>(2)).add(frame);
    }

    synchronized void remove(Thread thread, Entry frame) {
        Set<Entry> frames = byThread.get(thread);
        if (frames != null && frames.remove(frame) && frames.isEmpty()) {
            byThread.remove(thread);
        }
    }

    List<Thread> holders() {
        List<Thread> holders = new ArrayList<>(1);
        synchronized (this) {
            byThread.forEach((thread, frames) -> {
                if (frames.stream().anyMatch(Entry::isHoldingGrant)) {
                    holders.add(thread);
                }
            });
        }
        return holders;
    }
}

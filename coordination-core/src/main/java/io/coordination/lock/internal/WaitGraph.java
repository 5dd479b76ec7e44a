package io.coordination.lock.internal;

import io.coordination.lock.Deadlock;
import io.coordination.lock.DeadlockSearch;
import io.coordination.lock.Resource;
import io.coordination.runtime.internal.Mutex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The part of the graph of waits in this JVM that one wait can reach. Used by one thread. */
final class WaitGraph {

    /** Keeps two threads that have found one deadlock from choosing two victims. */
    private static final Mutex CHOICE = new Mutex();

    private final Wait start;
    private final Map<Deadlock.Wait, Wait> reached = new HashMap<>();

    WaitGraph(Wait start) {
        this.start = start;
        reached.put(start.description, start);
    }

    /** Searches again after each victim, because a lease with several holders can be part of several cycles. */
    void breakDeadlocks() {
        for (List<Deadlock> found = search(); !found.isEmpty(); found = search()) {
            Deadlock deadlock = found.getFirst();
            Wait victim = toWait(deadlock.victim());
            // Leases and waits can end during a search. If all of them still exist, they existed at the same time.
            if (CHOICE.call(() -> search().contains(deadlock) && (victim.isAborted = true))) {
                victim.abort(
                        deadlock,
                        PoolGuard.explain(victim, deadlock.holds().stream().map(hold -> toWait(hold.holder()))));
            }
        }
    }

    private List<Deadlock> search() {
        return DeadlockSearch.findDeadlocks(List.of(start.description), this::findHolds);
    }

    private List<Deadlock.Hold> findHolds(Deadlock.Wait waiting, Resource wanted) {
        List<Deadlock.Hold> holds = new ArrayList<>();
        for (Wait holder : Wait.stalling(toWait(waiting).findBlockers(wanted))) {
            reached.put(holder.description, holder);
            holds.add(new Deadlock.Hold(wanted, holder.description));
        }
        return holds;
    }

    private Wait toWait(Deadlock.Wait description) {
        return Objects.requireNonNull(reached.get(description));
    }
}

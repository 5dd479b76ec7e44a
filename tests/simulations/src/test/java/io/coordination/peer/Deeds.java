package io.coordination.peer;

import io.coordination.peer.LocalStates.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The moves that one node can make next from a row of the {@link Ensemble}.
 *
 * <p>A <em>silent</em> event is a message arrival or a tick after which the node sends nothing and neither acquires nor
 * loses the lease. It commutes with the events of other nodes, because they never remove a message and cannot observe
 * it. It also commutes with time if it leads to the same state one tick later, which is checked. It can therefore be
 * postponed until just before the node's next non-silent event, and even further if it also commutes with that event,
 * which is checked too. As a result, no rows are stored for silent events: each move consists of any number of silent
 * events followed by one non-silent event. No node acquires the lease in an omitted state, and the holder is the same
 * as in the preceding row.
 *
 * <p>Messages from one voter that have the same effect on the node are merged into one event, which means that any of
 * them was sent.
 */
final class Deeds {

    /**
     * @param row the resulting row
     * @param events the events in order, each given as the messages that have the same effect
     * @param heldBase the token base if the node acquired the lease with this move, otherwise 0
     * @param lost whether the node lost its lease
     */
    @SuppressWarnings("ArrayRecordComponent") // Arrays save memory, because there are many instances
    record Deed(int[] row, int[][] events, long heldBase, boolean lost) {}

    @SuppressWarnings("ArrayRecordComponent") // Arrays save memory, because there are many instances
    private record Silent(int[] row, int[][] events) {}

    /** A group of events that have the same effect on a node. */
    private record Event(int from, Step step, boolean isSilent, List<Integer> those) {}

    private final Ensemble all;
    private final boolean keepsSilent;
    private final List<Silent> silent = new ArrayList<>();

    /** The silent rows, keyed by the state of the node. */
    private final Map<Integer, List<int[]>> silentRows = new HashMap<>();

    private List<Deed> deeds = new ArrayList<>();
    private LocalStates node;
    private int who;
    private int tick;

    /** @param keepsSilent whether every event is a separate move */
    Deeds(Ensemble all, boolean keepsSilent) {
        this.all = all;
        this.keepsSilent = keepsSilent;
        this.node = all.node(0);
    }

    List<Deed> of(int which, int[] row, int now) {
        who = which;
        node = all.node(which);
        tick = now;
        deeds = new ArrayList<>();
        silent.clear();
        silentRows.clear();
        silent.add(new Silent(row, new int[0][]));
        for (int i = 0; i < silent.size(); i++) {
            goOn(silent.get(i));
        }
        return deeds;
    }

    private void goOn(Silent at) {
        List<Event> events = new ArrayList<>();
        int local = at.row[who];
        for (int event = LocalStates.RENEW; event <= LocalStates.TICK; event++) {
            add(events, local, Ensemble.NONE, event);
        }
        for (int from = 0; from < ExploreBounds.VOTERS.size(); from++) {
            for (int message : all.messages(at.row, from, who)) {
                add(events, local, from, message);
            }
        }
        for (Event event : events) {
            happens(at, event);
        }
    }

    private void add(List<Event> events, int local, int from, int event) {
        Step step = node.step(local, event, tick);
        if (step == null || step.isNothing(local)) {
            return;
        }
        boolean isSilent = !keepsSilent && isSilent(local, step) && commutesWithTime(local, step, event);
        for (Event other : events) {
            if (from != Ensemble.NONE
                    && other.from == from
                    && other.step.number() == step.number()
                    && other.isSilent == isSilent) {
                other.those.add(event);
                return;
            }
        }
        events.add(new Event(from, step, isSilent, new ArrayList<>(List.of(event))));
    }

    private void happens(Silent at, Event event) {
        Step step = event.step;
        int[] those = event.those.stream().mapToInt(Integer::intValue).toArray();
        int[][] events = Arrays.copyOf(at.events, at.events.length + 1);
        events[at.events.length] = those;
        if (!event.isSilent && isLaterAsWell(silent.get(0).row[who], events, step)) {
            return;
        }
        int[] next = at.row.clone();
        next[who] = step.next();
        if (event.from != Ensemble.NONE) {
            all.arrived(next, event.from, those);
        }
        if (event.isSilent) {
            addSilent(next, events);
            return;
        }
        all.sent(next, step.sent());
        if (who == Ensemble.REBORN && node.isIn(step.next())) {
            all.comeIn(next);
        }
        long before = node.tenure(at.row[who]);
        long after = node.tenure(step.next());
        boolean lost = before != 0 && after == 0 && those[0] != LocalStates.RELEASE;
        deeds.add(new Deed(next, events, after != 0 && after != before ? node.base(step.next()) : 0, lost));
    }

    private void addSilent(int[] next, int[][] events) {
        List<int[]> same = silentRows.computeIfAbsent(next[who], none -> new ArrayList<>(1));
        for (int[] other : same) {
            if (all.coversVoters(other, next)) {
                return;
            }
        }
        same.add(next);
        silent.add(new Silent(next, events));
    }

    private boolean isSilent(int local, Step step) {
        return step.sent().length == 0
                && node.isIn(step.next()) == node.isIn(local)
                && node.tenure(step.next()) == node.tenure(local)
                && node.isHeld(step.next(), tick) == node.isHeld(local, tick);
    }

    private boolean commutesWithTime(int local, Step step, int event) {
        return tick == all.bounds().ticks() || isSame(step, node.step(local, event, tick + 1));
    }

    /** Whether one of the preceding silent events could equally happen after the non-silent event. */
    private boolean isLaterAsWell(int first, int[][] events, Step step) {
        int last = events.length - 1;
        for (int left = 0; left < last; left++) {
            int local = withoutOne(first, events, left);
            Step deed = local == Ensemble.NONE ? null : step(local, events[last]);
            if (deed != null && Arrays.equals(deed.sent(), step.sent())) {
                Step after = step(deed.next(), events[left]);
                if (after != null && after.next() == step.next() && isSilent(deed.next(), after)) {
                    return true;
                }
            }
        }
        return false;
    }

    private int withoutOne(int first, int[][] events, int left) {
        int local = first;
        for (int i = 0; i < events.length - 1; i++) {
            if (i != left) {
                Step one = step(local, events[i]);
                if (one == null || !isSilent(local, one)) {
                    return Ensemble.NONE;
                }
                local = one.next();
            }
        }
        return local;
    }

    private static boolean isSame(Step one, @Nullable Step other) {
        return other != null && one.number() == other.number();
    }

    /** Returns the step that all given events cause in this state, or null if their effects differ. */
    private @Nullable Step step(int local, int[] those) {
        Step same = node.step(local, those[0], tick);
        for (int one : those) {
            if (same != null && !isSame(same, node.step(local, one, tick))) {
                return null;
            }
        }
        return same;
    }
}

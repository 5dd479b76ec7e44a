package io.coordination.peer;

import io.coordination.peer.Moves.Move;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Explores, tick by tick, every state that three voters and two requesters can reach within {@link ExploreBounds}, and
 * searches for two simultaneous holders and for a token that does not increase. Messages arrive in any order, at any
 * time, any number of times, or never.
 *
 * <p>A row represents a set of cluster states. If two rows have the same requester states, one is omitted if every
 * state reachable from it is also reachable from the other; see {@link Ensemble#covers}. Rows that differ only in the
 * names of the voters are merged too.
 */
final class Explorer {

    /** The state space reductions, which the tests compare with each other. */
    enum Reduction {
        /** Omits only the rows that other rows cover. */
        NONE,
        /** Also stores no rows for silent events, which are defined in {@link Moves}. */
        SILENT,
        /** Also treats the voters as interchangeable. */
        ALL
    }

    // Additional columns that are stored with each row
    private static final int NEXT = Ensemble.WIDTH;
    private static final int PARENT = NEXT + 1;
    private static final int NODE = NEXT + 2;
    private static final int EVENTS = NEXT + 3;
    private static final int RENAMING = NEXT + 4;
    private static final int WIDTH = NEXT + 5;

    private static final int END = -1;
    private static final int COVERED = -2;

    private static final int TIME = -1;

    private static final int[][] NO_EVENTS = {};

    private final Ensemble ensemble;
    private final ExploreBounds bounds;
    private final Reduction reduction;
    private final Moves moves;
    private final Rows rows = new Rows(WIDTH);
    private final List<int[][]> events = new ArrayList<>();
    private final Set<List<Long>> seen = new HashSet<>();

    /** The rows of the current tick, indexed by the states of the individually tracked nodes. */
    private LongMap index = new LongMap();

    private final List<Integer> heads = new ArrayList<>();
    private int tick;
    private long pairs;
    private long kept;
    private double states;
    private long moveCount;
    private long grants;
    private long handOvers;
    private long losses;
    private long holding;
    private long ended;
    private @Nullable String violation;

    Explorer(ExploreBounds bounds, Reduction reduction) {
        this.bounds = bounds;
        this.ensemble = new Ensemble(bounds);
        this.reduction = reduction;
        this.moves = new Moves(ensemble, reduction == Reduction.NONE);
    }

    ExplorationResult run() {
        add(ensemble.first(), END, TIME, NO_EVENTS);
        int begin = 0;
        boolean complete = false;
        while (exploreRows(begin)) {
            int end = rows.size();
            count(begin, end);
            if (tick == bounds.ticks()) {
                complete = true;
                break;
            }
            tick++;
            index = new LongMap();
            heads.clear();
            for (int row = begin; row < end && violation == null; row++) {
                if (rows.get(row, NEXT) != COVERED) {
                    add(ensemble.afterTick(row(row)), row, TIME, NO_EVENTS);
                }
            }
            begin = end;
        }
        List<String> path = violation == null ? List.of() : path();
        return new ExplorationResult(
                rows.size(),
                pairs,
                kept,
                states,
                moveCount,
                grants,
                handOvers,
                losses,
                holding,
                ended,
                ensemble.node(Ensemble.RESTARTED).rejoinedStates(),
                ensemble.nodeStates(),
                seen,
                complete,
                violation,
                path);
    }

    /** Verifies for each node that states with equal digests behave equally. Returns the number of steps compared. */
    long verifyDigests() {
        return (long) ensemble.node(0).verifyDigests()
                + ensemble.node(1).verifyDigests()
                + ensemble.node(Ensemble.RESTARTED).verifyDigests();
    }

    private boolean exploreRows(int begin) {
        for (int number = begin; number < rows.size() && violation == null; number++) {
            if (rows.get(number, NEXT) != COVERED) {
                expand(number);
            }
        }
        return violation == null;
    }

    private void expand(int number) {
        int[] row = row(number);
        for (int nodeIndex = 0; nodeIndex <= Ensemble.RESTARTED; nodeIndex++) {
            if (nodeIndex == Ensemble.RESTARTED && row[nodeIndex] == Ensemble.NONE) {
                int[] restarted = ensemble.afterRestart(row, tick);
                if (restarted != null) {
                    add(restarted, number, nodeIndex, new int[][] {{LocalStates.RESTART}});
                }
                return;
            }
            for (Move move : moves.of(nodeIndex, row, tick)) {
                applyMove(move, number, nodeIndex);
            }
        }
    }

    private void applyMove(Move move, int number, int nodeIndex) {
        if (violation != null) {
            return;
        }
        int[] row = move.row();
        if (move.heldBase() != 0) {
            grants++;
            handOvers += row[Ensemble.HELD_BY] == 2 - nodeIndex ? 1 : 0;
            int token = (int) (move.heldBase() - ExploreBounds.at(0).micros());
            if (token <= row[Ensemble.TOKEN]) {
                violation = "the token does not rise";
            }
            row[Ensemble.TOKEN] = Math.max(token, row[Ensemble.TOKEN]);
            row[Ensemble.HELD_BY] = nodeIndex + 1;
        }
        losses += move.lost() ? 1 : 0;
        add(row, number, nodeIndex, move.events());
    }

    private void add(int[] found, int parent, int nodeIndex, int[][] moveEvents) {
        moveCount++;
        if (holds(found, 0) && holds(found, 1)) {
            violation = "two holders";
        }
        int renaming = reduction == Reduction.ALL ? canonicalRenaming(found) : Envelopes.IDENTITY;
        int[] row = ensemble.renamed(found, renaming);
        int head = head(row);
        if (violation == null && isCovered(row, head)) {
            return;
        }
        int[] extended = Arrays.copyOf(row, WIDTH);
        extended[NEXT] = heads.get(head);
        extended[PARENT] = parent;
        extended[NODE] = nodeIndex;
        extended[EVENTS] = events.size();
        extended[RENAMING] = renaming;
        events.add(moveEvents);
        heads.set(head, rows.add(extended));
    }

    private boolean holds(int[] row, int index) {
        return ensemble.node(index).isHeld(row[Ensemble.REQUESTER + index], tick);
    }

    /** Returns the renaming that produces the lexicographically smallest row. */
    private int canonicalRenaming(int[] row) {
        int canonicalRenaming = Envelopes.IDENTITY;
        int[] best = row;
        for (int renaming = 1; renaming < ensemble.renamings(); renaming++) {
            int[] other = ensemble.renamed(row, renaming);
            if (Arrays.compare(other, best) < 0) {
                best = other;
                canonicalRenaming = renaming;
            }
        }
        return canonicalRenaming;
    }

    private int head(int[] row) {
        long key = ((long) row[0] << 22 | row[1]) << 20 | row[Ensemble.RESTARTED] + 1;
        int head = index.get(key);
        if (head == LongMap.NONE) {
            head = heads.size();
            index.put(key, head);
            heads.add(END);
        }
        return head;
    }

    /** Returns whether another row covers the given row. Rows that the given row covers are omitted from now on. */
    private boolean isCovered(int[] row, int head) {
        int before = END;
        int current = heads.get(head);
        while (current != END) {
            int after = rows.get(current, NEXT);
            int[] other = row(current);
            if (ensemble.covers(other, row)) {
                return true;
            }
            if (ensemble.covers(row, other)) {
                if (before == END) {
                    heads.set(head, after);
                } else {
                    rows.set(before, NEXT, after);
                }
                rows.set(current, NEXT, COVERED);
            } else {
                before = current;
            }
            current = after;
        }
        return false;
    }

    private void count(int begin, int end) {
        pairs += heads.size();
        for (int number = begin; number < end; number++) {
            if (rows.get(number, NEXT) != COVERED) {
                int[] row = row(number);
                kept++;
                states += ensemble.combinations(row);
                holding += holds(row, 0) || holds(row, 1) ? 1 : 0;
                ended += hasEnded(row, 0) || hasEnded(row, 1) ? 1 : 0;
                seen.add(List.of((long) tick, base(row, 0), base(row, 1), (long) row[Ensemble.TOKEN]));
            }
        }
    }

    private boolean hasEnded(int[] row, int index) {
        return ensemble.node(index).tenure(row[index]) != 0 && !holds(row, index);
    }

    private long base(int[] row, int index) {
        return holds(row, index) ? ensemble.node(index).base(row[index]) : 0;
    }

    private int[] row(int number) {
        int[] row = new int[Ensemble.WIDTH];
        rows.copy(number, row);
        return row;
    }

    /**
     * Returns the events that led to the last row, using the voter names of the first row. The voters' own steps can be
     * inferred from the messages that arrive.
     */
    private List<String> path() {
        List<Integer> rowPath = new ArrayList<>();
        for (int current = rows.size() - 1; current != END; current = rows.get(current, PARENT)) {
            rowPath.add(0, current);
        }
        List<String> lines = new ArrayList<>();
        int naming = Envelopes.IDENTITY;
        int time = 0;
        for (int current : rowPath.subList(1, rowPath.size())) {
            int nodeIndex = rows.get(current, NODE);
            if (nodeIndex == TIME) {
                lines.add("tick " + ++time);
            }
            for (int[] event : events.get(rows.get(current, EVENTS))) {
                lines.add(describe(nodeIndex, event[0], naming));
            }
            naming = Envelopes.composed(Envelopes.inverse(rows.get(current, RENAMING)), naming);
        }
        return lines;
    }

    private String describe(int nodeIndex, int event, int naming) {
        String name =
                nodeIndex == Ensemble.RESTARTED ? ExploreBounds.VOTERS.get(0) : ExploreBounds.REQUESTERS.get(nodeIndex);
        if (event < 0) {
            return name + " " + LocalStates.EVENTS.get(-1 - event);
        }
        Envelope envelope = ensemble.envelopes().get(ensemble.envelopes().renamed(event, naming));
        return name + " receives from " + envelope.from() + " " + envelope.message();
    }
}

package io.coordination.peer;

import io.coordination.peer.MoveGenerator.Move;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Explores, tick by tick, every state that three voters and two requesters can reach within {@link ExplorationBounds},
 * and searches for two simultaneous holders and for a token that does not increase. Messages arrive in any order, at
 * any time, any number of times, or never.
 *
 * <p>A row represents a set of cluster states. If two rows have the same requester states, one is omitted if every
 * state reachable from it is also reachable from the other; see {@link ClusterStates#covers}. Rows that differ only in
 * the names of the voters are merged too.
 */
final class Explorer {

    /** The state space reductions, which the tests compare with each other. */
    enum Reduction {
        /** Omits only the rows that other rows cover. */
        NONE,
        /** Also stores no rows for silent events, which are defined in {@link MoveGenerator}. */
        SILENT,
        /** Also treats the voters as interchangeable. */
        ALL
    }

    // Additional columns that are stored with each row
    private static final int NEXT = ClusterStates.WIDTH;
    private static final int PARENT = NEXT + 1;
    private static final int NODE = NEXT + 2;
    private static final int EVENTS = NEXT + 3;
    private static final int RENAMING = NEXT + 4;
    private static final int WIDTH = NEXT + 5;

    private static final int END = -1;
    private static final int COVERED = -2;

    private static final int TIME = -1;

    private static final int[][] NO_EVENTS = {};

    private final ClusterStates clusterStates;
    private final ExplorationBounds bounds;
    private final Reduction reduction;
    private final MoveGenerator moveGenerator;
    private final IntTable rows = new IntTable(WIDTH);
    private final List<int[][]> events = new ArrayList<>();
    private final Set<List<Long>> observedStates = new HashSet<>();

    /** The rows of the current tick, indexed by the states of the individually tracked nodes. */
    private LongMap index = new LongMap();

    private final List<Integer> heads = new ArrayList<>();
    private int tick;
    private long pairs;
    private long retainedRows;
    private double states;
    private long moveCount;
    private long grants;
    private long handOvers;
    private long losses;
    private long rowsWithHolder;
    private long rowsWithExpiredLease;
    private @Nullable String violation;

    Explorer(ExplorationBounds bounds, Reduction reduction) {
        this.bounds = bounds;
        this.clusterStates = new ClusterStates(bounds);
        this.reduction = reduction;
        this.moveGenerator = new MoveGenerator(clusterStates, reduction == Reduction.NONE);
    }

    ExplorationResult run() {
        add(clusterStates.initialRow(), END, TIME, NO_EVENTS);
        int begin = 0;
        boolean complete = false;
        while (exploreRows(begin)) {
            int end = rows.size();
            collectStatistics(begin, end);
            if (tick == bounds.ticks()) {
                complete = true;
                break;
            }
            tick++;
            index = new LongMap();
            heads.clear();
            for (int row = begin; row < end && violation == null; row++) {
                if (rows.get(row, NEXT) != COVERED) {
                    add(clusterStates.afterTick(row(row)), row, TIME, NO_EVENTS);
                }
            }
            begin = end;
        }
        List<String> path = violation == null ? List.of() : path();
        return new ExplorationResult(
                rows.size(),
                pairs,
                retainedRows,
                states,
                moveCount,
                grants,
                handOvers,
                losses,
                rowsWithHolder,
                rowsWithExpiredLease,
                clusterStates.node(ClusterStates.RESTARTED).rejoinedStateCount(),
                clusterStates.nodeStateCount(),
                observedStates,
                complete,
                violation,
                path);
    }

    /** Verifies for each node that states with equal digests behave equally. Returns the number of steps compared. */
    long verifyDigests() {
        return (long) clusterStates.node(0).verifyDigests()
                + clusterStates.node(1).verifyDigests()
                + clusterStates.node(ClusterStates.RESTARTED).verifyDigests();
    }

    private boolean exploreRows(int begin) {
        for (int rowIndex = begin; rowIndex < rows.size() && violation == null; rowIndex++) {
            if (rows.get(rowIndex, NEXT) != COVERED) {
                expand(rowIndex);
            }
        }
        return violation == null;
    }

    private void expand(int rowIndex) {
        int[] row = row(rowIndex);
        for (int nodeIndex = 0; nodeIndex <= ClusterStates.RESTARTED; nodeIndex++) {
            if (nodeIndex == ClusterStates.RESTARTED && row[nodeIndex] == ClusterStates.NONE) {
                int[] restarted = clusterStates.afterRestart(row, tick);
                if (restarted != null) {
                    add(restarted, rowIndex, nodeIndex, new int[][] {{LocalStates.RESTART}});
                }
                return;
            }
            for (Move move : moveGenerator.generate(nodeIndex, row, tick)) {
                applyMove(move, rowIndex, nodeIndex);
            }
        }
    }

    private void applyMove(Move move, int rowIndex, int nodeIndex) {
        if (violation != null) {
            return;
        }
        int[] row = move.row();
        if (move.heldBase() != 0) {
            grants++;
            handOvers += row[ClusterStates.HELD_BY] == 2 - nodeIndex ? 1 : 0;
            int token = (int) (move.heldBase() - ExplorationBounds.at(0).micros());
            if (token <= row[ClusterStates.TOKEN]) {
                violation = "the token does not rise";
            }
            row[ClusterStates.TOKEN] = Math.max(token, row[ClusterStates.TOKEN]);
            row[ClusterStates.HELD_BY] = nodeIndex + 1;
        }
        losses += move.lost() ? 1 : 0;
        add(row, rowIndex, nodeIndex, move.events());
    }

    private void add(int[] found, int parent, int nodeIndex, int[][] moveEvents) {
        moveCount++;
        if (isHolding(found, 0) && isHolding(found, 1)) {
            violation = "two holders";
        }
        int renaming = reduction == Reduction.ALL ? canonicalRenaming(found) : EnvelopeTable.IDENTITY;
        int[] row = clusterStates.renamed(found, renaming);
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

    private boolean isHolding(int[] row, int index) {
        return clusterStates.node(index).isHeld(row[ClusterStates.REQUESTER + index], tick);
    }

    /** Returns the renaming that produces the lexicographically smallest row. */
    private int canonicalRenaming(int[] row) {
        int canonicalRenaming = EnvelopeTable.IDENTITY;
        int[] best = row;
        for (int renaming = 1; renaming < clusterStates.renamingCount(); renaming++) {
            int[] other = clusterStates.renamed(row, renaming);
            if (Arrays.compare(other, best) < 0) {
                best = other;
                canonicalRenaming = renaming;
            }
        }
        return canonicalRenaming;
    }

    private int head(int[] row) {
        long key = ((long) row[0] << 22 | row[1]) << 20 | row[ClusterStates.RESTARTED] + 1;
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
            if (clusterStates.covers(other, row)) {
                return true;
            }
            if (clusterStates.covers(row, other)) {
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

    private void collectStatistics(int begin, int end) {
        pairs += heads.size();
        for (int rowIndex = begin; rowIndex < end; rowIndex++) {
            if (rows.get(rowIndex, NEXT) != COVERED) {
                int[] row = row(rowIndex);
                retainedRows++;
                states += clusterStates.combinationCount(row);
                rowsWithHolder += isHolding(row, 0) || isHolding(row, 1) ? 1 : 0;
                rowsWithExpiredLease += hasEnded(row, 0) || hasEnded(row, 1) ? 1 : 0;
                observedStates.add(
                        List.of((long) tick, tokenBase(row, 0), tokenBase(row, 1), (long) row[ClusterStates.TOKEN]));
            }
        }
    }

    private boolean hasEnded(int[] row, int index) {
        return clusterStates.node(index).tenure(row[index]) != 0 && !isHolding(row, index);
    }

    private long tokenBase(int[] row, int index) {
        return isHolding(row, index) ? clusterStates.node(index).tokenBase(row[index]) : 0;
    }

    private int[] row(int rowIndex) {
        int[] row = new int[ClusterStates.WIDTH];
        rows.copy(rowIndex, row);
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
        int renaming = EnvelopeTable.IDENTITY;
        int time = 0;
        for (int current : rowPath.subList(1, rowPath.size())) {
            int nodeIndex = rows.get(current, NODE);
            if (nodeIndex == TIME) {
                lines.add("tick " + ++time);
            }
            for (int[] event : events.get(rows.get(current, EVENTS))) {
                lines.add(describe(nodeIndex, event[0], renaming));
            }
            renaming = EnvelopeTable.compose(EnvelopeTable.inverse(rows.get(current, RENAMING)), renaming);
        }
        return lines;
    }

    private String describe(int nodeIndex, int event, int renaming) {
        String name = nodeIndex == ClusterStates.RESTARTED
                ? ExplorationBounds.VOTERS.get(0)
                : ExplorationBounds.REQUESTERS.get(nodeIndex);
        if (event < 0) {
            return name + " " + LocalStates.EVENT_DESCRIPTIONS.get(-1 - event);
        }
        Envelope envelope =
                clusterStates.envelopes().get(clusterStates.envelopes().renamed(event, renaming));
        return name + " receives from " + envelope.from() + " " + envelope.message();
    }
}

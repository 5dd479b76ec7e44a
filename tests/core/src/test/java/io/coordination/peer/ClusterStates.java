package io.coordination.peer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of all nodes at one time: the requesters and what is known about the voters. A row of numbers represents
 * many states, namely the states of the requesters combined with any of the states that each voter can be in
 * ({@link VoterSets}). A renaming is a permutation of the voters' names.
 *
 * <p>While a restarted voter recovers by reading from the other voters, it depends on them. Its state is then stored as
 * a separate number, and its earlier states remain only as the messages that it may have sent. Once it has rejoined, it
 * is treated like the other voters again.
 */
final class ClusterStates {

    // The columns of a row
    /** The state of the first requester, followed by that of the second. */
    static final int REQUESTER = 0;

    /** The state of the voter {@code a} while it recovers by reading from the other voters, or {@link #NONE}. */
    static final int RESTARTED = 2;

    /** The state set of the first voter, followed by those of the other voters. */
    static final int VOTERS = 3;

    /** The highest fencing token base that any requester has held. */
    static final int TOKEN = 6;

    /** The requester that held the lease last, numbered from 1. Used only for statistics. */
    static final int HELD_BY = 7;

    static final int WIDTH = 8;

    static final int NONE = -1;

    private static final int REQUESTER_COUNT = 2;
    private static final int VOTER_COUNT = 3;

    private final ExplorationBounds bounds;
    private final EnvelopeTable envelopes;
    private final LocalStates[] requesters = new LocalStates[REQUESTER_COUNT];
    private final LocalStates firstVoterStates;
    private final VoterSets[] voters = new VoterSets[VOTER_COUNT];
    private final int[] voterRenamings = new int[VOTER_COUNT];
    private final LongMap messagePositions = new LongMap();
    private final List<int[]> messages = new ArrayList<>();
    private final boolean recoversByReading;

    ClusterStates(ExplorationBounds bounds) {
        this.bounds = bounds;
        this.envelopes = new EnvelopeTable(bounds.group().fingerprint());
        this.recoversByReading = bounds.recoveryMode() != Recovery.Mode.WAIT && bounds.crashes() > 0;
        for (int i = 0; i < REQUESTER_COUNT; i++) {
            requesters[i] = new LocalStates(ExplorationBounds.REQUESTERS.get(i), bounds, envelopes);
        }
        firstVoterStates = new LocalStates(ExplorationBounds.VOTERS.get(0), bounds, envelopes);
        // Voters that behave identically share their state sets, under the name of one of them
        voters[0] = new VoterSets(firstVoterStates, !recoversByReading);
        voters[1] = recoversByReading
                ? new VoterSets(
                        new LocalStates(ExplorationBounds.VOTERS.get(1), bounds.withCrashes(0), envelopes), false)
                : voters[0];
        voters[2] = voters[1];
        for (int i = 0; i < VOTER_COUNT; i++) {
            voterRenamings[i] = EnvelopeTable.swapRenaming(i, recoversByReading ? Math.min(i, 1) : 0);
        }
    }

    int[] initialRow() {
        int[] row = new int[WIDTH];
        row[RESTARTED] = NONE;
        for (int i = 0; i < VOTER_COUNT; i++) {
            row[VOTERS + i] = voters[i].initialSet();
        }
        return row;
    }

    LocalStates node(int nodeIndex) {
        return nodeIndex == RESTARTED ? firstVoterStates : requesters[nodeIndex];
    }

    EnvelopeTable envelopes() {
        return envelopes;
    }

    VoterSets voter(int index) {
        return voters[index];
    }

    // ---- Messages that can arrive

    /** Returns the messages that a voter may have sent to one of the individually tracked nodes. */
    int[] messages(int[] row, int from, int nodeIndex) {
        int set = row[VOTERS + from];
        long key = (long) set << 8 | from << 4 | nodeIndex;
        int position = messagePositions.get(key);
        if (position == LongMap.NONE) {
            position = messages.size();
            messagePositions.put(key, position);
            messages.add(Arrays.stream(voters[from].messages(set))
                    .map(message -> envelopes.renamed(message, voterRenamings[from]))
                    .filter(message -> isAddressedTo(message, nodeIndex))
                    .toArray());
        }
        return messages.get(position);
    }

    private boolean isAddressedTo(int message, int nodeIndex) {
        return nodeIndex == RESTARTED ? envelopes.isToVoter(message, 0) : envelopes.isToRequester(message, nodeIndex);
    }

    // ---- Row transitions

    /** Records that the voter must have sent one of the given messages. */
    void recordArrival(int[] row, int from, int[] messages) {
        int[] sent = new int[messages.length];
        for (int i = 0; i < sent.length; i++) {
            sent[i] = envelopes.renamed(messages[i], voterRenamings[from]);
        }
        Arrays.sort(sent);
        row[VOTERS + from] = voters[from].filter(row[VOTERS + from], sent);
    }

    void recordSent(int[] row, int[] sent) {
        for (int to = 0; to < VOTER_COUNT && sent.length > 0; to++) {
            int index = to;
            int[] messagesToVoter = Arrays.stream(sent)
                    .filter(message -> envelopes.isToVoter(message, index))
                    .map(message -> envelopes.renamed(message, voterRenamings[index]))
                    .toArray();
            if (messagesToVoter.length > 0) {
                row[VOTERS + to] = voters[to].add(row[VOTERS + to], messagesToVoter);
            }
        }
    }

    int[] afterTick(int[] row) {
        int[] next = row.clone();
        for (int i = 0; i < VOTER_COUNT; i++) {
            next[VOTERS + i] = voters[i].tick(next[VOTERS + i]);
        }
        return next;
    }

    /** Restarts the first voter, which loses its memory, if that is modeled as a separate event. */
    int @Nullable [] afterRestart(int[] row, int tick) {
        LocalStates.Step step = recoversByReading && row[RESTARTED] == NONE && !voters[0].hasRestarted(row[VOTERS])
                ? firstVoterStates.step(LocalStates.INITIAL_STATE, LocalStates.RESTART, tick)
                : null;
        if (step == null) {
            return null;
        }
        int[] next = row.clone();
        next[RESTARTED] = step.next();
        next[VOTERS] = voters[0].restart(next[VOTERS]);
        return next;
    }

    /** Lets the recovering voter vote again. The messages that it may have sent before its restart can still arrive. */
    void rejoin(int[] row) {
        row[VOTERS] = voters[0].replaceWithSuccessor(row[VOTERS], row[RESTARTED]);
        row[RESTARTED] = NONE;
    }

    // ---- Row comparison

    /**
     * Whether every state that is reachable from the other row is also reachable from this row. The requesters must be
     * in the same states in both.
     */
    boolean covers(int[] row, int[] other) {
        return row[TOKEN] >= other[TOKEN] && coversVoters(row, other);
    }

    boolean coversVoters(int[] row, int[] other) {
        for (int i = 0; i < VOTER_COUNT; i++) {
            if (!voters[i].covers(row[VOTERS + i], other[VOTERS + i])) {
                return false;
            }
        }
        return true;
    }

    /** Returns the number of voter renamings under which the model is symmetric. */
    int renamingCount() {
        return recoversByReading ? EnvelopeTable.FIRST_FIXED_COUNT : EnvelopeTable.RENAMING_COUNT;
    }

    int[] renamed(int[] row, int renaming) {
        int[] other = row.clone();
        for (int i = 0; i < REQUESTER_COUNT; i++) {
            other[REQUESTER + i] = requesters[i].renamed(row[REQUESTER + i], renaming);
        }
        if (row[RESTARTED] != NONE) {
            other[RESTARTED] = firstVoterStates.renamed(row[RESTARTED], renaming);
        }
        for (int i = 0; i < VOTER_COUNT; i++) {
            other[VOTERS + EnvelopeTable.renamedVoter(i, renaming)] = row[VOTERS + i];
        }
        return other;
    }

    /** Returns the number of combined states that the voters can be in. */
    double combinationCount(int[] row) {
        double product = 1;
        for (int i = 0; i < VOTER_COUNT; i++) {
            product *= voters[i].states(row[VOTERS + i]);
        }
        return product;
    }

    /** Returns the number of distinct states of the individual nodes. */
    int nodeStateCount() {
        return requesters[0].size() + requesters[1].size() + firstVoterStates.size();
    }

    ExplorationBounds bounds() {
        return bounds;
    }
}

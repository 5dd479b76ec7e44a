package io.coordination.test.simulation;

import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * A simulated rolling change of the voter list: the target list, and the list that each instance was started with. One
 * voter is added or removed at a time.
 */
final class Rollout {

    private static final int MIN_VOTERS = 3;

    private final List<String> candidates;
    private final Map<String, List<String>> voterListsByNode = new HashMap<>();
    private List<String> voters;
    private List<String> previousVoters;

    Rollout(List<String> candidates, int voterCount) {
        this.candidates = candidates;
        this.voters = candidates.subList(0, voterCount);
        this.previousVoters = this.voters;
    }

    List<String> voters() {
        return voters;
    }

    boolean hasCurrentVoters(PeerGroup group) {
        return group.voters().equals(voters);
    }

    List<String> assignVoterList(String node, boolean useTargetList) {
        List<String> list = useTargetList ? voters : voterListsByNode.getOrDefault(node, voters);
        voterListsByNode.put(node, list);
        return list;
    }

    /** Returns the previous list of voters while a change is in progress. */
    List<String> previousVotersFor(List<String> list) {
        return list.equals(voters) ? previousVoters : list;
    }

    boolean isComplete(Collection<SimulatedProcess> running) {
        return running.stream()
                .allMatch(process -> hasCurrentVoters(process.group) && process.leaseStore.state() == PeerState.READY);
    }

    /**
     * Removes the previous list from the settings, so that instances started afterwards can recover by reading the
     * state of other voters again.
     */
    void complete() {
        previousVoters = voters;
    }

    void changeOneVoter(SplittableRandom random) {
        previousVoters = voters;
        List<String> changed = new ArrayList<>(voters);
        String candidate = candidates.get(random.nextInt(candidates.size()));
        if (!changed.remove(candidate)) {
            changed.add(candidate);
        }
        if (changed.size() >= MIN_VOTERS) {
            voters = List.copyOf(new TreeSet<>(changed));
        }
    }
}

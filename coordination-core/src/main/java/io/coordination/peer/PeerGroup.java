package io.coordination.peer;

import io.coordination.Internal;
import io.coordination.runtime.internal.Bounds;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/**
 * The settings that all instances share. A message from an instance with different settings is rejected.
 *
 * @param voters the node ids of the 1 to 15 voters, a majority of which grants a lease; sorted and without duplicates
 * @param longestGrant the longest lease that a voter grants; longer leases are sustained by renewal
 * @param maxClockDifference the maximum difference between the wall clocks of two instances. Only the order of tokens
 *     across restarts depends on it
 * @param workersMayAsk whether instances that do not vote may hold leases
 * @hidden
 */
@Internal
public record PeerGroup(
        List<String> voters, Duration longestGrant, Duration maxClockDifference, boolean workersMayAsk) {

    static final int MAX_VOTERS = 15;

    /**
     * The maximum of the configured durations. It prevents an overflow in nanoseconds, even after multiplication by a
     * margin.
     */
    private static final Duration MAX_DURATION = Duration.ofDays(1);

    public PeerGroup {
        voters = List.copyOf(new TreeSet<>(Objects.requireNonNull(voters, "voters")));
        if (voters.isEmpty() || voters.size() > MAX_VOTERS) {
            throw new IllegalArgumentException("There must be 1 to " + MAX_VOTERS + " voters, but there were "
                    + voters.size() + ". List 3 or 5 instances in coordination.peers.members; others can be workers.");
        }
        Bounds.requirePositive("longestGrant", longestGrant, MAX_DURATION);
        Bounds.requirePositive("maxClockDifference", maxClockDifference, MAX_DURATION);
    }

    /** {@return the size of a majority} */
    public int quorum() {
        return voters.size() / 2 + 1;
    }

    /**
     * Returns the number of rejections that rules out a majority. Any set of this many voters overlaps every majority.
     */
    int blockingMinoritySize() {
        return voters.size() - quorum() + 1;
    }

    boolean isVoter(String node) {
        return voters.contains(node);
    }

    /** {@return a hash of the group} For all practical purposes, different groups have different hashes. */
    public long fingerprint() {
        long hash = 0xcbf29ce484222325L;
        for (char c : inWords().toCharArray()) {
            hash = (hash ^ c) * 0x100000001b3L;
        }
        return hash;
    }

    /**
     * {@return a human-readable description, for finding out how the settings of two instances differ} The fingerprint
     * is computed from this text, so if its wording changes, instances of different releases reject each other's lease
     * messages.
     */
    public String inWords() {
        return "voters " + voters + ", longest grant " + longestGrant + ", clocks within " + maxClockDifference
                + (workersMayAsk ? ", workers may ask" : ", workers may not ask");
    }
}

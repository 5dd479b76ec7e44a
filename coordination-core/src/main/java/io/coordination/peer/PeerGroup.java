package io.coordination.peer;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/**
 * The settings that all members share. A message from a member with other ones is refused.
 *
 * @param voters the node ids whose majority grants, 1 to 15, sorted and without repeats
 * @param longestGrant the longest lease that a voter grants; longer ones live by renewal
 * @param maxClockDifference by how much the wall clocks of two members may differ. Only the order of tokens across restarts depends on it
 * @param workersMayAsk whether members that do not vote may hold leases
 */
public record PeerGroup(
        List<String> voters, Duration longestGrant, Duration maxClockDifference, boolean workersMayAsk) {

    static final int MOST_VOTERS = 15;

    /** A time that is multiplied by a margin later stays far below the end of the range of nanoseconds. */
    private static final Duration LONGEST = Duration.ofDays(1);

    public PeerGroup {
        voters = List.copyOf(new TreeSet<>(Objects.requireNonNull(voters, "voters")));
        if (voters.isEmpty() || voters.size() > MOST_VOTERS) {
            throw new IllegalArgumentException("There are 1 to " + MOST_VOTERS + " voters, but there were "
                    + voters.size() + ". List 3 or 5 instances in coordination.peers.members; others can be workers.");
        }
        requireLength("longestGrant", longestGrant);
        requireLength("maxClockDifference", maxClockDifference);
    }

    /** {@return the size of a majority} */
    public int quorum() {
        return voters.size() / 2 + 1;
    }

    /** So many refusals rule a majority out, and so many answers include a member of every majority. */
    int blocking() {
        return voters.size() - quorum() + 1;
    }

    boolean isVoter(String node) {
        return voters.contains(node);
    }

    /** {@return a hash of the group} Different groups have different ones, for all practical purposes. */
    public long fingerprint() {
        long hash = 0xcbf29ce484222325L;
        for (char c : inWords().toCharArray()) {
            hash = (hash ^ c) * 0x100000001b3L;
        }
        return hash;
    }

    /**
     * {@return a text for people who have to find out in what two members differ} The fingerprint is made of it: if the words change, instances of two
     * releases refuse each other's lease messages.
     */
    public String inWords() {
        return "voters " + voters + ", longest grant " + longestGrant + ", clocks within " + maxClockDifference
                + (workersMayAsk ? ", workers may ask" : ", workers may not ask");
    }

    private static void requireLength(String what, Duration value) {
        if (Objects.requireNonNull(value, what).isNegative() || value.isZero() || value.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    what + " is longer than zero and at most " + LONGEST.toHours() + " hours, but was " + value + ".");
        }
    }
}

package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.Standing;
import io.coordination.peer.PeerMessage.State;
import io.coordination.peer.PeerMessage.Wanted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Interns envelopes, so that equal envelopes have the same number. Also maps an envelope to its equivalent under a
 * renaming (a permutation of the voters' names).
 */
final class EnvelopeTable {

    /** All permutations of three voters. The first is the identity. */
    private static final int[][] RENAMINGS = {{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {2, 1, 0}, {1, 2, 0}, {2, 0, 1}};

    static final int IDENTITY = 0;

    /**
     * The number of renamings. {@link #FIRST_FIXED_COUNT} is the number of those that leave the first voter unchanged.
     */
    static final int RENAMING_COUNT = RENAMINGS.length;

    static final int FIRST_FIXED_COUNT = 2;

    private static final List<String> NODES = List.of("p", "q", "a", "b", "c");
    private static final int FIRST_VOTER = 2;

    private final long fingerprint;
    private final Map<Envelope, Integer> numbers = new HashMap<>();
    private final List<Envelope> byNumber = new ArrayList<>();
    private final List<Integer> recipients = new ArrayList<>();
    private final LongMap renamedNumbers = new LongMap();

    /** Creates a table for nodes that are all in the group with the given fingerprint. */
    EnvelopeTable(long fingerprint) {
        this.fingerprint = fingerprint;
    }

    long fingerprint() {
        return fingerprint;
    }

    int intern(Envelope envelope) {
        Integer existingNumber = numbers.putIfAbsent(envelope, byNumber.size());
        if (existingNumber == null) {
            byNumber.add(envelope);
            recipients.add(NODES.indexOf(envelope.to()));
            return byNumber.size() - 1;
        }
        return existingNumber;
    }

    Envelope get(int number) {
        return byNumber.get(number);
    }

    boolean isToRequester(int number, int index) {
        return recipients.get(number) == index;
    }

    boolean isToVoter(int number, int index) {
        return recipients.get(number) == FIRST_VOTER + index;
    }

    /** Clears the fields that affect only the responses to callers; see {@link StateDigest}. */
    static PeerMessage withoutIrrelevantFields(PeerMessage message) {
        if (message instanceof Grant original) {
            return new Grant(original.resource(), original.echo(), original.standing(), original.base(), false);
        }
        if (message instanceof Queued original) {
            // Use one name for all holders, so that a blocked attempt is still refused immediately
            ProcessId holder = new ProcessId("holder", 1);
            return new Queued(
                    original.resource(),
                    original.echo(),
                    original.standing(),
                    Duration.ZERO,
                    holder,
                    original.behindEarlier());
        }
        return message;
    }

    // ---- Renaming

    static int renamedVoter(int index, int renaming) {
        return RENAMINGS[renaming][index];
    }

    /** Returns the renaming that swaps two voters. */
    static int swapRenaming(int voter, int otherVoter) {
        for (int i = 0; i < RENAMING_COUNT; i++) {
            int third = 3 - voter - otherVoter;
            if (RENAMINGS[i][voter] == otherVoter && (voter == otherVoter || RENAMINGS[i][third] == third)) {
                return voter == otherVoter ? IDENTITY : i;
            }
        }
        throw new IllegalArgumentException();
    }

    /** Returns the renaming that applies the first renaming and then the second. */
    static int compose(int first, int second) {
        for (int i = 0; i < RENAMING_COUNT; i++) {
            boolean isSame = true;
            for (int index = 0; index < 3; index++) {
                isSame &= RENAMINGS[i][index] == RENAMINGS[second][RENAMINGS[first][index]];
            }
            if (isSame) {
                return i;
            }
        }
        throw new IllegalArgumentException();
    }

    static int inverse(int renaming) {
        for (int i = 0; i < RENAMING_COUNT; i++) {
            if (compose(i, renaming) == IDENTITY) {
                return i;
            }
        }
        throw new IllegalArgumentException();
    }

    int renamed(int number, int renaming) {
        if (renaming == IDENTITY) {
            return number;
        }
        long key = (long) number << 3 | renaming;
        int renamedNumber = renamedNumbers.get(key);
        if (renamedNumber == LongMap.NONE) {
            Envelope original = byNumber.get(number);
            renamedNumber = intern(new Envelope(
                    new ProcessId(
                            renamedNodeId(original.from().nodeId(), renaming),
                            original.from().incarnation()),
                    renamedNodeId(original.to(), renaming),
                    original.incarnation(),
                    original.fingerprint(),
                    renamed(original.message(), renaming)));
            renamedNumbers.put(key, renamedNumber);
        }
        return renamedNumber;
    }

    private static PeerMessage renamed(PeerMessage message, int renaming) {
        if (message instanceof Grant original) {
            return new Grant(
                    original.resource(),
                    original.echo(),
                    renamed(original.standing(), renaming),
                    original.base(),
                    original.othersWait());
        }
        if (message instanceof Queued original) {
            return new Queued(
                    original.resource(),
                    original.echo(),
                    renamed(original.standing(), renaming),
                    original.remaining(),
                    original.holder(),
                    original.behindEarlier());
        }
        if (message instanceof Stale original) {
            return new Stale(original.resource(), original.echo(), renamed(original.standing(), renaming));
        }
        if (message instanceof Wanted original) {
            return new Wanted(
                    original.resource(), original.echo(), renamed(original.standing(), renaming), original.head());
        }
        if (message instanceof State original) {
            return new State(
                    original.attempt(),
                    renamed(original.standing(), renaming),
                    original.recovering(),
                    original.coldVector(),
                    original.part(),
                    original.parts(),
                    original.leases());
        }
        return message;
    }

    private static Standing renamed(Standing standing, int renaming) {
        Map<String, Long> incarnations = new TreeMap<>();
        standing.incarnations()
                .forEach((node, incarnation) -> incarnations.put(renamedNodeId(node, renaming), incarnation));
        return new Standing(Map.copyOf(incarnations), standing.floor());
    }

    private static String renamedNodeId(String node, int renaming) {
        int position = NODES.indexOf(node);
        return position < FIRST_VOTER ? node : NODES.get(FIRST_VOTER + RENAMINGS[renaming][position - FIRST_VOTER]);
    }
}

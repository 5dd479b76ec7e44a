package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.OfVoter;
import io.coordination.time.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Delays the response to a release until a majority of the voters has confirmed its {@code Free} message. The remaining
 * voters are then too few to reject the next request. The wait also ends after a timeout, or when no majority can
 * confirm. No safety rule depends on a confirmation.
 */
final class Confirmations {

    /** The maximum number of pending releases. Further releases get an immediate response. */
    static final int MAX_PENDING = 100_000;

    private final int quorum;
    private final long timeoutNanos;
    private final Map<String, KnownVoter> voters = new HashMap<>();

    /**
     * The pending releases by the stamp (timestamp) of their {@code Free} message. Stamps increase with time, so the
     * first entry times out first.
     */
    private final NavigableMap<Long, PendingRelease> byStamp = new TreeMap<>();

    private final Map<Acquisition, PendingRelease> byAcquisition = new HashMap<>();

    Confirmations(PeerGroup group, PeerTimes times) {
        this.quorum = group.quorum();
        this.timeoutNanos = PeerTimes.MAX_BACKOFF_FACTOR * times.retry();
        group.voters().forEach(voter -> voters.put(voter, new KnownVoter()));
    }

    // ---- events

    /** Called when a {@code Free} with this stamp has been sent to each voter. */
    void expectConfirmations(Resource resource, Ticket ticket, Moment stamp, Moment now) {
        PendingRelease release =
                new PendingRelease(new Acquisition(resource, ticket), stamp.nanos(), now.nanos() + timeoutNanos);
        voters.forEach((name, voter) -> {
            if (!voter.isUnresponsive) {
                release.awaited.add(name);
            }
        });
        if (release.awaited.size() >= quorum && byStamp.size() < MAX_PENDING) {
            byStamp.put(release.stamp, release);
            byAcquisition.put(release.acquisition, release);
        }
    }

    /** Runs the reply when the wait for this release ends, or immediately if there is no wait. */
    void runWhenDone(Resource resource, Ticket ticket, Runnable reply) {
        PendingRelease release = byAcquisition.get(new Acquisition(resource, ticket));
        if (release == null) {
            reply.run();
        } else {
            release.replies.add(reply);
        }
    }

    /** Handles a response from a voter. Any response shows that the voter is reachable again. */
    void onResponse(ProcessId from, OfVoter response) {
        KnownVoter voter = voters.get(from.nodeId());
        if (voter == null || from.incarnation() < voter.incarnation) {
            return;
        }
        voter.incarnation = from.incarnation();
        voter.isUnresponsive = false;
        if (response.confirmsFree()) {
            confirm(from.nodeId(), response.echo());
        }
    }

    /** Called when the {@code Free} with this stamp could not be sent to the voter. */
    void onSendFailed(String voter, Moment stamp) {
        PendingRelease release = byStamp.get(stamp.nanos());
        if (release != null) {
            release.awaited.remove(voter);
            finishIfDecided(release);
        }
    }

    void tick(Moment now) {
        while (deadline() <= now.nanos()) {
            PendingRelease release = byStamp.firstEntry().getValue();
            voters.forEach((name, voter) -> voter.isUnresponsive |= release.awaited.contains(name));
            finish(release);
        }
    }

    void finishAll() {
        List.copyOf(byStamp.values()).forEach(this::finish);
    }

    long deadline() {
        return byStamp.isEmpty() ? Timers.NEVER : byStamp.firstEntry().getValue().deadline;
    }

    // ---- steps

    private void confirm(String voter, Moment stamp) {
        PendingRelease release = byStamp.get(stamp.nanos());
        if (release != null) {
            release.awaited.remove(voter);
            release.confirmed.add(voter);
            finishIfDecided(release);
        }
    }

    private void finishIfDecided(PendingRelease release) {
        int confirmed = release.confirmed.size();
        if (confirmed >= quorum || confirmed + release.awaited.size() < quorum) {
            finish(release);
        }
    }

    private void finish(PendingRelease release) {
        byStamp.remove(release.stamp);
        byAcquisition.remove(release.acquisition, release);
        release.replies.forEach(Runnable::run);
    }

    private record Acquisition(Resource resource, Ticket ticket) {}

    private static final class PendingRelease {

        final Acquisition acquisition;
        final long stamp;
        final long deadline;
        final Set<String> awaited = new HashSet<>();
        final Set<String> confirmed = new HashSet<>();

        /**
         * The replies to run when the wait ends. There can be several, because the lock manager retries a release that
         * has no response yet.
         */
        final List<Runnable> replies = new ArrayList<>(1);

        PendingRelease(Acquisition acquisition, long stamp, long deadline) {
            this.acquisition = acquisition;
            this.stamp = stamp;
            this.deadline = deadline;
        }
    }

    private static final class KnownVoter {

        long incarnation = Long.MIN_VALUE;

        /** Whether a release has timed out on this voter. Later releases do not wait for it. */
        boolean isUnresponsive;
    }
}

package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Read;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A recovered voter in a group of three, and the messages that it sends. The test advances the time manually, in
 * milliseconds.
 */
final class VoterFixture {

    static final Duration LEASE = Duration.ofSeconds(10);
    static final Resource SEAT = Resource.named("seat");

    private static final long MILLIS = 1_000_000;

    private final List<PeerMessage> sent = new ArrayList<>();
    private long now = MILLIS;
    final Voter voter;

    VoterFixture() {
        this(Ceiling.none());
    }

    VoterFixture(Ceiling ceiling) {
        PeerGroup group = new PeerGroup(List.of("a", "b", "c"), LEASE, Duration.ofSeconds(1), true);
        ProcessId self = new ProcessId("a", 1);
        PeerTimes times = PeerTimes.of(group);
        PeerContext membership = PeerContext.of(self, group, times, (node, incarnation, message) -> sent.add(message));
        Recovery recovery = new Recovery(membership, Recovery.Mode.WAIT, moment());
        voter = new Voter(membership, recovery, ceiling, 0, moment());
        advance(times.quarantine() / MILLIS + 1);
    }

    void advance(long millis) {
        now += millis * MILLIS;
        voter.tick(moment());
    }

    /**
     * Sends a request, and returns the messages that the voter sends in response. {@code ticket} determines the order
     * of the requests.
     */
    List<PeerMessage> request(String node, Resource resource, long ticket, long base, boolean held) {
        ProcessId process = new ProcessId(node, 1);
        Ask request = new Ask(resource, moment(), new Ticket(ticket, process), baseOffset() + base, LEASE, held, false);
        sent.clear();
        voter.onAcquire(process, request, moment());
        return List.copyOf(sent);
    }

    List<PeerMessage> release(String node) {
        return release(node, SEAT, null);
    }

    /**
     * Sends a release, and returns the voter's responses.
     *
     * @param next the node id that should get the lease next
     */
    List<PeerMessage> release(String node, Resource resource, @Nullable String next) {
        sent.clear();
        voter.onFree(new ProcessId(node, 1), new Free(resource, moment(), next), moment());
        return List.copyOf(sent);
    }

    /** Reports that the disk write has completed, and returns the messages that the voter then sends. */
    List<PeerMessage> completeCeilingWrite() {
        sent.clear();
        voter.onCeilingWriteCompleted(moment());
        return List.copyOf(sent);
    }

    /** Returns the state that the voter reports to a recovering voter. */
    List<PeerMessage> readState(String node) {
        sent.clear();
        voter.read(new ProcessId(node, 1), new Read(1), moment());
        return List.copyOf(sent);
    }

    /**
     * Returns the offset that is added to all fencing token bases, which is above the minimum that a voter accepts
     * after recovering by waiting.
     */
    long baseOffset() {
        return 10_000_000_000L;
    }

    private Moment moment() {
        return new Moment(now, now / 1_000);
    }
}

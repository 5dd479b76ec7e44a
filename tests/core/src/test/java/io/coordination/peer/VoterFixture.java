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

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final List<PeerMessage> sentMessages = new ArrayList<>();
    private long now = NANOS_PER_MILLI;
    final Voter voter;

    VoterFixture() {
        this(Ceiling.unbounded());
    }

    VoterFixture(Ceiling ceiling) {
        PeerGroup group = new PeerGroup(List.of("a", "b", "c"), LEASE, Duration.ofSeconds(1), true);
        ProcessId self = new ProcessId("a", 1);
        PeerTimes times = PeerTimes.of(group);
        PeerContext context =
                PeerContext.of(self, group, times, (node, incarnation, message) -> sentMessages.add(message));
        Recovery recovery = new Recovery(context, Recovery.Mode.WAIT, moment());
        voter = new Voter(context, recovery, ceiling, 0, moment());
        advance(times.quarantine() / NANOS_PER_MILLI + 1);
    }

    void advance(long millis) {
        now += millis * NANOS_PER_MILLI;
        voter.tick(moment());
    }

    /**
     * Sends a request, and returns the messages that the voter sends in response. {@code ticket} determines the order
     * of the requests.
     */
    List<PeerMessage> request(String node, Resource resource, long ticket, long tokenBase, boolean held) {
        ProcessId process = new ProcessId(node, 1);
        Ask request = new Ask(
                resource, moment(), new Ticket(ticket, process), tokenBaseOffset() + tokenBase, LEASE, held, false);
        sentMessages.clear();
        voter.onAcquire(process, request, moment());
        return List.copyOf(sentMessages);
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
        sentMessages.clear();
        voter.onFree(new ProcessId(node, 1), new Free(resource, moment(), next), moment());
        return List.copyOf(sentMessages);
    }

    /** Reports that the disk write has completed, and returns the messages that the voter then sends. */
    List<PeerMessage> completeCeilingWrite() {
        sentMessages.clear();
        voter.onCeilingWriteCompleted(moment());
        return List.copyOf(sentMessages);
    }

    /** Returns the state that the voter reports to a recovering voter. */
    List<PeerMessage> readState(String node) {
        sentMessages.clear();
        voter.read(new ProcessId(node, 1), new Read(1), moment());
        return List.copyOf(sentMessages);
    }

    /**
     * Returns the offset that is added to all fencing token bases, which is above the minimum that a voter accepts
     * after recovering by waiting.
     */
    long tokenBaseOffset() {
        return 10_000_000_000L;
    }

    private Moment moment() {
        return new Moment(now, now / 1_000);
    }
}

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
 * A recovered voter in a group of three, and the messages that it sends. Time advances only when the test says so, in
 * milliseconds.
 */
final class OneVoter {

    static final Duration LEASE = Duration.ofSeconds(10);
    static final Resource SEAT = Resource.named("seat");

    private static final long MILLIS = 1_000_000;

    private final List<PeerMessage> said = new ArrayList<>();
    private long now = MILLIS;
    final Voter voter;

    OneVoter() {
        this(Ceiling.none());
    }

    OneVoter(Ceiling ceiling) {
        PeerGroup group = new PeerGroup(List.of("a", "b", "c"), LEASE, Duration.ofSeconds(1), true);
        ProcessId self = new ProcessId("a", 1);
        PeerTimes times = PeerTimes.of(group);
        Membership member = Membership.of(self, group, times, (node, incarnation, message) -> said.add(message));
        Recovery recovery = new Recovery(member, Recovery.Way.WAIT, moment());
        voter = new Voter(member, recovery, ceiling, 0, moment());
        pass(times.quarantine() / MILLIS + 1);
    }

    void pass(long millis) {
        now += millis * MILLIS;
        voter.tick(moment());
    }

    /**
     * Sends a request, and returns the messages that the voter sends in response. {@code ticket} determines the order
     * of the requests.
     */
    List<PeerMessage> asks(String node, Resource resource, long ticket, long base, boolean held) {
        ProcessId process = new ProcessId(node, 1);
        Ask ask = new Ask(resource, moment(), new Ticket(ticket, process), wall() + base, LEASE, held, false);
        said.clear();
        voter.asked(process, ask, moment());
        return List.copyOf(said);
    }

    List<PeerMessage> frees(String node) {
        return frees(node, SEAT, null);
    }

    /**
     * Sends a release, and returns the voter's responses.
     *
     * @param next the node id that should get the lease next
     */
    List<PeerMessage> frees(String node, Resource resource, @Nullable String next) {
        said.clear();
        voter.freed(new ProcessId(node, 1), new Free(resource, moment(), next), moment());
        return List.copyOf(said);
    }

    /** Reports that the disk write has completed, and returns the messages that the voter then sends. */
    List<PeerMessage> ceilingTried() {
        said.clear();
        voter.ceilingTried(moment());
        return List.copyOf(said);
    }

    /** Returns the state that the voter reports to a recovering voter. */
    List<PeerMessage> isReadBy(String node) {
        said.clear();
        voter.read(new ProcessId(node, 1), new Read(1), moment());
        return List.copyOf(said);
    }

    /** Bases are relative to this value, which is above the floor of a voter that recovered by waiting. */
    long wall() {
        return 10_000_000_000L;
    }

    private Moment moment() {
        return new Moment(now, now / 1_000);
    }
}

package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All other nodes: configured ones for ever, and nodes that dialed until they are gone. Decides which link a node has, and which nodes to
 * dial. Not safe for several threads.
 */
final class Membership {

    /** The most nodes that are not configured. */
    static final int MOST_UNLISTED = 1_024;

    private final String self;
    private final Consumer<? super MemberChange> changes;
    private final Map<String, Peer> peers = new TreeMap<>();
    private final Map<String, LinkRunner> links = new ConcurrentHashMap<>();
    private final int listed;

    /** @param dialsAll whether no node can dial this process */
    Membership(
            String self,
            Map<String, URI> members,
            boolean dialsAll,
            Consumer<? super MemberChange> changes,
            Moment now) {
        this.self = self;
        this.changes = changes;
        members.forEach((node, address) -> {
            if (!node.equals(self)) {
                // One link for each pair: both ends agree on who opens it
                peers.put(node, new Peer(node, address, dialsAll || self.compareTo(node) < 0, now));
            }
        });
        this.listed = peers.size();
    }

    /**
     * Makes this the link to a node.
     *
     * @return the link that it replaces; null if there was none
     * @throws LinkRefusedException if the link is to be closed instead
     */
    @Nullable
    LinkRunner admit(ProcessId process, LinkRunner link, Moment now) throws LinkRefusedException {
        Peer peer = peers.get(process.nodeId());
        if (peer == null) {
            if (peers.size() - listed >= MOST_UNLISTED) {
                throw new LinkRefusedException(
                        Cause.TOO_MANY, self + " is linked with " + MOST_UNLISTED + " workers, and takes no more.");
            }
            peer = new Peer(process.nodeId(), null, false, now);
            peers.put(process.nodeId(), peer);
        }
        LinkRunner former = peer.link;
        if (former != null) {
            requireNoOther(process, former, now);
        }
        Member before = peer.member(null);
        peer.linked(link, process);
        links.put(peer.node, link);
        tellChange(peer, before);
        return former;
    }

    /**
     * The same process may link again: its former link is dead, which this end has not noticed yet. Another process of the node may link
     * only when the one before does not answer any more.
     */
    private void requireNoOther(ProcessId process, LinkRunner former, Moment now) throws LinkRefusedException {
        boolean answers = now.nanos() - former.lastHeard < LinkLimits.SUSPECTED_AFTER.toNanos();
        if (answers && !process.equals(former.process)) {
            throw new LinkRefusedException(
                    Cause.IDENTITY,
                    "another process of node " + process.nodeId() + ", " + former.process
                            + ", is linked and answers. Stop one of the two, or give them different"
                            + " coordination.node-id.");
        }
    }

    /** Changes nothing if another link has replaced this one. */
    void ended(LinkRunner link, String reason, boolean said, Moment now) {
        for (Peer peer : peers.values()) {
            if (peer.link == link) {
                Member before = peer.member(null);
                peer.unlinked(reason, said, now);
                links.remove(peer.node);
                peer.dialLater(self, now);
                peer.judge(now);
                tellChange(peer, before);
                return;
            }
        }
    }

    /** Says whether the problem is a new one. */
    boolean dialFailed(String node, String problem, Moment now) {
        Peer peer = Objects.requireNonNull(peers.get(node));
        peer.isDialing = false;
        if (peer.link != null) {
            return false;
        }
        boolean isNew = !problem.equals(peer.problem);
        peer.problem = problem;
        peer.dialLater(self, now);
        return isNew;
    }

    /** Updates all states, and returns the nodes to dial now. */
    List<Peer> tick(Moment now) {
        List<Peer> toDial = new ArrayList<>();
        for (Peer peer : List.copyOf(peers.values())) {
            Member before = peer.member(null);
            peer.judge(now);
            tellChange(peer, before);
            if (peer.due() <= now.nanos()) {
                peer.isDialing = true;
                toDial.add(peer);
            }
        }
        return toDial;
    }

    long due() {
        return peers.values().stream().mapToLong(Peer::due).min().orElse(Long.MAX_VALUE);
    }

    /** Safe for any thread. */
    @Nullable
    LinkRunner link(String node) {
        return links.get(node);
    }

    List<Member> members(Map<LinkRunner, Link.View> views) {
        return peers.values().stream()
                .map(peer -> peer.member(peer.link == null ? null : views.get(peer.link)))
                .toList();
    }

    private void tellChange(Peer peer, Member before) {
        Member now = peer.member(null);
        if (now.state() != before.state() || !Objects.equals(now.process(), before.process())) {
            changes.accept(new MemberChange(before, now));
        }
        if (peer.address == null && peer.link == null && now.state() == MemberState.GONE) {
            peers.remove(peer.node);
        }
    }

    /** Another node: its link, when it is dialed next, and its state as a member. */
    static final class Peer {

        private static final int MOST_DOUBLINGS = 16;

        final String node;
        final @Nullable URI address;
        private final boolean isDialedFromHere;
        private @Nullable LinkRunner link;
        private @Nullable ProcessId process;
        private @Nullable String problem;
        private boolean isDialing;
        private MemberState state = MemberState.GONE;
        private long dialAt;
        private int failures;
        private long unlinkedSince;
        private boolean hasLeft;

        Peer(String node, @Nullable URI address, boolean isDialedFromHere, Moment now) {
            this.node = node;
            this.address = address;
            this.isDialedFromHere = isDialedFromHere;
            this.dialAt = now.nanos();
            this.problem = isDialedFromHere ? "it was not reached yet." : "it has not linked yet.";
        }

        /** When it is dialed next; {@code Long.MAX_VALUE} while it need not be. */
        long due() {
            return isDialedFromHere && link == null && !isDialing ? dialAt : Long.MAX_VALUE;
        }

        /** @param seed spreads the pauses of several nodes, so that they do not all dial at once */
        void dialLater(String seed, Moment now) {
            long longest = LinkLimits.LONGEST_RETRY.toNanos();
            long pause = Math.min(longest, LinkLimits.FIRST_RETRY.toNanos() << Math.min(failures, MOST_DOUBLINGS));
            failures++;
            dialAt = now.nanos()
                    + pause / 2
                    + Math.floorMod((seed + node + failures).hashCode() * 0x9E3779B97F4A7C15L, pause / 2 + 1);
        }

        void linked(LinkRunner to, ProcessId other) {
            link = to;
            process = other;
            state = MemberState.UP;
            isDialing = isDialing && to.dialed.isEmpty();
            failures = 0;
            problem = null;
            hasLeft = false;
        }

        /** @param said whether one of the ends said that it leaves */
        void unlinked(String reason, boolean said, Moment now) {
            link = null;
            problem = reason;
            hasLeft = said;
            unlinkedSince = now.nanos();
        }

        void judge(Moment now) {
            if (link != null) {
                boolean answers = now.nanos() - link.lastHeard < LinkLimits.SUSPECTED_AFTER.toNanos();
                state = answers ? MemberState.UP : MemberState.SUSPECTED;
            } else {
                boolean isGone =
                        process == null || hasLeft || now.nanos() - unlinkedSince >= LinkLimits.GONE_AFTER.toNanos();
                state = isGone ? MemberState.GONE : MemberState.SUSPECTED;
            }
        }

        Member member(Link.@Nullable View view) {
            return new Member(
                    node,
                    process,
                    state,
                    address,
                    view == null ? null : view.roundTrip(),
                    view == null ? null : view.clockDifference(),
                    view == null ? null : view.sameGroup(),
                    problem);
        }
    }
}

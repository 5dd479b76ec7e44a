package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All other nodes: listed ones for ever, discovered ones while they are registered, and others until they are gone. Decides which link a node has, and which nodes to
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
    private final boolean dialsAll;

    /** Discovered nodes that were dialed a moment ago, with the time until which they count. */
    private final Map<Peer, Long> recent = new HashMap<>();

    /** @param dialsAll whether no node can dial this process */
    Membership(String self, Map<String, URI> members, boolean dialsAll, Consumer<? super MemberChange> changes) {
        this.self = self;
        this.changes = changes;
        this.dialsAll = dialsAll;
        members.forEach((node, address) -> {
            if (!node.equals(self)) {
                Peer peer = new Peer(self, node);
                peers.put(node, peer);
                peer.listedAt(address);
                // One link for each pair: both ends agree on who opens it
                if (dialsAll || self.compareTo(node) < 0) {
                    peer.dialAt(address);
                }
            }
        });
        this.listed = peers.size();
    }

    void start(Moment now) {
        peers.values().forEach(peer -> peer.dialBack(now));
    }

    boolean willDialBack() {
        return peers.values().stream().anyMatch(Peer::willDialBack);
    }

    /** These are registered now. A link to another process stays while it works. */
    void discovered(List<Contact> contacts, Moment now) {
        peers.values().forEach(peer -> peer.isExpected = false);
        for (Contact contact : contacts) {
            peers.computeIfAbsent(contact.process().nodeId(), node -> new Peer(self, node))
                    .discovered(contact, contacts.size(), now);
        }
    }

    /** Null if the process was not discovered. */
    @Nullable
    Contact contactOf(ProcessId process) {
        Peer peer = peers.get(process.nodeId());
        Contact contact = peer == null ? null : peer.contact;
        return contact != null && contact.process().equals(process) ? contact : null;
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
            peer = new Peer(self, process.nodeId());
            peers.put(process.nodeId(), peer);
        }
        LinkRunner former = peer.link;
        if (former != null) {
            requireNoOther(process, link, former, now);
        }
        Member before = peer.member(null);
        peer.linked(link, process);
        recent.remove(peer);
        links.put(peer.node, link);
        tellChange(peer, before);
        return former;
    }

    /**
     * The same process may link again: its former link is dead, which this end has not noticed yet. Another process of the node may link
     * only when the one before does not answer any more.
     */
    private void requireNoOther(ProcessId process, LinkRunner link, LinkRunner former, Moment now)
            throws LinkRefusedException {
        boolean answers = now.nanos() - former.lastHeard < LinkLimits.SUSPECTED_AFTER.toNanos();
        if (answers && !process.equals(former.process)) {
            throw new LinkRefusedException(
                    Cause.IDENTITY,
                    "another process of node " + process.nodeId() + ", " + former.process
                            + ", is linked and answers. Stop one of the two, or give them different"
                            + " coordination.node-id.");
        } else if (answers && former.rank < link.rank) {
            throw LinkRefusedException.forNow("there is a better link already.");
        }
    }

    /** Changes nothing if another link has replaced this one. */
    void ended(LinkRunner link, String reason, boolean said, Moment now) {
        for (Peer peer : peers.values()) {
            if (peer.link == link) {
                Member before = peer.member(null);
                peer.unlinked(link, reason, said, now);
                links.remove(peer.node);
                peer.judge(now);
                tellChange(peer, before);
                return;
            }
        }
    }

    /** Says whether the problem is a new one. */
    boolean dialFailed(Route route, String problem, Moment now) {
        Peer peer = peers.get(route.node);
        Duration longestRetry =
                dialsAll && links.isEmpty() ? LinkLimits.LONGEST_RETRY_WITHOUT_LINKS : LinkLimits.LONGEST_RETRY;
        return peer != null && !route.isDialBack() && peer.dialFailed(route, problem, longestRetry, now);
    }

    /** Updates all states, and returns the routes to dial now. */
    List<Route> tick(Moment now) {
        List<Route> toDial = new ArrayList<>();
        for (Peer peer : List.copyOf(peers.values())) {
            Member before = peer.member(null);
            peer.judge(now);
            tellChange(peer, before);
            if (peers.containsKey(peer.node)) {
                peer.routesToTry().filter(route -> route.dialAt <= now.nanos()).forEach(toDial::add);
            }
        }
        return pace(toDial, now);
    }

    /** Processes that all start at once would otherwise begin more handshakes than they finish in time. */
    private List<Route> pace(List<Route> due, Moment now) {
        recent.entrySet().removeIf(each -> !each.getKey().isDialing() || each.getValue() <= now.nanos());
        due.sort(Comparator.comparing(Route::isThroughStore).reversed().thenComparingLong(route -> route.dialAt));
        List<Route> dialed = new ArrayList<>();
        for (Route route : due) {
            Peer peer = Objects.requireNonNull(peers.get(route.node));
            if (!isBusy() || recent.containsKey(peer)) {
                recent.putIfAbsent(peer, now.nanos() + LinkLimits.SLOW_DIAL.toNanos());
                peer.dialing(route, now);
                dialed.add(route);
            }
        }
        return dialed;
    }

    /** A handshake counts until it ends: it is slow only if one of the ends is short of processor time. */
    private boolean isBusy() {
        return listed == 0
                && peers.size() > LinkLimits.MOST_UNPACED
                && (recent.keySet().stream().anyMatch(Peer::isDialing)
                        || peers.values().stream().anyMatch(Peer::isInHandshake));
    }

    long due() {
        return (isBusy() ? recent.keySet() : peers.values())
                .stream()
                        .flatMap(Peer::routesToTry)
                        .mapToLong(route -> route.dialAt)
                        .min()
                        .orElse(Long.MAX_VALUE);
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
        if (now.state() != before.state()
                || !Objects.equals(now.process(), before.process())
                || (now.detour() == null) != (before.detour() == null)) {
            changes.accept(new MemberChange(before, now));
        }
        if (!peer.isExpected && peer.link == null && now.state() == MemberState.GONE) {
            peers.remove(peer.node);
        }
    }
}

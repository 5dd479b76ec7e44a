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
 * Tracks all other instances: listed instances permanently, discovered instances while they are registered, and any
 * others until they are gone. Decides which link to use for each instance, and which instances to dial. Not
 * thread-safe.
 */
final class Membership {

    /** The maximum number of unlisted instances. */
    static final int MAX_UNLISTED = 1_024;

    private final String self;
    private final Consumer<? super MemberChange> changeListener;
    private final Map<String, Peer> peers = new TreeMap<>();
    private final Map<String, LinkRunner> links = new ConcurrentHashMap<>();
    private final int listedCount;
    private final boolean dialsAll;

    /** Discovered instances that were dialed recently, with the time at which each entry expires. */
    private final Map<Peer, Long> recentlyDialed = new HashMap<>();

    /** How long the last handshake that this process has dialed took. */
    private long handshakeNanos;

    private long dialPauseEndsAt = Long.MIN_VALUE;

    /** @param dialsAll whether this process must dial all instances, because none can dial it */
    Membership(String self, Map<String, URI> members, boolean dialsAll, Consumer<? super MemberChange> changeListener) {
        this.self = self;
        this.changeListener = changeListener;
        this.dialsAll = dialsAll;
        members.forEach((node, address) -> {
            if (!node.equals(self)) {
                Peer peer = new Peer(self, node);
                peers.put(node, peer);
                // One link per pair: both ends agree on which of them dials
                peer.onListed(address, dialsAll || self.compareTo(node) < 0);
            }
        });
        this.listedCount = peers.size();
    }

    void start(Moment now) {
        peers.values().forEach(peer -> peer.scheduleDialBack(now));
    }

    boolean willDialBack() {
        return peers.values().stream().anyMatch(Peer::willDialBack);
    }

    /** Sets the currently registered processes. A link to any other process is kept while it works. */
    void onDiscovered(List<Contact> contacts, Moment now) {
        peers.values().forEach(peer -> peer.isExpected = false);
        for (Contact contact : contacts) {
            peers.computeIfAbsent(contact.process().nodeId(), node -> new Peer(self, node))
                    .onDiscovered(contact, contacts.size(), now);
        }
    }

    /** Returns null if the process has not been discovered. */
    @Nullable
    Contact findContact(ProcessId process) {
        Peer peer = peers.get(process.nodeId());
        Contact contact = peer == null ? null : peer.contact;
        return contact != null && contact.process().equals(process) ? contact : null;
    }

    /**
     * Makes the given link the active link to an instance.
     *
     * @return the replaced link, or null if there was none
     * @throws LinkRefusedException if the link must be closed instead
     */
    @Nullable
    LinkRunner admit(ProcessId process, LinkRunner link, Moment now) throws LinkRefusedException {
        Peer peer = peers.get(process.nodeId());
        if (peer == null) {
            if (peers.size() - listedCount >= MAX_UNLISTED) {
                throw new LinkRefusedException(
                        Cause.TOO_MANY,
                        self + " is linked with " + MAX_UNLISTED + " workers and cannot accept any more.");
            }
            peer = new Peer(self, process.nodeId());
            peers.put(process.nodeId(), peer);
        }
        LinkRunner previous = peer.link;
        if (previous != null) {
            requireReplaceable(process, link, previous, now);
        }
        peer.dialingSince().ifPresent(since -> onHandshakeCompleted(now.nanos() - since, now));
        Member before = peer.toMember(null);
        peer.onLinked(link, process);
        recentlyDialed.remove(peer);
        links.put(peer.node, link);
        notifyIfChanged(peer, before);
        return previous;
    }

    /**
     * A slow handshake means that one end is short of processor time. Further handshakes would then delay each other
     * and the pings until they time out, and their retries would keep the load up.
     */
    private void onHandshakeCompleted(long nanos, Moment now) {
        handshakeNanos = nanos;
        dialPauseEndsAt = now.nanos()
                + Math.min(
                        LinkLimits.MAX_DIAL_PAUSE.toNanos(),
                        LinkLimits.DIAL_PAUSE_FACTOR * (nanos - LinkLimits.FAST_HANDSHAKE.toNanos()));
    }

    /** The same process may link again, because its previous link may have died unnoticed. A different process with the
     * same node id may link only once the previous process has stopped responding.
     */
    private void requireReplaceable(ProcessId process, LinkRunner link, LinkRunner previous, Moment now)
            throws LinkRefusedException {
        boolean isResponsive = now.nanos() - previous.lastReceivedAt < LinkLimits.SUSPECT_TIMEOUT.toNanos();
        if (isResponsive && !process.equals(previous.process)) {
            throw new LinkRefusedException(
                    Cause.IDENTITY,
                    "another process of node " + process.nodeId() + ", " + previous.process
                            + ", is linked and responding. Stop one of the two, or give each a different"
                            + " coordination.node-id.");
        } else if (isResponsive && previous.rank < link.rank) {
            throw LinkRefusedException.temporary("a better link already exists.");
        }
    }

    /** Does nothing if another link has replaced the given link. */
    void onLinkEnded(LinkRunner link, String reason, boolean announced, Moment now) {
        for (Peer peer : peers.values()) {
            if (peer.link == link) {
                Member before = peer.toMember(null);
                peer.onUnlinked(link, reason, announced, now);
                links.remove(peer.node);
                peer.updateState(now);
                notifyIfChanged(peer, before);
                return;
            }
        }
    }

    /** Records a failed attempt to dial an instance. Returns whether the problem is new. */
    boolean onDialFailed(Route route, String problem, Moment now) {
        Peer peer = peers.get(route.node);
        Duration maxRetryDelay =
                dialsAll && links.isEmpty() ? LinkLimits.MAX_RETRY_DELAY_WITHOUT_LINKS : LinkLimits.MAX_RETRY_DELAY;
        return peer != null && !route.isDialBack() && peer.onDialFailed(route, problem, maxRetryDelay, now);
    }

    /** Updates all states, and returns the routes to dial now. */
    List<Route> tick(Moment now) {
        List<Route> toDial = new ArrayList<>();
        for (Peer peer : List.copyOf(peers.values())) {
            Member before = peer.toMember(null);
            peer.updateState(now);
            notifyIfChanged(peer, before);
            if (peers.containsKey(peer.node)) {
                peer.dialableRoutes()
                        .filter(route -> route.dialAt <= now.nanos())
                        .forEach(toDial::add);
            }
        }
        return limitConcurrentDials(toDial, now);
    }

    /**
     * Limits concurrent dialing. Processes that start at the same time would otherwise begin more handshakes than they
     * can finish in time.
     */
    private List<Route> limitConcurrentDials(List<Route> dueRoutes, Moment now) {
        recentlyDialed.entrySet().removeIf(entry -> !entry.getKey().isDialing() || entry.getValue() <= now.nanos());
        // Each instance begins with the node id after its own. In the same order, all would wait for the same instance
        dueRoutes.sort(Comparator.comparing(Route::isThroughStore)
                .reversed()
                .thenComparingInt(route -> route.failures)
                .thenComparing(route -> route.node.compareTo(self) < 0)
                .thenComparing(route -> route.node));
        boolean isThrottled = isDialingThrottled() || isPaced() && now.nanos() < dialPauseEndsAt;
        List<Route> dialed = new ArrayList<>();
        for (Route route : dueRoutes) {
            Peer peer = Objects.requireNonNull(peers.get(route.node));
            if (!isThrottled || recentlyDialed.containsKey(peer)) {
                recentlyDialed.putIfAbsent(
                        peer, now.nanos() + Math.max(LinkLimits.SLOW_DIAL_THRESHOLD.toNanos(), 2 * handshakeNanos));
                peer.onDialStarted(route, now);
                dialed.add(route);
                isThrottled = isPaced();
            }
        }
        return dialed;
    }

    /**
     * Returns whether new dial attempts must wait. They wait for any handshake in progress, because a handshake is slow
     * only if one of the ends is short of CPU time.
     */
    private boolean isDialingThrottled() {
        return isPaced()
                && (recentlyDialed.keySet().stream().anyMatch(Peer::isDialing)
                        || peers.values().stream().anyMatch(Peer::isInHandshake));
    }

    private boolean isPaced() {
        return listedCount == 0 && peers.size() > LinkLimits.MAX_UNPACED_INSTANCES;
    }

    long nextDue() {
        long due = (isDialingThrottled() ? recentlyDialed.keySet() : peers.values())
                .stream()
                        .flatMap(Peer::dialableRoutes)
                        .mapToLong(route -> route.dialAt)
                        .min()
                        .orElse(Long.MAX_VALUE);
        return isPaced() && recentlyDialed.isEmpty() ? Math.max(due, dialPauseEndsAt) : due;
    }

    /** Returns the active link to an instance, or null if there is none. Thread-safe. */
    @Nullable
    LinkRunner link(String node) {
        return links.get(node);
    }

    List<Member> members(Map<LinkRunner, Link.Statistics> statistics) {
        return peers.values().stream()
                .map(peer -> peer.toMember(peer.link == null ? null : statistics.get(peer.link)))
                .toList();
    }

    private void notifyIfChanged(Peer peer, Member before) {
        Member after = peer.toMember(null);
        if (after.state() != before.state()
                || !Objects.equals(after.process(), before.process())
                || (after.detour() == null) != (before.detour() == null)) {
            changeListener.accept(new MemberChange(before, after));
        }
        if (!peer.isExpected && peer.link == null && after.state() == MemberState.GONE) {
            peers.remove(peer.node);
        }
    }
}

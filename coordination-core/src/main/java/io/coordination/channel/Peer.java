package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Another instance: its link, the routes used to dial it, and its membership state. */
final class Peer {
    final String node;

    @Nullable
    LinkRunner link;

    /** Null unless the instance was discovered. */
    @Nullable
    Contact contact;

    /** Whether the instance is listed or registered, and therefore remains a member while it is gone. */
    boolean isExpected;

    private final String self;
    private final List<Route> routes = new ArrayList<>();
    private @Nullable URI listed;
    private @Nullable ProcessId process;
    private @Nullable String problem = "it has not linked yet.";
    private MemberState state = MemberState.GONE;

    /**
     * The end with the smaller node id dials this much earlier. The value grows with the number of processes, because
     * they may all start at the same time.
     */
    private long headStart;

    private long goneAt = Long.MIN_VALUE;

    Peer(String self, String node) {
        this.self = self;
        this.node = node;
    }

    void listedAt(URI address) {
        listed = address;
        isExpected = true;
    }

    void dialAt(URI address) {
        routes.add(new Route(node, address, null, 0));
        problem = "it has not been reached yet.";
    }

    /**
     * A voter that has been down for a while is dialed only every few seconds, so it dials the other voters itself when
     * it starts.
     */
    void dialBack(Moment now) {
        if (listed != null && routes.isEmpty()) {
            Route route = new Route(node, listed, null, Route.BACKWARDS);
            route.dialAt = now.nanos() + LinkLimits.DIAL_BACK_AFTER.toNanos();
            routes.add(route);
        }
    }

    boolean willDialBack() {
        return routes.stream().anyMatch(Route::isDialBack);
    }

    /** Both ends dial a discovered instance, because the network may allow connections in only one direction. */
    void discovered(Contact found, int among, Moment now) {
        headStart = among * LinkLimits.HEAD_START.toNanos();
        isExpected = true;
        if (found.equals(contact)) {
            return;
        }
        contact = found;
        if (found.encryption() instanceof Encryption.Impossible impossible) {
            problem = impossible.reason();
        }
        routes.clear();
        for (URI address : found.addresses()) {
            int rank = (Contact.STORE.equals(address.getScheme()) ? Route.THROUGH_STORE : 0)
                    + Route.direction(self, node)
                    + routes.size();
            Route route = new Route(node, address, found.process(), rank);
            route.dialAt = now.nanos();
            routes.add(route);
        }
        stagger();
    }

    /** Gives each address a head start over the next, without waiting for an unresponsive address (RFC 8305). */
    private void stagger() {
        for (int i = 0; i < routes.size(); i++) {
            Route route = routes.get(i);
            route.dialAt += self.compareTo(node) > 0 ? headStart : 0;
            route.dialAt = i > 0 && route.isThroughStore()
                    ? Alarm.NEVER
                    : route.dialAt + i * LinkLimits.NEXT_ADDRESS.toNanos();
        }
    }

    /** The delay before falling back to the store starts with the first attempt at a direct address. */
    void dialing(Route route, Moment now) {
        route.isDialing = true;
        route.dialAt = now.nanos();
        routes.removeIf(Route::isDialBack);
        routes.stream()
                .filter(store -> store.dialAt == Alarm.NEVER)
                .forEach(store -> store.dialAt = now.nanos() + storeAfter());
    }

    private long storeAfter() {
        return Math.max(LinkLimits.STORE_AFTER.toNanos(), 5 * headStart);
    }

    /**
     * Returns the routes that could establish a link or upgrade it to a direct link. Empty during a handshake, because
     * a second handshake would slow down both.
     */
    Stream<Route> routesToTry() {
        return isInHandshake()
                ? Stream.empty()
                : routes.stream()
                        .filter(route ->
                                !route.isDialing && (link == null || isThroughStore() && !route.isThroughStore()));
    }

    /** Whether a direct address has responded but the link is not up yet. */
    boolean isInHandshake() {
        return routes.stream()
                .anyMatch(route -> route.isDialing && !route.isThroughStore() && route.awaitsProof.getAsBoolean());
    }

    boolean isDialing() {
        return routes.stream().anyMatch(route -> route.isDialing);
    }

    private boolean isThroughStore() {
        return link != null && link.rank >= Route.THROUGH_STORE;
    }

    /** Returns whether the problem is new. */
    boolean dialFailed(Route route, String reason, Duration longestRetry, Moment now) {
        route.dialLater(self, link == null ? longestRetry : LinkLimits.LONGEST_RETRY_BESIDE_STORE, now);
        if (link != null && (!isThroughStore() || route.isThroughStore())) {
            return false;
        }
        boolean isNew = !reason.equals(route.problem);
        boolean isReached = LinkRefusedException.isForNow(reason);
        route.problem = isReached ? null : reason;
        problem = reason;
        boolean haveAllFailed = routes.stream().allMatch(each -> each.isThroughStore() || each.problem != null);
        for (Route store : routes) {
            if (store.isThroughStore() && store != route && !store.isDialing) {
                if (isReached) {
                    store.dialAt = Alarm.NEVER;
                } else if (isNew && haveAllFailed) {
                    store.dialAt = now.nanos();
                }
            }
        }
        return isNew && !isReached;
    }

    void linked(LinkRunner to, ProcessId other) {
        link = to;
        process = other;
        state = MemberState.UP;
        routes.removeIf(Route::isDialBack);
    }

    /** @param isExplicit whether one of the ends announced that it is leaving */
    void unlinked(LinkRunner former, String reason, boolean said, Moment now) {
        link = null;
        problem = reason;
        long silentUntil = contact == null
                ? now.nanos() + LinkLimits.GONE_AFTER.toNanos()
                : former.lastHeard + LinkLimits.DISCOVERED_GONE_AFTER.toNanos();
        goneAt = said ? now.nanos() : silentUntil;
        for (Route route : routes) {
            route.failures = 0;
            route.problem = null;
            route.dialLater(self, LinkLimits.LONGEST_RETRY, now);
        }
        stagger();
    }

    void judge(Moment now) {
        if (link == null) {
            state = now.nanos() >= goneAt ? MemberState.GONE : MemberState.SUSPECTED;
            return;
        }
        long silence = now.nanos() - link.lastHeard;
        if (contact != null && silence >= LinkLimits.DISCOVERED_GONE_AFTER.toNanos()) {
            state = MemberState.GONE;
        } else {
            state = silence < LinkLimits.SUSPECTED_AFTER.toNanos() ? MemberState.UP : MemberState.SUSPECTED;
        }
    }

    Member member(Link.@Nullable View view) {
        URI address = routes.stream()
                .filter(route -> link != null && route.rank == link.rank)
                .map(route -> route.address)
                .findFirst()
                .orElse(listed);
        return new Member(
                node,
                process,
                state,
                address,
                view == null ? null : view.roundTrip(),
                view == null ? null : view.clockDifference(),
                view == null ? null : view.sameGroup(),
                link == null ? problem : null,
                isThroughStore() ? whyNotDirect() : null);
    }

    private String whyNotDirect() {
        String problems = routes.stream()
                .filter(route -> !route.isThroughStore())
                .map(route -> route.problem != null ? route.problem : route.address + " has not answered yet.")
                .distinct()
                .collect(Collectors.joining(" "));
        return problems.isEmpty() ? "it has no port for links, or coordination.peers.direct is false." : problems;
    }
}

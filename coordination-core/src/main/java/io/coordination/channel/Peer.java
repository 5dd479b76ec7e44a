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

/** Another node: its link, the routes on which it is dialed, and its state as a member. */
final class Peer {
    final String node;

    @Nullable
    LinkRunner link;

    /** Null unless it was discovered. */
    @Nullable
    Contact contact;

    /** Whether it is listed or registered, and so stays a member while it is gone. */
    boolean isExpected;

    private final String self;
    private final List<Route> routes = new ArrayList<>();
    private @Nullable URI listed;
    private @Nullable ProcessId process;
    private @Nullable String problem = "it has not linked yet.";
    private MemberState state = MemberState.GONE;

    /** The end with the smaller node id dials earlier by this time. It grows with the number of processes, which may all start at once. */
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
        problem = "it was not reached yet.";
    }

    /** A voter that was down for a while is dialed only every few seconds. So at its start it dials the others itself. */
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

    /** Both ends dial a discovered node, as a network may let only one of them through. */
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

    /** Gives each address a head start over the next one, without waiting for a silent one (RFC 8305). */
    private void stagger() {
        for (int i = 0; i < routes.size(); i++) {
            Route route = routes.get(i);
            route.dialAt += self.compareTo(node) > 0 ? headStart : 0;
            route.dialAt = i > 0 && route.isThroughStore()
                    ? Alarm.NEVER
                    : route.dialAt + i * LinkLimits.NEXT_ADDRESS.toNanos();
        }
    }

    /** The time until the store is tried counts from the first attempt at a direct address. */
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

    /** The routes that would give it a link, or a direct one. None during a handshake, as a second one would slow both down. */
    Stream<Route> routesToTry() {
        return isInHandshake()
                ? Stream.empty()
                : routes.stream()
                        .filter(route ->
                                !route.isDialing && (link == null || isThroughStore() && !route.isThroughStore()));
    }

    /** Whether a direct address has answered, and the link is not up yet. */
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

    /** Returns whether the problem is a new one. */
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

    /** @param said whether one of the ends said that it leaves */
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

package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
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
    private @Nullable URI listedAddress;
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

    /** @param isDialed whether this instance dials the address */
    void onListed(URI address, boolean isDialed) {
        listedAddress = address;
        isExpected = true;
        if (isDialed) {
            routes.add(new Route(node, address, null, 0));
            problem = "it has not been reached yet.";
        }
    }

    /**
     * Schedules a one-time dial of a voter that normally dials this instance. After this instance has been down for a
     * while, that voter retries only every few seconds.
     */
    void scheduleDialBack(Moment now) {
        if (listedAddress != null && routes.isEmpty()) {
            Route route = new Route(node, listedAddress, null, Route.REVERSE_DIRECTION_RANK);
            route.dialAt = now.nanos() + LinkLimits.DIAL_BACK_DELAY.toNanos();
            routes.add(route);
        }
    }

    boolean willDialBack() {
        return routes.stream().anyMatch(Route::isDialBack);
    }

    /** Both ends dial a discovered instance, because the network may allow connections in only one direction. */
    void onDiscovered(Contact newContact, int processCount, Moment now) {
        headStart = processCount * LinkLimits.HEAD_START.toNanos();
        isExpected = true;
        if (newContact.equals(contact)) {
            return;
        }
        contact = newContact;
        if (newContact.encryption() instanceof Encryption.Impossible impossible) {
            problem = impossible.reason();
        }
        routes.clear();
        for (URI address : newContact.addresses()) {
            int rank = (Contact.STORE.equals(address.getScheme()) ? Route.STORE_RANK : 0)
                    + Route.directionRank(self, node)
                    + routes.size();
            Route route = new Route(node, address, newContact.process(), rank);
            route.dialAt = now.nanos();
            routes.add(route);
        }
        staggerDialTimes();
    }

    /** Gives each address a head start over the next, without waiting for an unresponsive address (RFC 8305). */
    private void staggerDialTimes() {
        for (int i = 0; i < routes.size(); i++) {
            Route route = routes.get(i);
            route.dialAt += self.compareTo(node) > 0 ? headStart : 0;
            route.dialAt = i > 0 && route.isThroughStore()
                    ? Alarm.NEVER
                    : route.dialAt + i * LinkLimits.NEXT_ADDRESS_DELAY.toNanos();
        }
    }

    /** The delay before falling back to the store starts with the first attempt at a direct address. */
    void onDialStarted(Route route, Moment now) {
        route.isDialing = true;
        route.dialAt = now.nanos();
        routes.removeIf(Route::isDialBack);
        routes.stream()
                .filter(storeRoute -> storeRoute.dialAt == Alarm.NEVER)
                .forEach(storeRoute -> storeRoute.dialAt = now.nanos() + storeFallbackDelay());
    }

    private long storeFallbackDelay() {
        return Math.max(LinkLimits.STORE_FALLBACK_DELAY.toNanos(), 5 * headStart);
    }

    /**
     * Returns the routes that could establish a link or upgrade it to a direct link. Empty during a handshake, because
     * a second handshake would slow down both.
     */
    Stream<Route> dialableRoutes() {
        return isInHandshake()
                ? Stream.empty()
                : routes.stream()
                        .filter(route ->
                                !route.isDialing && (link == null || isThroughStore() && !route.isThroughStore()));
    }

    /** Whether a direct address has responded but the link is not up yet. */
    boolean isInHandshake() {
        return routes.stream()
                .anyMatch(route ->
                        route.isDialing && !route.isThroughStore() && route.isAwaitingHandshake.getAsBoolean());
    }

    /** Returns when the latest attempt at a direct address that is still in progress began. */
    OptionalLong dialingSince() {
        return routes.stream()
                .filter(route -> route.isDialing && !route.isThroughStore())
                .mapToLong(route -> route.dialAt)
                .max();
    }

    boolean isDialing() {
        return routes.stream().anyMatch(route -> route.isDialing);
    }

    private boolean isThroughStore() {
        return link != null && link.rank >= Route.STORE_RANK;
    }

    /** Records a failed dial attempt and schedules the next one. Returns whether the problem is new. */
    boolean onDialFailed(Route route, String reason, Duration maxRetryDelay, Moment now) {
        route.scheduleRedial(self, link == null ? maxRetryDelay : LinkLimits.MAX_RETRY_DELAY_WITH_STORE_LINK, now);
        if (link != null && (!isThroughStore() || route.isThroughStore())) {
            return false;
        }
        boolean isNew = !reason.equals(route.problem);
        boolean wasReached = LinkRefusedException.isTemporary(reason);
        route.problem = wasReached ? null : reason;
        problem = reason;
        boolean haveAllFailed =
                routes.stream().allMatch(candidate -> candidate.isThroughStore() || candidate.problem != null);
        for (Route storeRoute : routes) {
            if (storeRoute.isThroughStore() && storeRoute != route && !storeRoute.isDialing) {
                if (wasReached) {
                    storeRoute.dialAt = Alarm.NEVER;
                } else if (isNew && haveAllFailed) {
                    storeRoute.dialAt = now.nanos();
                }
            }
        }
        return isNew && !wasReached;
    }

    void onLinked(LinkRunner newLink, ProcessId remoteProcess) {
        link = newLink;
        process = remoteProcess;
        state = MemberState.UP;
        routes.removeIf(Route::isDialBack);
    }

    /**
     * Records that the link has ended, and schedules redialing.
     *
     * @param announced whether either end announced that it was closing the link
     */
    void onUnlinked(LinkRunner previous, String reason, boolean announced, Moment now) {
        link = null;
        problem = reason;
        long timeoutAt = contact == null
                ? now.nanos() + LinkLimits.GONE_TIMEOUT.toNanos()
                : previous.lastReceivedAt + LinkLimits.DISCOVERED_GONE_TIMEOUT.toNanos();
        goneAt = announced ? now.nanos() : timeoutAt;
        for (Route route : routes) {
            route.failures = 0;
            route.problem = null;
            route.scheduleRedial(self, LinkLimits.MAX_RETRY_DELAY, now);
        }
        staggerDialTimes();
    }

    void updateState(Moment now) {
        if (link == null) {
            state = now.nanos() >= goneAt ? MemberState.GONE : MemberState.SUSPECTED;
            return;
        }
        long idleTime = now.nanos() - link.lastReceivedAt;
        if (contact != null && idleTime >= LinkLimits.DISCOVERED_GONE_TIMEOUT.toNanos()) {
            state = MemberState.GONE;
        } else {
            state = idleTime < LinkLimits.SUSPECT_TIMEOUT.toNanos() ? MemberState.UP : MemberState.SUSPECTED;
        }
    }

    Member toMember(Link.@Nullable Statistics statistics) {
        URI address = routes.stream()
                .filter(route -> link != null && route.rank == link.rank)
                .map(route -> route.address)
                .findFirst()
                .orElse(listedAddress);
        return new Member(
                node,
                process,
                state,
                address,
                statistics == null ? null : statistics.roundTrip(),
                statistics == null ? null : statistics.clockDifference(),
                statistics == null ? null : statistics.sameGroup(),
                link == null ? problem : null,
                isThroughStore() ? detourReason() : null);
    }

    private String detourReason() {
        String problems = routes.stream()
                .filter(route -> !route.isThroughStore())
                .map(route -> route.problem != null ? route.problem : route.address + " has not answered yet.")
                .distinct()
                .collect(Collectors.joining(" "));
        return problems.isEmpty() ? "it has no port for links, or coordination.peers.direct is false." : problems;
    }
}

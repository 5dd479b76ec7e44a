package io.coordination.channel;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.runtime.EffectQueue;
import io.coordination.runtime.internal.Mutex;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A channel with one link to every other process. Broken links are reopened.
 *
 * <p>Lock order: always acquire a link's lock before the channel's lock.
 */
public final class PeerChannel implements Channel, AutoCloseable {

    /** The minimum interval between two ticks, no matter how many changes occur. */
    private static final long MIN_TICK_INTERVAL_NANOS = 5_000_000;

    private final LinkIdentity identity;
    private final TimeSource time;
    private final Alarm alarm;
    private final Transport transport;
    private final boolean isListening;
    private final @Nullable Runnable unknownProcessHandler;
    private final Map<Destination, Receiver> receivers = new ConcurrentHashMap<>();
    private final List<Consumer<? super MemberChange>> watchers = new CopyOnWriteArrayList<>();
    private final Set<LinkRunner> links = new CopyOnWriteArraySet<>();
    private final ChannelCounts counts = new ChannelCounts();
    private final EffectQueue effects = new EffectQueue();
    private final Mutex lock = new Mutex();

    /** Whether a listed instance has yet to be dialed for the first time, or another process is registered. */
    private volatile boolean expectsOthers = true;

    /** Whether a listed instance has responded and its link then ended for a reason other than shutdown. */
    private volatile boolean hasLostListedNode;

    // Guarded by the lock
    private final Membership membership;
    private final LinkLog log = new LinkLog();
    private boolean closed;
    private boolean isSuspended;

    PeerChannel(PeerChannelBuilder source) {
        this.identity = source.identity();
        this.time = source.time;
        this.alarm = new Alarm(source.scheduler, this::tick);
        this.transport = source.transport;
        String self = identity.self().nodeId();
        this.unknownProcessHandler = source.onUnknownProcess;
        this.isListening = unknownProcessHandler != null || source.members.containsKey(self);
        this.membership =
                new Membership(self, source.members, !isListening, change -> effects.add(() -> notifyWatchers(change)));
    }

    /**
     * Starts dialing, and starts listening if other processes dial this process.
     *
     * @throws LinkException if the channel cannot listen
     */
    public void start() {
        if (isListening) {
            transport.listen(() -> open(null));
        }
        lock.run(() -> membership.start(time.now()));
        alarm.ringNoLaterThan(tick());
    }

    /**
     * Sets the processes to link with. Links to other processes are kept while they work. Call only if the channel
     * {@linkplain #discovers uses discovery}.
     *
     * @hidden
     */
    @Internal
    public void discovered(List<Contact> contacts) {
        lock.run(() -> membership.onDiscovered(contacts, time.now()));
        expectsOthers = !contacts.isEmpty();
        scheduleTick(time.nanos());
    }

    /** Closes all links and sends the reason to the remote ends. */
    public void disconnect(String reason) {
        links.forEach(link -> link.closeGracefully(reason));
    }

    /**
     * Closes the links and the port until {@link #resume} is called. To the other instances, this is a partition.
     *
     * @hidden
     */
    @Internal
    public void suspend() {
        lock.run(() -> isSuspended = true);
        disconnect(suspendedRefusal().reason);
        transport.suspend();
    }

    /**
     * Opens the port and the links again. Does nothing unless the channel is suspended.
     *
     * @hidden
     */
    @Internal
    public void resume() {
        if (lock.call(() -> isSuspended)) {
            transport.resume();
            lock.run(() -> isSuspended = false);
            scheduleTick(time.nanos());
        }
    }

    private LinkRefusedException suspendedRefusal() {
        return LinkRefusedException.temporary(identity.self() + " is stopped.");
    }

    @Override
    public boolean discovers() {
        return unknownProcessHandler != null;
    }

    @Override
    public boolean isAlone() {
        // A closing link sets hasLostListedNode before it is removed
        return !expectsOthers && links.isEmpty() && !hasLostListedNode;
    }

    /**
     * {@return whether an unlinked instance may be linked soon} This is the case while a handshake is in progress, a
     * listed instance has not been dialed yet, the registry has not been read, or another process is registered. Does
     * not acquire a lock.
     */
    public boolean expectsLinks() {
        return expectsOthers || links.stream().anyMatch(link -> link.process == null);
    }

    private @Nullable Contact findContact(ProcessId process) {
        Contact contact = lock.call(() -> membership.findContact(process));
        if (contact == null && unknownProcessHandler != null) {
            effects.add(unknownProcessHandler);
        }
        return contact;
    }

    @Override
    public boolean send(String node, Lane lane, Destination destination, Body body) {
        LinkRunner link = membership.link(node);
        boolean accepted = link != null && link.offer(lane, destination, body);
        if (!accepted) {
            counts.counterFor(lane).increment();
        }
        return accepted;
    }

    @Override
    public void receive(Destination destination, Receiver receiver) {
        if (receivers.putIfAbsent(destination, receiver) != null) {
            throw new IllegalStateException("A receiver for " + destination + " is already registered.");
        }
    }

    @Override
    public boolean hasReceiver(String node, Destination destination) {
        LinkRunner link = membership.link(node);
        return link != null && link.receivers.contains(destination.name());
    }

    /**
     * {@return whether a linked instance is known to run release 0.3 or older} Releases 0.1 and 0.2 announce no
     * receivers, and 0.3 receives messages without headers. Later releases all greet alike.
     *
     * @hidden
     */
    @Internal
    public boolean isTooOld(String node) {
        LinkRunner link = membership.link(node);
        return link != null
                && (link.receivers.isEmpty()
                        || (link.receivers.contains("messages") && !link.receivers.contains("message-headers")));
    }

    @Override
    public Subscription watch(Consumer<? super MemberChange> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    @Override
    public List<Member> members() {
        Map<LinkRunner, Link.Statistics> linkStatistics = linkStatistics();
        return lock.call(() -> membership.members(linkStatistics));
    }

    /** {@return the number of messages waiting in a lane, across all links} */
    public int waiting(Lane lane) {
        return linkStatistics().values().stream()
                .mapToInt(statistics ->
                        lane == Lane.CONTROL ? statistics.queuedControlFrames() : statistics.queuedDataFrames())
                .sum();
    }

    /** Returns the statistics of the links that are up. Must not be called while holding the lock. */
    private Map<LinkRunner, Link.Statistics> linkStatistics() {
        Map<LinkRunner, Link.Statistics> linkStatistics = new HashMap<>();
        for (LinkRunner link : links) {
            Link.Statistics statistics = link.statistics();
            if (statistics != null) {
                linkStatistics.put(link, statistics);
            }
        }
        return linkStatistics;
    }

    /** {@return the link and message counters since startup} */
    public ChannelCounts counts() {
        return counts;
    }

    /** Counts and logs a refusal that happened outside a link, in the transport or in a receiver. */
    public void refused(Cause cause, String reason, String remote) {
        counts.counterFor(cause).increment();
        lock.run(() -> log.logRefusal(cause, remote, reason, time.now()));
    }

    /** Notifies the other instances of the shutdown, and closes the links and the transport. Idempotent. */
    @Override
    public void close() {
        boolean wasClosed = lock.call(() -> {
            boolean before = closed;
            closed = true;
            return before;
        });
        if (!wasClosed) {
            alarm.close();
            disconnect(LinkRefusedException.shutdownReason(identity.self()));
            transport.close();
        }
    }

    /**
     * Creates a link and starts tracking it.
     *
     * @param route null if the remote end dials
     */
    private LinkRunner open(@Nullable Route route) {
        List<Destination> destinations = List.copyOf(receivers.keySet());
        LinkIdentity local = discovers()
                ? identity.forLink(this::findContact, route, destinations)
                : identity.forLink(null, null, destinations);
        LinkRunner link =
                new LinkRunner(route == null ? "" : route.node, opened -> new LinkEvents(opened, route), local, time);
        if (route != null) {
            route.isAwaitingHandshake = () -> !link.remoteAddress.isEmpty() && link.process == null;
        }
        links.add(link);
        scheduleTick(link.nextTickAt());
        return link;
    }

    /** Returns the time at which the next tick is due. */
    private long tick() {
        links.forEach(LinkRunner::tick);
        List<Route> toDial = lock.call(() -> closed || isSuspended ? List.of() : membership.tick(time.now()));
        toDial.forEach(route -> transport.dial(route.address, open(route)));
        if (expectsOthers && !discovers()) {
            expectsOthers = lock.call(membership::willDialBack);
        }
        effects.run();
        long nextLinkTickAt =
                links.stream().mapToLong(LinkRunner::nextTickAt).min().orElse(Long.MAX_VALUE);
        long nextCheckAt = time.nanos() + LinkLimits.PING_INTERVAL.toNanos();
        long nextDialAt = lock.call(() -> isSuspended ? Alarm.NEVER : membership.nextDue());
        return applyMinInterval(Math.min(Math.min(nextLinkTickAt, nextCheckAt), nextDialAt));
    }

    /** Makes {@link #tick} run no later than the given time. */
    private void scheduleTick(long due) {
        alarm.ringNoLaterThan(applyMinInterval(due));
    }

    private long applyMinInterval(long due) {
        return Math.max(due, time.nanos() + MIN_TICK_INTERVAL_NANOS);
    }

    private void notifyWatchers(MemberChange change) {
        // Changes that this process causes by closing are not logged
        if (!lock.call(() -> closed || isSuspended)) {
            log.logMemberChange(change);
        }
        watchers.forEach(watcher -> watcher.accept(change));
    }

    private final class LinkEvents implements Link.Listener {

        private final LinkRunner link;

        private final @Nullable Route route;

        LinkEvents(LinkRunner link, @Nullable Route route) {
            this.route = route;
            this.link = link;
        }

        @Override
        public void admit(ProcessId process) throws LinkRefusedException {
            lock.lock();
            try {
                if (closed) {
                    throw LinkRefusedException.temporary(LinkRefusedException.shutdownReason(identity.self()));
                }
                if (isSuspended) {
                    throw suspendedRefusal();
                }
                if (link.stoppedDuringHandshake.contains(process)) {
                    throw LinkRefusedException.temporary(process + " has stopped since this handshake began.");
                }
                LinkRunner previous = membership.admit(process, link, time.now());
                if (previous != null) {
                    // Deferred, because that link has its own lock
                    effects.add(previous::onReplaced);
                }
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void onUp() {
            counts.opened.increment();
            effects.run();
            scheduleTick(link.nextTickAt());
        }

        @Override
        public void onMessages(List<Frame.Message> messages) {
            ProcessId source = Objects.requireNonNull(link.process);
            int next = 0;
            while (next < messages.size()) {
                Destination destination = messages.get(next).destination();
                List<Body> bodies = new ArrayList<>();
                while (next < messages.size()
                        && messages.get(next).destination().equals(destination)) {
                    bodies.add(messages.get(next++).body());
                }
                deliver(source, destination, bodies);
            }
        }

        private void deliver(ProcessId source, Destination destination, List<Body> bodies) {
            Receiver receiver = receivers.get(destination);
            if (receiver instanceof BulkReceiver bulk) {
                runGuarded(
                        destination, () -> bulk.received(source, bodies, exception -> onMalformed(source, exception)));
                return;
            }
            for (Body body : bodies) {
                if (receiver == null) {
                    // The remote end has a different version or settings. Keep the link for the features that both ends
                    // support.
                    refused(
                            Cause.DESTINATION,
                            "this instance has no receiver for \"" + destination
                                    + "\", so its messages are dropped. Enable the same features on all"
                                    + " instances.",
                            source.toString());
                } else {
                    runGuarded(destination, () -> {
                        try {
                            receiver.received(source, body);
                        } catch (MalformedMessageException exception) {
                            onMalformed(source, exception);
                        }
                    });
                }
            }
        }

        private void onMalformed(ProcessId source, MalformedMessageException exception) {
            refused(Cause.MALFORMED, String.valueOf(exception.getMessage()), source.toString());
        }

        private void runGuarded(Destination destination, Runnable call) {
            try {
                call.run();
            } catch (RuntimeException e) {
                log.logReceiverFailure(destination, e);
            }
        }

        @Override
        public void onEnded(@Nullable Cause cause, String reason, boolean announced) {
            boolean isShutdown = LinkRefusedException.isShutdown(reason);
            if (!discovers() && !link.remoteAddress.isEmpty() && !isShutdown) {
                hasLostListedNode = true;
            }
            links.remove(link);
            ProcessId process = link.process;
            Route failedRoute = process == null ? route : null;
            if (cause != null) {
                counts.counterFor(cause).increment();
            }
            if (failedRoute != null && !LinkRefusedException.isTemporary(reason)) {
                counts.dialFailures.increment();
            }
            long due = lock.call(() -> {
                Moment now = time.now();
                if (cause != null) {
                    String remoteName = failedRoute != null ? failedRoute.node : link.remoteAddress;
                    log.logRefusal(cause, process != null ? process.toString() : remoteName, reason, now);
                }
                membership.onLinkEnded(link, reason, announced, now);
                if (isShutdown && process != null) {
                    links.stream()
                            .filter(other -> other.process == null)
                            .forEach(other -> other.stoppedDuringHandshake.add(process));
                }
                if (route != null) {
                    route.isDialing = false;
                }
                if (failedRoute != null && membership.onDialFailed(failedRoute, reason, now) && !closed) {
                    log.logDialFailure(failedRoute.node, reason, announced && !isShutdown);
                }
                return membership.nextDue();
            });
            effects.run();
            scheduleTick(due);
        }
    }
}

package io.coordination.durable.internal;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells a publisher which other processes need no broadcast of a durable topic. A process <em>waives</em> the
 * broadcast while all its subscribers of that topic read the log.
 *
 * <p>A waiver is a lease. The publisher counts it from before it sent its own last notice that the other process has
 * echoed. A new subscriber revokes the waiver, and the revocation is in force when each publisher has confirmed it, or
 * its lease has ended. A lost notice therefore causes at worst an unnecessary broadcast.
 *
 * <p>A pure state machine. Not thread-safe.
 */
public final class Waivers {

    /** How often each linked process must be sent a {@linkplain #noticeFor notice}. */
    public static final long RENEWAL_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    /** An echo may be one interval old when it is sent, and must last until the next one arrives. */
    static final long LEASE_NANOS = 3 * RENEWAL_INTERVAL_NANOS;

    /** Allows for clocks that run at different rates. */
    private static final long MARGIN_NANOS = LEASE_NANOS / 50;

    /** By then, the progress reports of the broadcast have told every publisher of a new process. */
    private static final long NEWCOMER_NANOS = Duration.ofSeconds(15).toNanos();

    private static final class Peer {
        // Its waivers, on which this process relies
        long version;
        Map<String, Long> waivers = Map.of();
        long validUntil = Long.MIN_VALUE;
        List<ProcessId> newcomers = List.of();

        // The waivers of this process, on which it relies
        @Nullable
        Long lastSentAt;

        long knownVersion;
        long reliesUntil = Long.MIN_VALUE;
        long reliesOnRevokedUntil = Long.MIN_VALUE;
    }

    private final ProcessId self;
    private final Map<ProcessId, Peer> peers = new HashMap<>();
    private final SortedMap<String, Long> logs = new TreeMap<>();
    private final Map<String, Integer> subscriberCounts = new HashMap<>();

    /** The times at which processes have linked, the latest last. */
    private final Map<ProcessId, Long> newcomers = new LinkedHashMap<>();

    private Map<String, Long> ownWaivers = Map.of();
    private long version = 1;
    private long revokedInVersion;
    private boolean isLeaving;

    public Waivers(ProcessId self) {
        this.self = self;
    }

    /** Whether this process, the given ones and their newcomers read the topic only from the same log. */
    public boolean isWaived(String topic, List<ProcessId> receivers, long now) {
        Set<ProcessId> others = new HashSet<>(receivers);
        receivers.stream().map(peers::get).filter(Objects::nonNull).forEach(peer -> others.addAll(peer.newcomers));
        others.remove(self);
        Long log = logs.get(topic);
        for (ProcessId other : others) {
            Peer peer = peers.get(other);
            if (log == null || peer == null || now >= peer.validUntil || !log.equals(peer.waivers.get(topic))) {
                return false;
            }
        }
        return !isLeaving && !subscriberCounts.containsKey(topic);
    }

    // ---- the waivers of this process

    /** Rises with each change, which the linked processes should be sent at once. */
    public long version() {
        return version;
    }

    /** @param log distinguishes this topic's log from those in other databases */
    public void onLogKnown(String topic, long log) {
        if (!Long.valueOf(log).equals(logs.put(topic, log))) {
            updateOwnWaivers();
        }
    }

    /** Records a subscriber that needs the broadcast. It gets every message once {@link #revocationEndsAt} has passed. */
    public void addSubscriber(String topic) {
        subscriberCounts.merge(topic, 1, Integer::sum);
        if (ownWaivers.containsKey(topic)) {
            updateOwnWaivers();
        }
    }

    /** The topic is waived again at the next {@link #tick}, as another subscriber often follows. */
    public void removeSubscriber(String topic) {
        subscriberCounts.computeIfPresent(topic, (name, count) -> count == 1 ? null : count - 1);
    }

    private void updateOwnWaivers() {
        Map<String, Long> present = logs.entrySet().stream()
                .filter(log -> !subscriberCounts.containsKey(log.getKey()))
                .limit(WaiverNotice.MAX_TOPICS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        if (present.equals(ownWaivers)) {
            return;
        }
        version++;
        if (!present.keySet().containsAll(ownWaivers.keySet())) {
            revokedInVersion = version;
            peers.values().forEach(peer -> peer.reliesOnRevokedUntil = peer.reliesUntil);
        }
        ownWaivers = present;
    }

    /** Returns the time from which no process relies on a revoked waiver. Confirmations make it earlier. */
    public long revocationEndsAt() {
        return peers.values().stream()
                .filter(peer -> peer.knownVersion < revokedInVersion)
                .mapToLong(peer -> peer.reliesOnRevokedUntil)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    // ---- notices

    /** A new process can join through this one before it has linked with a publisher, which must not skip it. */
    public void onLinked(ProcessId process, long now) {
        newcomers.remove(process);
        newcomers.put(process, now);
        if (newcomers.size() > WaiverNotice.MAX_NEWCOMERS) {
            newcomers.remove(newcomers.keySet().iterator().next());
        }
    }

    public void onUnlinked(ProcessId process) {
        newcomers.remove(process);
    }

    public WaiverNotice noticeFor(ProcessId process, long now) {
        Peer peer = peers.getOrDefault(process, new Peer());
        return new WaiverNotice(
                process.incarnation(),
                now,
                peer.lastSentAt,
                version,
                isLeaving ? WaiverNotice.LEAVING : peer.version,
                peer.knownVersion == version ? null : ownWaivers,
                List.copyOf(newcomers.keySet()));
    }

    /** Returns whether the sender should get a notice at once. */
    public boolean onNotice(ProcessId from, WaiverNotice notice, long now) {
        if (notice.to() != self.incarnation()) {
            return false;
        }
        Peer peer = peers.computeIfAbsent(from, process -> new Peer());
        if (peer.lastSentAt == null || notice.sentAt() >= peer.lastSentAt) {
            peer.lastSentAt = notice.sentAt();
            peer.knownVersion = notice.knownVersion();
            peer.newcomers = notice.newcomers();
        }
        peer.reliesUntil = now + LEASE_NANOS + MARGIN_NANOS;

        Map<String, Long> waivers = notice.waivers();
        boolean isNew = waivers != null && notice.version() > peer.version;
        if (waivers != null && isNew) {
            peer.version = notice.version();
            peer.waivers = waivers;
        }
        Long echo = notice.echo();
        if (echo != null && notice.version() == peer.version) {
            peer.validUntil = Math.max(peer.validUntil, Math.min(echo, now) + LEASE_NANOS);
        }
        return isNew;
    }

    /** Called once in each renewal interval. */
    public void tick(long now) {
        peers.values().removeIf(peer -> peer.reliesUntil <= now);
        newcomers.values().removeIf(linkedAt -> now - linkedAt >= NEWCOMER_NANOS);
        updateOwnWaivers();
    }

    /** From now on, this process relies on no waiver, and its notices say so. */
    public void leave() {
        isLeaving = true;
    }
}

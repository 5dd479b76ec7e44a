package io.coordination.durable.internal;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 * its lease has ended.
 *
 * <p>A new process joins through one other process, and a publisher may not know of it yet. So that other process
 * revokes all its waivers for a while, and lets the newcomer join only when the revocation is in force.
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

    /** The process that has last asked to join through this one, until every publisher knows of it. */
    private @Nullable ProcessId newcomer;

    private long newcomerKnownAt;
    private Map<String, Long> ownWaivers = Map.of();
    private long version = 1;
    private long revokedInVersion;
    private boolean isLeaving;

    public Waivers(ProcessId self) {
        this.self = self;
    }

    /** Whether this process and the given ones read the topic only from the same log. */
    public boolean isWaived(String topic, List<ProcessId> receivers, long now) {
        Long log = logs.get(topic);
        for (ProcessId other : receivers) {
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

    /**
     * Records a subscriber that needs the broadcast. It gets every message once {@link #revocationEndsAt} has passed.
     */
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

    /** Returns whether the process may join through this one now. Otherwise, it has to ask again. */
    public boolean admit(ProcessId process, long now) {
        newcomer = process;
        newcomerKnownAt = now + NEWCOMER_NANOS;
        updateOwnWaivers();
        return revocationEndsAt() <= now;
    }

    private void updateOwnWaivers() {
        boolean mayOverlookNewcomer =
                newcomer != null && !peers.keySet().stream().allMatch(newcomer::equals);
        Map<String, Long> present = logs.entrySet().stream()
                .filter(log -> !mayOverlookNewcomer && !subscriberCounts.containsKey(log.getKey()))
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

    public WaiverNotice noticeFor(ProcessId process, long now) {
        Peer peer = peers.getOrDefault(process, new Peer());
        return new WaiverNotice(
                process.incarnation(),
                now,
                peer.lastSentAt,
                version,
                isLeaving ? WaiverNotice.LEAVING : peer.version,
                peer.knownVersion == version ? null : ownWaivers);
    }

    /** Returns whether the sender should get a notice at once. */
    public boolean onNotice(ProcessId from, WaiverNotice notice, long now) {
        if (notice.to() != self.incarnation()) {
            return false;
        }
        Peer peer = peers.get(from);
        if (peer == null) {
            peer = new Peer();
            peers.put(from, peer);
            updateOwnWaivers();
        }
        if (peer.lastSentAt == null || notice.sentAt() >= peer.lastSentAt) {
            peer.lastSentAt = notice.sentAt();
            peer.knownVersion = notice.knownVersion();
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
        newcomer = now < newcomerKnownAt ? newcomer : null;
        updateOwnWaivers();
    }

    /** From now on, this process relies on no waiver, and its notices say so. */
    public void leave() {
        isLeaving = true;
    }
}

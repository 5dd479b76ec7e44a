package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import io.coordination.time.Alarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Another process that is or was recently linked to this one, and the contents of its last digest (its periodic
 * progress report).
 */
final class RemoteProcess {

    /**
     * The time without a digest after which a process counts as stalled, in nanoseconds. A process with pending work
     * sends two to four digests within this time.
     */
    static final long STALL_TIMEOUT = 1_000_000_000;

    final ProcessId process;
    boolean linked;
    long unlinkedAt;

    /** Whether messages are retained until this remote process has handled them. */
    boolean waitedFor = true;

    /**
     * Whether the process stopped normally. Messages are retained for the next process with its node id, but publishers
     * do not wait for it.
     */
    boolean isStopped;

    /** See {@link StopNotice.HandledByRunning}. */
    long handledByRunning;

    /** Null until reported by a digest. */
    @Nullable
    Phase phase;

    long lastReceivedAt;
    long lastProgressAt;

    /** The time since which the process has had unhandled messages, or {@link Alarm#NEVER} if it has none. */
    long behindSince = Alarm.NEVER;

    /** Local messages up to this number have been sent to the process, or do not need to be. */
    long lastPushed;

    boolean isPushing;

    /** Set when the link was full. Nothing is sent before this time. */
    long nextPushAt = Alarm.NEVER;

    long nextDigestAt = Alarm.NEVER;

    /** The delay after the next digest if nothing changes. */
    long digestInterval;

    /**
     * Departed processes that still appear in the digests of the remote process. It is notified of these departures
     * until its digests omit them.
     */
    final SortedSet<ProcessId> departed = new TreeSet<>();

    /** The numbers, per sender, up to which the process has reported that it no longer retains messages. */
    final Map<ProcessId, Long> forgotten = new HashMap<>();

    /** Whether its last digest lacks a link that the previous digest had. */
    boolean hasLostLink;

    private long lastDigestNumber;
    private final ProcessId self;
    private final Progress noProgress;
    private Progress ownProgress;
    private Map<ProcessId, Progress> progress = Map.of();

    /** The starting position that was sent to the process. Kept until the process reports that it has joined. */
    private @Nullable Map<ProcessId, Progress> startingPoint;

    RemoteProcess(ProcessId process, ProcessId self, long now) {
        this.process = process;
        this.self = self;
        this.noProgress = Progress.terminated(process, 0);
        this.ownProgress = noProgress;
        this.unlinkedAt = now;
        this.lastProgressAt = now;
        this.lastReceivedAt = now;
    }

    /** Whether the process is currently handling published messages. */
    boolean isResponsive(long now) {
        return linked && isJoined() && !isStalled(now);
    }

    /** Whether the process has pending work but sends no digests. */
    boolean isStalled(long now) {
        return behindSince != Alarm.NEVER && now - Math.max(lastReceivedAt, behindSince) >= STALL_TIMEOUT;
    }

    /**
     * Whether messages are currently retained for the process. A process that has not started to join needs none yet.
     */
    boolean isTracked() {
        return waitedFor && (startingPoint != null || phase == null || phase == Phase.JOINED);
    }

    /** Whether publishers wait for its confirmation. */
    boolean isConfirmationRequired() {
        return isTracked() && !isStopped;
    }

    /**
     * Returns the number up to which local messages were handled by the process and by the running processes whose
     * progress it forwards.
     */
    long lastConfirmed() {
        return Math.max(ownProgress.minHandled(), handledByRunning);
    }

    boolean isJoined() {
        return phase == Phase.JOINED;
    }

    void startAfter(Map<ProcessId, Long> numbers) {
        startingPoint = new HashMap<>();
        numbers.forEach((sender, last) -> startingPoint.put(sender, Progress.terminated(sender, last)));
        ownProgress = progress(self);
        waitedFor = true;
    }

    boolean isOutdated(Digest digest) {
        return digest.number() <= lastDigestNumber;
    }

    /**
     * Applies a digest. Returns the entries of the senders for which the process has delivered or handled more
     * messages.
     */
    List<Progress> applyDigest(Digest digest, long now) {
        List<Progress> advanced = new ArrayList<>();
        boolean hasProgress = phase != digest.phase();
        lastDigestNumber = digest.number();
        phase = digest.phase();
        if (phase == Phase.JOINED) {
            startingPoint = null;
        }
        Map<ProcessId, Progress> previous = progress;
        progress = new HashMap<>(2 * digest.progress().size());
        long lostLinks = previous.values().stream().filter(Progress::isLinked).count();
        for (Progress entry : digest.progress()) {
            progress.put(entry.process(), entry);
            Progress last = previous.get(entry.process());
            lostLinks -= last != null && last.isLinked() && entry.isLinked() ? 1 : 0;
            if (last == null || entry.handled() > last.handled() || entry.delivered() > last.delivered()) {
                advanced.add(entry);
                hasProgress |= entry.process().equals(self);
            }
        }
        hasLostLink = lostLinks != 0;
        ownProgress = progress(self);
        if (hasProgress) {
            lastProgressAt = now;
            waitedFor = true;
        }
        return advanced;
    }

    /** Whether the process may have the message that follows the given number. */
    boolean mayHaveMessageAfter(ProcessId sender, long number) {
        return linked
                && forgotten.getOrDefault(sender, 0L) <= number
                && (process.equals(sender) || progress(sender).delivered() > number);
    }

    /** Whether its digest contains this sender. */
    boolean digestContains(ProcessId sender) {
        return startingPoint != null || progress.containsKey(sender);
    }

    /** Whether the process still considers {@code other} present rather than departed. */
    boolean isWaitingFor(ProcessId other) {
        Progress entry = progress.get(other);
        return entry != null && entry.presence() != Presence.TERMINATED;
    }

    /** Whether the process receives this sender's messages only through relays. */
    boolean lacksLinkTo(ProcessId sender) {
        return linked && isJoined() && !process.equals(sender) && !isLinkedTo(sender);
    }

    boolean isLinkedTo(ProcessId other) {
        Progress entry = progress.get(other);
        return entry != null && entry.isLinked();
    }

    /** Returns the progress of the process with the local messages. It is cached, because each publish reads it. */
    Progress ownProgress() {
        return ownProgress;
    }

    /** Returns the progress of the process with a sender's messages. */
    Progress progress(ProcessId sender) {
        Progress entry = startingPoint != null ? startingPoint.get(sender) : progress.get(sender);
        return entry != null ? entry : noProgress;
    }
}

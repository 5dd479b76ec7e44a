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

/** Another process that is or was recently linked to this one, and the contents of its last digest. */
final class RemoteProcess {

    /** A process with pending work sends two to four digests within this time. */
    static final long SILENCE = 1_000_000_000;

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

    long heardAt;
    long lastProgressAt;

    /** The time since which the process has had unhandled messages, or {@link Alarm#NEVER} if it has none. */
    long behindSince = Alarm.NEVER;

    /** Local messages up to this number have been sent to the process, or do not need to be. */
    long pushed;

    boolean isPushing;

    /** Set when the link was full. Nothing is sent before this time. */
    long pushAgainAt = Alarm.NEVER;

    long digestAt = Alarm.NEVER;

    /** The delay after the next digest if nothing changes. */
    long digestPause;

    /**
     * Departed processes that its digests still contain. The departures are reported to it until its digests drop them.
     */
    final SortedSet<ProcessId> over = new TreeSet<>();

    /** The numbers, per sender, up to which the process has reported that it no longer retains messages. */
    final Map<ProcessId, Long> forgotten = new HashMap<>();

    /** Whether its last digest lacks a link that the previous digest had. */
    boolean hasLostLink;

    private long lastDigest;
    private final Progress nothing;
    private Map<ProcessId, Progress> progress = Map.of();

    /** The cut that was sent to the process, until it reports that it has joined. */
    private @Nullable Map<ProcessId, Progress> begin;

    RemoteProcess(ProcessId process, long now) {
        this.process = process;
        this.nothing = Progress.over(process, 0);
        this.unlinkedAt = now;
        this.lastProgressAt = now;
        this.heardAt = now;
    }

    /** Whether the process is currently handling published messages. */
    boolean isAwake(long now) {
        return linked && isJoined() && !isStill(now);
    }

    /** Whether the process has pending work but sends no digests. */
    boolean isStill(long now) {
        return behindSince != Alarm.NEVER && now - Math.max(heardAt, behindSince) >= SILENCE;
    }

    /**
     * Whether messages are currently retained for the process. A process that has not started to join needs none yet.
     */
    boolean counts() {
        return waitedFor && (begin != null || phase == null || phase == Phase.JOINED);
    }

    /** Whether publishers wait for its confirmation. */
    boolean confirms() {
        return counts() && !isStopped;
    }

    /**
     * Returns the number up to which local messages were handled by the process and by the running processes that it
     * reports for.
     */
    long confirmed(ProcessId self) {
        return Math.max(progress(self).handledAround(), handledByRunning);
    }

    boolean isJoined() {
        return phase == Phase.JOINED;
    }

    void beginsAfter(Map<ProcessId, Long> numbers) {
        begin = new HashMap<>();
        numbers.forEach((sender, last) -> begin.put(sender, Progress.over(sender, last)));
        waitedFor = true;
    }

    boolean isOutdated(Digest digest) {
        return digest.number() <= lastDigest;
    }

    /**
     * Applies a digest. Returns the entries of the senders for which the process has delivered or handled more
     * messages.
     */
    List<Progress> heard(Digest digest, ProcessId self, long now) {
        List<Progress> further = new ArrayList<>();
        boolean hasProgress = phase != digest.phase();
        lastDigest = digest.number();
        phase = digest.phase();
        if (phase == Phase.JOINED) {
            begin = null;
        }
        Map<ProcessId, Progress> before = progress;
        progress = new HashMap<>(2 * digest.progress().size());
        long lostLinks = before.values().stream().filter(Progress::isLinked).count();
        for (Progress its : digest.progress()) {
            progress.put(its.process(), its);
            Progress last = before.get(its.process());
            lostLinks -= last != null && last.isLinked() && its.isLinked() ? 1 : 0;
            if (last == null || its.handled() > last.handled() || its.delivered() > last.delivered()) {
                further.add(its);
                hasProgress |= its.process().equals(self);
            }
        }
        hasLostLink = lostLinks != 0;
        if (hasProgress) {
            lastProgressAt = now;
            waitedFor = true;
        }
        return further;
    }

    /** Whether the process may have the message that follows the given number. */
    boolean mayHaveAfter(ProcessId sender, long number) {
        return linked
                && forgotten.getOrDefault(sender, 0L) <= number
                && (process.equals(sender) || progress(sender).delivered() > number);
    }

    /** Whether its digest contains this sender. */
    boolean speaksOf(ProcessId sender) {
        return begin != null || progress.containsKey(sender);
    }

    /** Whether the process still considers {@code other} present rather than departed. */
    boolean waitsFor(ProcessId other) {
        Progress its = progress.get(other);
        return its != null && its.presence() != Presence.OVER;
    }

    /** Whether the process receives this sender's messages only through relays. */
    boolean lacksLinkTo(ProcessId sender) {
        return linked && isJoined() && !process.equals(sender) && !isLinkedTo(sender);
    }

    boolean isLinkedTo(ProcessId other) {
        Progress its = progress.get(other);
        return its != null && its.isLinked();
    }

    /** Returns the progress of the process with a sender's messages. */
    Progress progress(ProcessId sender) {
        Progress its = begin != null ? begin.get(sender) : progress.get(sender);
        return its != null ? its : nothing;
    }
}

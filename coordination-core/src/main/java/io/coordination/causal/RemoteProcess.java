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

/** Another process that is linked to this one, or was lately, and what its last digest says. */
final class RemoteProcess {

    /** A process that has something to do sends two to four digests in this time. */
    static final long SILENCE = 1_000_000_000;

    final ProcessId process;
    boolean linked;
    long unlinkedAt;

    /** Whether messages are kept until it has handled them. */
    boolean waitedFor = true;

    /** Whether it has stopped normally. Messages are kept for the next process of its node, but no publisher waits for it. */
    boolean isStopped;

    /** See {@link StopNotice.HandledByRunning}. */
    long handledByRunning;

    /** Null until a digest says it. */
    @Nullable
    Phase phase;

    long heardAt;
    long lastProgressAt;

    /** Since when it has not handled all messages; {@link Alarm#NEVER} if it has. */
    long behindSince = Alarm.NEVER;

    /** Own messages up to this one were sent to it, or need not be. */
    long pushed;

    boolean isPushing;

    /** The link had no room: nothing is sent before this time. */
    long pushAgainAt = Alarm.NEVER;

    long digestAt = Alarm.NEVER;

    /** The pause after the next digest if nothing changes. */
    long digestPause;

    /** Processes that are over, and that its digests still contain. It is told so until they no longer do. */
    final SortedSet<ProcessId> over = new TreeSet<>();

    /** It has answered that it no longer keeps the messages of these senders up to these numbers. */
    final Map<ProcessId, Long> forgotten = new HashMap<>();

    /** Whether its last digest lacks a link that the one before had. */
    boolean hasLostLink;

    private long lastDigest;
    private final Progress nothing;
    private Map<ProcessId, Progress> progress = Map.of();

    /** The cut that it was given, until it says that it takes part. */
    private @Nullable Map<ProcessId, Progress> begin;

    RemoteProcess(ProcessId process, long now) {
        this.process = process;
        this.nothing = Progress.over(process, 0);
        this.unlinkedAt = now;
        this.lastProgressAt = now;
        this.heardAt = now;
    }

    /** Whether it handles what is published now. */
    boolean isAwake(long now) {
        return linked && isJoined() && !isStill(now);
    }

    /** Whether it has something to do, and sends no digests. */
    boolean isStill(long now) {
        return behindSince != Alarm.NEVER && now - Math.max(heardAt, behindSince) >= SILENCE;
    }

    /** Whether messages are kept for it now. One that has not begun needs none yet. */
    boolean counts() {
        return waitedFor && (begin != null || phase == null || phase == Phase.JOINED);
    }

    /** Whether publishers wait for its confirmation. */
    boolean confirms() {
        return counts() && !isStopped;
    }

    /** The messages of this process up to this one were handled by it, and by the running processes for which it speaks. */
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

    /** Returns the senders of whose messages it has delivered or handled more. */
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

    /** Whether it may have the message after this one. */
    boolean mayHaveAfter(ProcessId sender, long number) {
        return linked
                && forgotten.getOrDefault(sender, 0L) <= number
                && (process.equals(sender) || progress(sender).delivered() > number);
    }

    /** Whether its digest contains this sender. */
    boolean speaksOf(ProcessId sender) {
        return begin != null || progress.containsKey(sender);
    }

    /** Whether this process is not over for it. */
    boolean waitsFor(ProcessId other) {
        Progress its = progress.get(other);
        return its != null && its.presence() != Presence.OVER;
    }

    /** Whether it gets the messages of this sender only by way of others. */
    boolean lacksLinkTo(ProcessId sender) {
        return linked && isJoined() && !process.equals(sender) && !isLinkedTo(sender);
    }

    boolean isLinkedTo(ProcessId other) {
        Progress its = progress.get(other);
        return its != null && its.isLinked();
    }

    /** How far it is with the messages of a sender. */
    Progress progress(ProcessId sender) {
        Progress its = begin != null ? begin.get(sender) : progress.get(sender);
        return its != null ? its : nothing;
    }
}

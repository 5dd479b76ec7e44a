package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver.MemberLeft;
import io.coordination.causal.MessageObserver.MemberLeft.Reason;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.time.Alarm;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides which processes to wait for, and which have left permanently. */
final class MembershipTracker {

    private static final long CHECK_INTERVAL = 1_000_000_000;
    private static final long FULL_WINDOW_CHECK_INTERVAL = CHECK_INTERVAL / 4;

    private final KnownProcesses processes;
    private final MessageSettings settings;
    private final BroadcastEffects effects;
    private long nextCheckAt = Alarm.NEVER;

    /**
     * The time since which the same message has blocked the publish window. A process that was idle before that time is
     * not considered behind.
     */
    private long fullSince = Alarm.NEVER;

    private long forgottenAtLastCheck;

    MembershipTracker(KnownProcesses processes, MessageSettings settings, BroadcastEffects effects) {
        this.processes = processes;
        this.settings = settings;
        this.effects = effects;
    }

    /** Schedules an early check because the publish window is full, possibly due to a stalled process. */
    void scheduleEarlyCheck(long now) {
        nextCheckAt = Math.min(nextCheckAt, now + FULL_WINDOW_CHECK_INTERVAL);
        effects.scheduleTick(nextCheckAt);
    }

    /** Schedules a check because a process may be about to depart. */
    void scheduleCheck(long now) {
        if (nextCheckAt == Alarm.NEVER) {
            nextCheckAt = now + CHECK_INTERVAL;
        }
        effects.scheduleTick(nextCheckAt);
    }

    /** Called when a later process with the same node id has joined. */
    void onReplaced(ProcessId successor) {
        for (RemoteProcess candidate : processes.remotes.values()) {
            if (candidate.process.nodeId().equals(successor.nodeId())
                    && candidate.process.incarnation() < successor.incarnation()) {
                evict(candidate, Reason.REPLACED);
            }
        }
    }

    /** Stops retaining messages for processes that have stopped. */
    void evictStopped() {
        for (RemoteProcess candidate : processes.remotes.values()) {
            if (candidate.isStopped) {
                evict(candidate, Reason.GOODBYE);
            }
        }
    }

    /** Stops waiting for the process. */
    void evict(RemoteProcess remote, Reason reason) {
        if (remote.waitedFor && remote.isTracked()) {
            long first = remote.ownProgress().handled() + 1;
            long last = processes.ownLog.known();
            MemberLeft left =
                    new MemberLeft(remote.process, reason, first <= last ? first : 0, first <= last ? last : 0);
            effects.notifyObservers(observer -> observer.left(left));
        }
        remote.waitedFor = false;
        if (reason != Reason.BEHIND) {
            processes.remotes.remove(remote.process);
        }
    }

    /**
     * Evicts unresponsive processes and checks for departed senders, if a check is due. Returns whether progress may
     * now be possible, because a process is no longer waited for or missing messages were skipped.
     *
     * @param isFull whether the publish window has no capacity for a pending message
     */
    boolean tick(boolean isFull, long now) {
        if (nextCheckAt > now) {
            effects.scheduleTick(nextCheckAt);
            return false;
        }
        boolean wasPaused = now - nextCheckAt > FULL_WINDOW_CHECK_INTERVAL;
        nextCheckAt = Alarm.NEVER;
        if (wasPaused) {
            // This process was paused, so read pending input before treating other processes as unresponsive
            scheduleEarlyCheck(now);
            return false;
        }
        if (!isFull) {
            fullSince = Alarm.NEVER;
        } else if (fullSince == Alarm.NEVER || forgottenAtLastCheck != processes.ownLog.forgotten()) {
            fullSince = now;
        }
        forgottenAtLastCheck = processes.ownLog.forgotten();
        // Messages for stalled processes do not count toward the window, but they are retained and may exceed the limit
        boolean isRetainingTooMuch =
                isFull && processes.ownLog.known() - processes.handledByResponsive(now) < settings.window();
        boolean hasChanged = false;
        for (RemoteProcess remote : processes.remotes.values()) {
            Reason reason = evictionReason(remote, isFull, isRetainingTooMuch, now);
            if (reason != null) {
                evict(remote, reason);
                hasChanged = true;
            }
        }
        for (SenderLog log : processes.logs.values()) {
            hasChanged |= checkDeparture(log, now);
        }
        boolean isStable = !isFull
                && processes.remotes.values().stream().allMatch(remote -> remote.linked)
                && processes.logs.values().stream().allMatch(log -> log.goneSince == Alarm.NEVER);
        if (!isStable) {
            scheduleCheck(now);
        }
        return hasChanged;
    }

    private @Nullable Reason evictionReason(
            RemoteProcess remote, boolean isFull, boolean isRetainingTooMuch, long now) {
        long timeout = settings.patience().toNanos();
        if (!remote.linked) {
            long maxUnlinkedTime = isRetainingTooMuch ? Math.min(timeout, RemoteProcess.STALL_TIMEOUT) : timeout;
            Reason reason = remote.isStopped ? Reason.GOODBYE : Reason.SILENT;
            return now - remote.unlinkedAt < maxUnlinkedTime ? null : reason;
        }
        boolean isBehind = Math.max(remote.lastProgressAt, fullSince) <= now - timeout;
        return isFull
                        && remote.waitedFor
                        && remote.ownProgress().handled() < processes.ownLog.known()
                        && (isBehind || isRetainingTooMuch && remote.isStalled(now))
                ? Reason.BEHIND
                : null;
    }

    /**
     * Marks the sender as departed if it is gone and all its messages have been handled. Returns whether it has
     * departed.
     */
    private boolean checkDeparture(SenderLog log, long now) {
        if (log == processes.ownLog || !isGone(log.sender)) {
            log.goneSince = Alarm.NEVER;
            return false;
        }
        if (log.goneSince == Alarm.NEVER) {
            log.goneSince = now;
        }
        long known = processes.known(log);
        // A process is forgotten only after all processes have handled its messages, however long that takes
        if (log.forgotten() == log.delivered() && known == log.delivered()) {
            if (processes.restoredAhead().containsKey(log.sender)) {
                skipRestoredMessages();
            }
            processes.markDeparted(log);
            effects.onDeparted(log.sender);
            return true;
        }
        if (known > log.delivered()
                && now - log.goneSince >= settings.patience().toNanos()
                && processes.remotes.values().stream()
                        .noneMatch(candidate -> candidate.progress(log.sender).delivered() > log.delivered())) {
            notifySkipped(log, known, false);
            log.dropUndelivered();
        }
        return false;
    }

    /** Whether this process no longer waits for the given process, and no linked process has a link to it. */
    private boolean isGone(ProcessId process) {
        return !processes.remotes.containsKey(process)
                && processes.remotes.values().stream().noneMatch(remote -> remote.linked && remote.isLinkedTo(process));
    }

    /**
     * Skips all messages included in the subscribers' restored state, because some of them are lost. Otherwise, the
     * rest would be delivered without their causal predecessors.
     */
    void skipRestoredMessages() {
        Map.copyOf(processes.restoredAhead()).forEach((sender, last) -> {
            SenderLog log = processes.log(sender);
            if (log != null) {
                notifySkipped(log, last, true);
                log.skipThrough(last);
            }
        });
        processes.recordSkip();
        effects.addBarrier();
    }

    private void notifySkipped(SenderLog log, long last, boolean handledByOthers) {
        MessagesSkipped event = new MessagesSkipped(log.sender, log.delivered() + 1, last, handledByOthers);
        effects.notifyObservers(observer -> observer.skipped(event));
    }
}

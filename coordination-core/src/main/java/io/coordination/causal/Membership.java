package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver.MemberLeft;
import io.coordination.causal.MessageObserver.MemberLeft.Reason;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.time.Alarm;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides which processes are waited for, and which have left for good. */
final class Membership {

    private static final long LOOKS = 1_000_000_000;
    private static final long LOOKS_FOR_ROOM = LOOKS / 4;

    private final KnownProcesses processes;
    private final MessageSettings settings;
    private final Outlet outlet;
    private long lookAt = Alarm.NEVER;

    /** Since when the same message has taken the room. A process that had nothing to do before that was not behind. */
    private long fullSince = Alarm.NEVER;

    private long forgottenThen;

    Membership(KnownProcesses processes, MessageSettings settings, Outlet outlet) {
        this.processes = processes;
        this.settings = settings;
        this.outlet = outlet;
    }

    /** There is no room to publish: a process may stand still. */
    void lookForRoom(long now) {
        lookAt = Math.min(lookAt, now + LOOKS_FOR_ROOM);
        outlet.wakeBy(lookAt);
    }

    /** A process may be over soon. */
    void lookSoon(long now) {
        if (lookAt == Alarm.NEVER) {
            lookAt = now + LOOKS;
        }
        outlet.wakeBy(lookAt);
    }

    /** A later process of the same node takes part now. */
    void replaced(ProcessId by) {
        for (RemoteProcess each : List.copyOf(processes.remotes.values())) {
            if (each.process.nodeId().equals(by.nodeId()) && each.process.incarnation() < by.incarnation()) {
                leave(each, Reason.REPLACED);
            }
        }
    }

    /** Messages are no longer kept for processes that have stopped. */
    void dropStopped() {
        for (RemoteProcess each : List.copyOf(processes.remotes.values())) {
            if (each.isStopped) {
                leave(each, Reason.GOODBYE);
            }
        }
    }

    /** The process is not waited for any more. */
    void leave(RemoteProcess remote, Reason reason) {
        if (remote.waitedFor && remote.counts()) {
            long first = remote.progress(processes.self).handled() + 1;
            long last = processes.own.known();
            MemberLeft left =
                    new MemberLeft(remote.process, reason, first <= last ? first : 0, first <= last ? last : 0);
            outlet.tell(observer -> observer.left(left));
        }
        remote.waitedFor = false;
        if (reason != Reason.BEHIND) {
            processes.remotes.remove(remote.process);
        }
    }

    /**
     * Returns whether something may go on: a process is not waited for any more, or missing messages are skipped.
     *
     * @param isFull whether there is no room for a message that is to be published
     */
    boolean tick(boolean isFull, long now) {
        if (lookAt > now) {
            outlet.wakeBy(lookAt);
            return false;
        }
        boolean stoodStill = now - lookAt > LOOKS_FOR_ROOM;
        lookAt = Alarm.NEVER;
        if (stoodStill) {
            // This process reads what has come meanwhile, before it takes others for silent
            lookForRoom(now);
            return false;
        }
        if (!isFull) {
            fullSince = Alarm.NEVER;
        } else if (fullSince == Alarm.NEVER || forgottenThen != processes.own.forgotten()) {
            fullSince = now;
        }
        forgottenThen = processes.own.forgotten();
        // Messages for processes that stand still do not count in the window, but they are kept: perhaps too many
        boolean isKeptTooMuch = isFull && processes.own.known() - processes.handledByAwake(now) < settings.window();
        boolean hasChanged = false;
        for (RemoteProcess remote : List.copyOf(processes.remotes.values())) {
            Reason reason = whyNotToWait(remote, isFull, isKeptTooMuch, now);
            if (reason != null) {
                leave(remote, reason);
                hasChanged = true;
            }
        }
        for (SenderLog log : List.copyOf(processes.logs.values())) {
            hasChanged |= look(log, now);
        }
        boolean isCalm = !isFull
                && processes.remotes.values().stream().allMatch(remote -> remote.linked)
                && processes.logs.values().stream().allMatch(log -> log.goneSince == Alarm.NEVER);
        if (!isCalm) {
            lookSoon(now);
        }
        return hasChanged;
    }

    private @Nullable Reason whyNotToWait(RemoteProcess remote, boolean isFull, boolean isKeptTooMuch, long now) {
        long patience = settings.patience().toNanos();
        if (!remote.linked) {
            long longestSilence = isKeptTooMuch ? Math.min(patience, RemoteProcess.SILENCE) : patience;
            Reason reason = remote.isStopped ? Reason.GOODBYE : Reason.SILENT;
            return now - remote.unlinkedAt < longestSilence ? null : reason;
        }
        boolean isBehind = Math.max(remote.lastProgressAt, fullSince) <= now - patience;
        return isFull
                        && remote.waitedFor
                        && remote.progress(processes.self).handled() < processes.own.known()
                        && (isBehind || isKeptTooMuch && remote.isStill(now))
                ? Reason.BEHIND
                : null;
    }

    /** Returns whether the sender is over. */
    private boolean look(SenderLog log, long now) {
        if (log == processes.own || !isGone(log.sender)) {
            log.goneSince = Alarm.NEVER;
            return false;
        }
        if (log.goneSince == Alarm.NEVER) {
            log.goneSince = now;
        }
        long known = processes.known(log);
        // A process is forgotten only when all have handled its messages, however long that takes
        if (log.forgotten() == log.delivered() && known == log.delivered()) {
            if (processes.ahead().containsKey(log.sender)) {
                skipWhatIsAhead();
            }
            processes.end(log);
            outlet.over(log.sender);
            return true;
        }
        if (known > log.delivered()
                && now - log.goneSince >= settings.patience().toNanos()
                && processes.remotes.values().stream()
                        .noneMatch(each -> each.progress(log.sender).delivered() > log.delivered())) {
            skipped(log, known, false);
            log.dropEarly();
        }
        return false;
    }

    /** Whether this process does not wait for it any more, and no linked process has a link to it. */
    private boolean isGone(ProcessId process) {
        return !processes.remotes.containsKey(process)
                && processes.remotes.values().stream().noneMatch(remote -> remote.linked && remote.isLinkedTo(process));
    }

    /**
     * Skips all messages that are part of the state that subscribers took over, as some of them are lost. The others would be
     * delivered without messages that happened before them.
     */
    void skipWhatIsAhead() {
        Map.copyOf(processes.ahead()).forEach((sender, last) -> {
            SenderLog log = processes.log(sender);
            if (log != null) {
                skipped(log, last, true);
                log.beginAfter(last);
            }
        });
        processes.hasSkipped();
        outlet.barrier();
    }

    private void skipped(SenderLog log, long last, boolean handledByOthers) {
        MessagesSkipped skipped = new MessagesSkipped(log.sender, log.delivered() + 1, last, handledByOthers);
        outlet.tell(observer -> observer.skipped(skipped));
    }
}

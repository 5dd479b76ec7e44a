package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Forgotten;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.causal.SyncMessage.Wanted;
import io.coordination.time.Alarm;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests missing messages, first from their sender and then from other processes that have them. Also responds to
 * such requests.
 */
record Repair(KnownProcesses processes, MessageSettings settings, Outlet outlet) {

    /** Avoids requesting messages that are still in flight. */
    private static final long FIRST_PAUSE = 10_000_000;

    private static final long LONGEST_PAUSE = 1_000_000_000;
    private static final int MOST_DOUBLINGS = 7;
    private static final int MOST_MESSAGES = 256;

    /** Checks whether a message is missing. {@code hasReceived} indicates that a message has just arrived. */
    void look(SenderLog log, boolean hasCome, long now) {
        if (log == processes.own) {
            return;
        }
        boolean isMissing = processes.known(log) > log.delivered() && log.next() == null;
        if (!isMissing) {
            log.askAt = Alarm.NEVER;
            log.asked = 0;
        } else if (hasCome || log.askAt == Alarm.NEVER) {
            log.asked = 0;
            log.askAt = now + FIRST_PAUSE;
            outlet.wakeBy(log.askAt);
        }
    }

    void tick(long now) {
        for (SenderLog log : processes.logs.values()) {
            if (log.askAt <= now) {
                ask(log, now);
            }
            outlet.wakeBy(log.askAt);
        }
    }

    private void ask(SenderLog log, long now) {
        long last = Math.min(processes.known(log), log.delivered() + settings.window());
        List<Range> ranges = log.missing(last, SyncMessage.MOST_RANGES, MOST_MESSAGES);
        if (ranges.isEmpty()) {
            log.askAt = Alarm.NEVER;
            return;
        }
        List<ProcessId> sources = sources(log);
        if (!sources.isEmpty()) {
            outlet.send(sources.get(log.asked % sources.size()), new Wanted(log.sender, ranges));
        }
        log.askAt = now + Math.min(LONGEST_PAUSE, FIRST_PAUSE << Math.min(++log.asked, MOST_DOUBLINGS));
    }

    private List<ProcessId> sources(SenderLog log) {
        List<ProcessId> sources = new ArrayList<>();
        for (RemoteProcess remote : processes.remotes.values()) {
            if (remote.mayHaveAfter(log.sender, log.delivered())) {
                sources.add(remote.process.equals(log.sender) ? 0 : sources.size(), remote.process);
            }
        }
        if (sources.isEmpty()) {
            // Processes that have the message may consider the sender departed and omit it from their digests
            processes.remotes.values().stream()
                    .filter(remote -> remote.linked && remote.isJoined())
                    .forEach(remote -> sources.add(remote.process));
        }
        return sources;
    }

    /**
     * Called when another process no longer retains the missing messages. Returns true if no process retains them;
     * otherwise, they are requested from the next process.
     */
    boolean isLost(SenderLog log, RemoteProcess from, long last, long now) {
        from.forgotten.merge(log.sender, last, Math::max);
        if (processes.remotes.values().stream().noneMatch(each -> each.mayHaveAfter(log.sender, log.delivered()))) {
            return true;
        }
        log.askAt = now;
        outlet.wakeBy(now);
        return false;
    }

    void answer(ProcessId asker, Wanted wanted) {
        SenderLog log = processes.log(wanted.sender());
        long gone = log != null ? log.gone() : processes.delivered(wanted.sender());
        if (wanted.ranges().get(0).first() <= gone) {
            outlet.send(asker, new Forgotten(wanted.sender(), gone));
            return;
        }
        int left = MOST_MESSAGES;
        for (Range range : wanted.ranges()) {
            for (long number = range.first(); log != null && number <= range.last() && left > 0; number++) {
                Published message = log.get(number);
                if (message == null) {
                    return;
                }
                outlet.send(asker, message);
                left--;
            }
        }
    }
}

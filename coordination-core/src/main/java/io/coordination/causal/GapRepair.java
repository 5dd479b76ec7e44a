package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Forgotten;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.causal.SyncMessage.ResendRequest;
import io.coordination.runtime.internal.ExponentialBackoff;
import io.coordination.time.Alarm;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests missing messages, first from their sender and then from other processes that have them. Also responds to
 * such requests.
 */
record GapRepair(KnownProcesses processes, MessageSettings settings, BroadcastEffects effects) {

    /** Avoids requesting messages that are still in flight. */
    private static final long INITIAL_DELAY = 10_000_000;

    private static final long MAX_DELAY = 1_000_000_000;
    private static final int MAX_MESSAGES = 256;

    /** Checks whether a message is missing. {@code hasReceived} indicates that a message has just arrived. */
    void checkForGaps(SenderLog log, boolean hasReceived, long now) {
        if (log == processes.ownLog) {
            return;
        }
        boolean isMissing = processes.known(log) > log.delivered() && log.next() == null;
        if (!isMissing) {
            log.nextRequestAt = Alarm.NEVER;
            log.requestAttempts = 0;
        } else if (hasReceived || log.nextRequestAt == Alarm.NEVER) {
            log.requestAttempts = 0;
            log.nextRequestAt = now + INITIAL_DELAY;
            effects.scheduleTick(log.nextRequestAt);
        }
    }

    void tick(long now) {
        for (SenderLog log : processes.logs.values()) {
            if (log.nextRequestAt <= now) {
                requestMissing(log, now);
            }
            effects.scheduleTick(log.nextRequestAt);
        }
    }

    private void requestMissing(SenderLog log, long now) {
        long last = Math.min(processes.known(log), log.delivered() + settings.window());
        List<Range> ranges = log.findMissingRanges(last, SyncMessage.MAX_RANGES, MAX_MESSAGES);
        if (ranges.isEmpty()) {
            log.nextRequestAt = Alarm.NEVER;
            return;
        }
        List<ProcessId> sourceProcesses = findSources(log);
        if (!sourceProcesses.isEmpty()) {
            ProcessId source = sourceProcesses.get(log.requestAttempts % sourceProcesses.size());
            effects.send(source, new ResendRequest(log.sender, ranges));
        }
        log.nextRequestAt = now + ExponentialBackoff.nanos(INITIAL_DELAY, ++log.requestAttempts, MAX_DELAY);
    }

    private List<ProcessId> findSources(SenderLog log) {
        List<ProcessId> sourceProcesses = new ArrayList<>();
        for (RemoteProcess remote : processes.remotes.values()) {
            if (remote.mayHaveMessageAfter(log.sender, log.delivered())) {
                sourceProcesses.add(remote.process.equals(log.sender) ? 0 : sourceProcesses.size(), remote.process);
            }
        }
        if (sourceProcesses.isEmpty()) {
            // Processes that have the message may consider the sender departed and omit it from their digests
            processes.remotes.values().stream()
                    .filter(remote -> remote.linked && remote.isJoined())
                    .forEach(remote -> sourceProcesses.add(remote.process));
        }
        return sourceProcesses;
    }

    /**
     * Called when another process no longer retains the missing messages. Returns true if no process retains them;
     * otherwise, they are requested from the next process.
     */
    boolean isLost(SenderLog log, RemoteProcess from, long last, long now) {
        from.forgotten.merge(log.sender, last, Math::max);
        if (processes.remotes.values().stream()
                .noneMatch(remote -> remote.mayHaveMessageAfter(log.sender, log.delivered()))) {
            return true;
        }
        log.nextRequestAt = now;
        effects.scheduleTick(now);
        return false;
    }

    void respond(ProcessId requester, ResendRequest request) {
        SenderLog log = processes.log(request.sender());
        long lastDiscarded = log != null ? log.discarded() : processes.delivered(request.sender());
        if (request.ranges().getFirst().first() <= lastDiscarded) {
            effects.send(requester, new Forgotten(request.sender(), lastDiscarded));
            return;
        }
        int remaining = MAX_MESSAGES;
        for (Range range : request.ranges()) {
            for (long number = range.first(); log != null && number <= range.last() && remaining > 0; number++) {
                Published message = log.get(number);
                if (message == null) {
                    return;
                }
                effects.send(requester, message);
                remaining--;
            }
        }
    }
}

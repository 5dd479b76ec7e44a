package io.coordination.causal;

import io.coordination.causal.MessagesStatus.HeldBack;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.coordination.causal.MessagesStatus.State;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the {@link MessagesStatus} of this process. Call only while holding the synchronizer's lock. */
record StatusReader(Broadcast broadcast, SubscriberQueues queues) {

    MessagesStatus read(boolean isStarted, long now) {
        KnownProcesses processes = broadcast.processes;
        Map<String, Long> clock = new TreeMap<>();
        List<HeldBack> heldBack = new ArrayList<>();
        int heldBackCount = 0;
        long keptBytes = 0;
        for (SenderLog log : processes.logs.values()) {
            clock.put(log.name, log.delivered());
            List<Published> earlyMessages = log.undelivered();
            heldBackCount += earlyMessages.size();
            keptBytes += log.retainedBytes();
            addHeldBack(log, earlyMessages, heldBack, now);
        }
        return new MessagesStatus(
                processes.self,
                state(isStarted),
                VectorClock.of(clock),
                members(processes),
                queues.progress(),
                heldBack,
                heldBackCount,
                processes.bufferedBytes(),
                (int) (processes.ownLog.known() - processes.handledByAll(processes.ownLog)),
                keptBytes);
    }

    private State state(boolean isStarted) {
        return switch (broadcast.phase()) {
            case JOINING -> isStarted ? State.JOINING : State.NEW;
            case JOINED -> State.JOINED;
            case RESYNCING -> State.RESYNCING;
            case LEAVING -> State.CLOSED;
        };
    }

    private void addHeldBack(SenderLog log, List<Published> earlyMessages, List<HeldBack> heldBack, long now) {
        MessageId missing = earlyMessages.isEmpty() ? null : broadcast.deliveries.missingMessage(log);
        if (missing != null) {
            Duration since = Duration.ofNanos(log.stuckSince == Alarm.NEVER ? 0 : now - log.stuckSince);
            earlyMessages.stream()
                    .limit(MessagesStatus.MOST_HELD_BACK - heldBack.size())
                    .forEach(message -> heldBack.add(new HeldBack(message.id(), missing, since)));
        }
    }

    private static List<MemberProgress> members(KnownProcesses processes) {
        long known = processes.ownLog.known();
        return processes.remotes.values().stream()
                .map(remote -> new MemberProgress(
                        remote.process,
                        remote.linked,
                        remote.isTracked(),
                        known - remote.progress(processes.self).delivered(),
                        known - remote.progress(processes.self).handled()))
                .toList();
    }
}

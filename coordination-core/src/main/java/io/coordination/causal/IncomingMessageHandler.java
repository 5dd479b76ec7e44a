package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.time.Alarm;

/** Accepts messages from other processes, and drops those that are invalid, are duplicates, or exceed the limits. */
record IncomingMessageHandler(
        KnownProcesses processes,
        MessageSettings settings,
        BroadcastEffects effects,
        MessageTransmitter transmitter,
        GapRepair gapRepair,
        DigestSender digests,
        DeliveryTracker deliveries) {

    void receive(ProcessId from, Published message, boolean isJoined, long now) {
        ProcessId sender = message.id().sender();
        long number = message.id().number();
        Long last = processes.lastMessageOfDeparted(sender);
        if (last != null && number <= last) {
            effects.reportDropped(DropReason.DUPLICATE);
            return;
        }
        SenderLog log = processes.getOrCreateLog(sender);
        if (log == null) {
            effects.reportDropped(DropReason.TOO_MANY_PROCESSES);
        } else if (number <= log.delivered() || log.contains(number)) {
            effects.reportDropped(DropReason.DUPLICATE);
            digests.sendSoon(now);
        } else if (!isPlausible(message)) {
            effects.reportDropped(DropReason.IMPOSSIBLE);
        } else if (number > log.delivered() + settings.window()) {
            postpone(log, number, DropReason.BEYOND_WINDOW, now);
        } else if (number > log.delivered() + 1 && processes.bufferedBytes() > settings.bufferedBytes()) {
            postpone(log, number, DropReason.NO_ROOM, now);
        } else {
            add(from, log, message, isJoined, now);
        }
    }

    /** Drops a message, and requests it again later. */
    private void postpone(SenderLog log, long number, DropReason reason, long now) {
        effects.reportDropped(reason);
        log.advanceKnown(number);
        gapRepair.checkForGaps(log, false, now);
    }

    private void add(ProcessId from, SenderLog log, Published message, boolean isJoined, long now) {
        boolean wasRequested = log.requestAttempts > 0;
        log.add(message);
        processes.onNewMessage(now);
        if (from.equals(log.sender) && !processes.isLinkedToAll(log)) {
            transmitter.relay(message);
        }
        long deliveredBefore = log.delivered();
        if (isJoined) {
            deliveries.advance(message.id().sender(), now);
        }
        if (wasRequested) {
            effects.notifyObservers(observer -> observer.repaired(message.id()));
        }
        if (log.delivered() == deliveredBefore) {
            reportHeldBack(log, message, now);
        }
        if (log.delivered() == deliveredBefore || log.next() != null) {
            gapRepair.checkForGaps(log, false, now);
        }
        if (log.retainedBytes() > settings.unhandledBytes() && processes.isLinked(log.sender)) {
            log.trim(settings.unhandledBytes());
        }
    }

    private void reportHeldBack(SenderLog log, Published message, long now) {
        if (log.stuckSince == Alarm.NEVER) {
            log.stuckSince = now;
        }
        MessageId missing = deliveries.missingMessage(log);
        if (missing != null) {
            effects.notifyObservers(observer -> observer.heldBack(message.id(), missing));
        }
    }

    /**
     * Returns whether the sender is another process, and the message depends only on messages that this process has
     * actually published.
     */
    private boolean isPlausible(Published message) {
        for (MessageId dependency : message.dependencies()) {
            if (dependency.sender().equals(processes.self) && dependency.number() > processes.ownLog.known()) {
                return false;
            }
        }
        return !message.id().sender().equals(processes.self);
    }
}

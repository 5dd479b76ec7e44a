package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Published;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Delivers messages to this process's subscribers in causal order, and tracks which messages they have handled. */
final class DeliveryTracker implements CausalOrder.Senders<ProcessId> {

    private final KnownProcesses processes;
    private final BroadcastEffects effects;
    private final GapRepair gapRepair;
    private final DigestSender digests;
    private final StabilityTracker stability;
    private final CausalOrder<ProcessId> order = new CausalOrder<>();

    /** The unhandled messages, in delivery order. */
    private final Deque<UnhandledMessage> unhandled = new ArrayDeque<>();

    /** The senders of the messages delivered since this process last published. */
    private final Set<ProcessId> recentSenders = new LinkedHashSet<>();

    private @Nullable SenderLog lastRecentLog;
    private long now;

    DeliveryTracker(
            KnownProcesses processes,
            BroadcastEffects effects,
            GapRepair gapRepair,
            DigestSender digests,
            StabilityTracker stability) {
        this.processes = processes;
        this.effects = effects;
        this.gapRepair = gapRepair;
        this.digests = digests;
        this.stability = stability;
    }

    /** Returns the dependencies of this process's next message, omitting those of its previous message. */
    List<MessageId> nextDependencies() {
        List<MessageId> nextDependencies = new ArrayList<>();
        for (ProcessId sender : recentSenders) {
            // Include terminated senders, because partitioned processes may not know of their messages
            long last = processes.delivered(sender);
            if (last > 0) {
                nextDependencies.add(new MessageId(sender, last));
            }
        }
        recentSenders.clear();
        lastRecentLog = null;
        return nextDependencies;
    }

    /** Called when subscribers have restored state that includes messages from these senders. */
    void addDependencies(Set<ProcessId> senders) {
        recentSenders.addAll(senders);
        recentSenders.remove(processes.self);
    }

    /** Delivers all messages that have become deliverable now that a sender has a new message. */
    void advance(ProcessId sender, long nowNanos) {
        now = nowNanos;
        order.advance(sender, this);
    }

    void advanceAll(long nowNanos) {
        processes.logs.values().forEach(log -> advance(log.sender, nowNanos));
    }

    /**
     * Returns the message that must arrive before this sender's next message can be delivered, or null if there is
     * none.
     */
    @Nullable
    MessageId missingMessage(SenderLog log) {
        Published next = log.next();
        if (next == null) {
            return new MessageId(log.sender, log.delivered() + 1);
        }
        for (MessageId dependency : next.dependencies()) {
            if (processes.delivered(dependency.sender()) < dependency.number()) {
                return dependency;
            }
        }
        return null;
    }

    @Override
    public boolean hasNext(ProcessId sender) {
        SenderLog log = processes.log(sender);
        return log != null && log.next() != null;
    }

    @Override
    public @Nullable ProcessId findBlockingSender(ProcessId sender) {
        SenderLog log = processes.log(sender);
        MessageId missingMessage = log == null ? null : missingMessage(log);
        if (missingMessage == null) {
            return null;
        }
        // A linked sender reports its messages in its own digests
        SenderLog dependencyLog = processes.getOrCreateLog(missingMessage.sender());
        if (dependencyLog != null && !processes.isLinked(missingMessage.sender())) {
            dependencyLog.advanceKnown(missingMessage.number());
            gapRepair.checkForGaps(dependencyLog, false, now);
        }
        return missingMessage.sender();
    }

    @Override
    public void deliver(ProcessId sender) {
        SenderLog log = processes.log(sender);
        Published message = log == null ? null : log.next();
        if (log == null || message == null) {
            throw new IllegalStateException("There is no next message from " + sender);
        }
        VectorClock clock = clock(log, message);
        log.markNextDelivered(clock);
        if (log.next() == null) {
            // Another sender's message may have unblocked this sender. Repair its next gap without waiting for a digest
            gapRepair.checkForGaps(log, true, now);
        }
        if (log.delivered() == 1) {
            stability.onNewSender();
        }
        if (log != processes.ownLog && log != lastRecentLog) {
            recentSenders.add(sender);
            lastRecentLog = log;
        }
        UnhandledMessage next = new UnhandledMessage(log, message, clock);
        unhandled.add(next);
        next.pendingSubscribers += effects.deliver(next) - 1;
        if (message.guarantee() == Guarantee.DELIVERED) {
            digests.confirm(sender, now);
        }
        // A closing sender waits for this digest, and the handlers may be slow or stopped
        digests.sendSoon(now);
        drainHandled();
    }

    private VectorClock clock(SenderLog log, Published message) {
        VectorClock clock = log.clock().with(log.name, message.id().number());
        for (MessageId dependency : message.dependencies()) {
            SenderLog dependencyLog = processes.log(dependency.sender());
            if (dependencyLog != null && dependencyLog != log) {
                clock = clock.overwrite(dependencyLog.name, dependency.number());
            }
        }
        return clock;
    }

    /** Called when a subscriber has handled these messages. */
    void onHandled(List<SubscriberQueue.Delivery> deliveries, long nowNanos) {
        now = nowNanos;
        for (SubscriberQueue.Delivery delivery : deliveries) {
            delivery.message.pendingSubscribers--;
        }
        drainHandled();
    }

    /**
     * Marks messages as handled in delivery order, so that a handled message implies that all messages that happened
     * before it are handled too.
     */
    private void drainHandled() {
        for (UnhandledMessage next = unhandled.peek();
                next != null && next.pendingSubscribers == 0;
                next = unhandled.peek()) {
            unhandled.remove();
            // This is a different log if the sender was considered terminated but turned out to have more messages
            SenderLog log = processes.log(next.log.sender);
            if (log != null) {

                log.markHandledThrough(next.number());
                digests.onHandled(log, now);
                if (next.published.guarantee() == Guarantee.HANDLED) {
                    digests.confirm(log.sender, now);
                }
                UnhandledMessage following = unhandled.peek();
                if (following == null || following.pendingSubscribers > 0 || following.log != next.log) {
                    stability.update(log);
                }
            }
        }
    }
}

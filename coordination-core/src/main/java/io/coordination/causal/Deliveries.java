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

/** Delivers messages to the subscribers of this process in causal order, and notes which ones they have handled. */
final class Deliveries implements CausalOrder.Senders<ProcessId> {

    private final KnownProcesses processes;
    private final Outlet outlet;
    private final Repair repair;
    private final Digests digests;
    private final Stability stability;
    private final CausalOrder<ProcessId> order = new CausalOrder<>();

    /** In the order in which they were delivered. */
    private final Deque<UnhandledMessage> unhandled = new ArrayDeque<>();

    /** The senders of messages that were delivered since this process published last. */
    private final Set<ProcessId> news = new LinkedHashSet<>();

    private @Nullable SenderLog lastNews;
    private long now;

    Deliveries(KnownProcesses processes, Outlet outlet, Repair repair, Digests digests, Stability stability) {
        this.processes = processes;
        this.outlet = outlet;
        this.repair = repair;
        this.digests = digests;
        this.stability = stability;
    }

    /** The messages before the next own one, without those before the last own one. */
    List<MessageId> dependencies() {
        if (news.isEmpty()) {
            return List.of();
        }
        List<MessageId> dependencies = new ArrayList<>();
        for (ProcessId sender : news) {
            // Also of senders that are over: processes that were cut off may not know of their messages
            long last = processes.delivered(sender);
            if (last > 0) {
                dependencies.add(new MessageId(sender, last));
            }
        }
        news.clear();
        lastNews = null;
        return dependencies;
    }

    /** Subscribers took over state that contains messages of these senders. */
    void know(Set<ProcessId> senders) {
        news.addAll(senders);
        news.remove(processes.self);
    }

    /** Delivers all messages that can be, now that a sender has a new one. */
    void advance(ProcessId sender, long at) {
        now = at;
        order.advance(sender, this);
    }

    void advanceAll(long at) {
        List.copyOf(processes.logs.keySet()).forEach(sender -> advance(sender, at));
    }

    /** The message that has to come before the next one of this sender can be delivered; null if there is none. */
    @Nullable
    MessageId missing(SenderLog log) {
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
    public @Nullable ProcessId waitsFor(ProcessId sender) {
        SenderLog log = processes.log(sender);
        MessageId missing = log == null ? null : missing(log);
        if (missing == null) {
            return null;
        }
        // The digests of a linked sender say what it has sent
        SenderLog before = processes.logOf(missing.sender());
        if (before != null && !processes.isLinked(missing.sender())) {
            before.learn(missing.number());
            repair.look(before, false, now);
        }
        return missing.sender();
    }

    @Override
    public void deliver(ProcessId sender) {
        SenderLog log = processes.log(sender);
        Published message = log == null ? null : log.next();
        if (log == null || message == null) {
            throw new IllegalStateException("There is no next message of " + sender);
        }
        VectorClock clock = clock(log, message);
        log.deliver(clock);
        if (log.next() == null) {
            // The message of another sender may have freed this one. Its next gap must not wait for a digest
            repair.look(log, true, now);
        }
        if (log.delivered() == 1) {
            stability.hasNewSender();
        }
        if (log != processes.own && log != lastNews) {
            news.add(sender);
            lastNews = log;
        }
        UnhandledMessage next = new UnhandledMessage(log, message, clock);
        unhandled.add(next);
        next.subscribers += outlet.deliver(next) - 1;
        if (message.guarantee() == Guarantee.DELIVERED) {
            digests.confirm(sender, now);
        }
        // A sender that closes waits for this, and the handlers may be slow or stopped
        digests.sendSoon(now);
        settle();
    }

    private VectorClock clock(SenderLog log, Published message) {
        VectorClock clock = log.clock().with(log.name, message.id().number());
        for (MessageId dependency : message.dependencies()) {
            SenderLog before = processes.log(dependency.sender());
            if (before != null && before != log) {
                clock = clock.overwrite(before.name, dependency.number());
            }
        }
        return clock;
    }

    /** A subscriber has handled these messages. */
    void handled(List<SubscriberQueue.Delivery> done, long at) {
        now = at;
        for (SubscriberQueue.Delivery delivery : done) {
            delivery.message.subscribers--;
        }
        settle();
    }

    /** A message counts as handled together with all that were delivered before it: so it includes all that happened before. */
    private void settle() {
        for (UnhandledMessage next = unhandled.peek(); next != null && next.subscribers == 0; next = unhandled.peek()) {
            unhandled.remove();
            // Another log than before if the sender was over, and had more messages after all
            SenderLog log = processes.log(next.log.sender);
            if (log != null) {

                log.handle(next.number());
                digests.handled(log, now);
                if (next.published.guarantee() == Guarantee.HANDLED) {
                    digests.confirm(log.sender, now);
                }
                UnhandledMessage after = unhandled.peek();
                if (after == null || after.subscribers > 0 || after.log != next.log) {
                    stability.update(log);
                }
            }
        }
    }
}

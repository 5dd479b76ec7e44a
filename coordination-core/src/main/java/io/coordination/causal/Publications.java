package io.coordination.causal;

import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.channel.Body;
import io.coordination.time.Alarm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * This process's messages that are waiting for capacity, in order, and those that other processes have not yet
 * confirmed. Call only within a step; the synchronizer completes the returned publications after the step.
 *
 * <p>A handler never waits here, because capacity may not become available until handlers finish.
 */
final class Publications {

    private final Broadcast broadcast;
    private final MessageSettings settings;
    private final Deque<Publication> waiting = new ArrayDeque<>();
    private final Map<Guarantee, Deque<Publication>> unconfirmed = new EnumMap<>(Guarantee.class);
    private long confirmBy = Alarm.NEVER;

    /** The number of the last local message with a nonzero confirmation timeout. */
    private long lastAwaited;

    private int kept;
    private long keptBytes;
    private boolean isClosed;

    Publications(Broadcast broadcast, MessageSettings settings) {
        this.broadcast = broadcast;
        this.settings = settings;
    }

    /**
     * Publishes immediately if there is capacity. Otherwise, {@link Publication#admitted} completes later, unless the
     * message is {@linkplain Publication#isKept deferred}.
     */
    Publication offer(String topic, Body payload, PublishOptions options, boolean isInHandler, long now) {
        Publication next = new Publication(
                topic, payload, options, now + options.waitAtMost().toNanos());
        int bytes = payload.length();
        boolean mayWait = !options.waitAtMost().isZero();
        if (isClosed) {
            next.refuse(Reason.CLOSED);
        } else if (isInHandler
                ? kept == 0 && broadcast.canPublishInHandler(bytes)
                : waiting.isEmpty() && broadcast.canPublish(bytes, now)) {
            publish(next, now);
        } else if ((isInHandler || !broadcast.mayPublish() && mayWait)
                && kept < settings.window()
                && keptBytes + bytes <= settings.unhandledBytes()) {
            next.isKept = true;
            kept++;
            keptBytes += bytes;
            waiting.add(next);
        } else if (isInHandler || !mayWait) {
            next.refuse(whyNot());
        } else {
            next.admitted = new CompletableFuture<>();
            waiting.add(next);
        }
        return next;
    }

    /**
     * Publishes waiting messages while there is capacity, and refuses those that have timed out. Returns the deferred
     * messages that were published.
     */
    List<Publication> admit(long now) {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<Publication> begun = new ArrayList<>();
        while (!waiting.isEmpty()
                && broadcast.canPublish(waiting.element().payload.length(), now)) {
            Publication next = waiting.remove();
            publish(next, now);
            if (next.isKept) {
                kept--;
                keptBytes -= next.payload.length();
                begun.add(next);
            }
        }
        for (Iterator<Publication> each = waiting.iterator(); each.hasNext(); ) {
            Publication next = each.next();
            if (!next.isKept && next.until <= now) {
                each.remove();
                next.refuse(whyNot());
            }
        }
        return begun;
    }

    /** Called when the caller stops waiting. Returns true if the message has not been published. */
    boolean withdraw(Publication caller) {
        return waiting.remove(caller);
    }

    private void publish(Publication next, long now) {
        Guarantee guarantee = next.options.guarantee();
        MessageId id = broadcast.publish(next.topic, next.payload, guarantee, now);
        next.isConfirmed = broadcast.processes.isTrue(guarantee, id.number());
        next.publishedAs(id);
        if (!next.options.confirmWithin().isZero()) {
            lastAwaited = id.number();
        }
        if (!next.isConfirmed) {
            next.until = now + next.options.confirmWithin().toNanos();
            confirmBy = Math.min(confirmBy, next.until);
            unconfirmed(guarantee).add(next);
        }
    }

    private Deque<Publication> unconfirmed(Guarantee guarantee) {
        return unconfirmed.computeIfAbsent(guarantee, any -> new ArrayDeque<>());
    }

    /** Returns the publications that are confirmed now that the guarantee is satisfied up to the given number. */
    List<Publication> confirmed(Guarantee guarantee, long number) {
        Deque<Publication> open = unconfirmed(guarantee);
        if (open.isEmpty() || open.element().id().number() > number) {
            return List.of();
        }
        List<Publication> confirmed = new ArrayList<>();
        while (!open.isEmpty() && open.element().id().number() <= number) {
            confirmed.add(open.remove());
        }
        return confirmed;
    }

    /** Returns the publications that were not confirmed in time, or all of them for {@link Alarm#NEVER}. */
    List<Publication> late(long now) {
        if (confirmBy > now) {
            return List.of();
        }
        List<Publication> late = new ArrayList<>();
        confirmBy = Alarm.NEVER;
        for (Deque<Publication> open : unconfirmed.values()) {
            open.stream().filter(each -> each.until <= now).forEach(late::add);
            open.removeIf(each -> each.until <= now);
            open.forEach(each -> confirmBy = Math.min(confirmBy, each.until));
        }
        return late;
    }

    /** Whether a local message with a nonzero confirmation timeout has not yet been delivered to all processes. */
    boolean awaitsDelivery() {
        return broadcast.processes.deliveredByAll(broadcast.processes.own) < lastAwaited;
    }

    /**
     * Returns a future that completes when all local messages have been delivered to all processes, or null if they
     * already have.
     */
    @Nullable
    CompletableFuture<MessageId> lastDelivered() {
        KnownProcesses processes = broadcast.processes;
        long last = processes.own.known();
        if (processes.deliveredByAll(processes.own) >= last) {
            return null;
        }
        Publication all = new Publication("", Body.of(new byte[0]), PublishOptions.defaults(), Alarm.NEVER);
        all.publishedAs(new MessageId(processes.self, last));
        unconfirmed(Guarantee.DELIVERED).add(all);
        return all.confirmed;
    }

    /** Refuses all waiting and future messages. Returns the deferred messages. */
    List<Publication> close() {
        isClosed = true;
        List<Publication> never = waiting.stream().filter(each -> each.isKept).toList();
        waiting.forEach(each -> each.refuse(Reason.CLOSED));
        waiting.clear();
        return never;
    }

    long due() {
        long due = confirmBy;
        for (Publication each : waiting) {
            due = each.isKept ? due : Math.min(due, each.until);
        }
        return due;
    }

    private Reason whyNot() {
        return broadcast.mayPublish() ? Reason.NO_ROOM : Reason.NOT_JOINED;
    }

    /** A message that is waiting to be published or confirmed. */
    static final class Publication {

        final String topic;
        final Body payload;

        /** Completes when the message is published or refused. Null if the caller is not waiting. */
        @Nullable
        CompletableFuture<@Nullable Void> admitted;

        /** Completes when the guarantee is satisfied. */
        final CompletableFuture<MessageId> confirmed = new CompletableFuture<>();

        /** Whether the guarantee was satisfied immediately. */
        boolean isConfirmed;

        /** Whether the message is published without the caller waiting, as soon as this process has joined. */
        boolean isKept;

        /** Null unless the message was refused. */
        @Nullable
        Reason refused;

        private @Nullable MessageId id;

        private final PublishOptions options;

        /** The deadline for publishing the message and, once it is published, for confirming it. */
        private long until;

        Publication(String topic, Body payload, PublishOptions options, long until) {
            this.topic = topic;
            this.payload = payload;
            this.options = options;
            this.until = until;
        }

        /** Call only after the message has been published. */
        MessageId id() {
            return Objects.requireNonNull(id);
        }

        private void publishedAs(MessageId its) {
            id = its;
            wakeCaller();
        }

        private void refuse(Reason why) {
            refused = why;
            wakeCaller();
        }

        private void wakeCaller() {
            if (admitted != null) {
                admitted.complete(null);
            }
        }
    }
}

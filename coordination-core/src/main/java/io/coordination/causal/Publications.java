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
 * confirmed. Call only while holding the synchronizer's lock; the synchronizer completes the returned publications
 * after releasing it.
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

    private int deferredCount;
    private long deferredBytes;
    private boolean isClosed;

    Publications(Broadcast broadcast, MessageSettings settings) {
        this.broadcast = broadcast;
        this.settings = settings;
    }

    /**
     * Publishes immediately if there is capacity. Otherwise, {@link Publication#admitted} completes later, unless the
     * message is {@linkplain Publication#isDeferred deferred}.
     */
    Publication offer(String topic, Body payload, PublishOptions options, boolean isInHandler, long now) {
        Publication next = new Publication(
                topic, payload, options, now + options.waitAtMost().toNanos());
        int bytes = payload.length();
        boolean mayWait = !options.waitAtMost().isZero();
        if (isClosed) {
            next.refuse(Reason.CLOSED);
        } else if (isInHandler
                ? deferredCount == 0 && broadcast.canPublishInHandler(bytes)
                : waiting.isEmpty() && broadcast.canPublish(bytes, now)) {
            publish(next, now);
        } else if ((isInHandler || !broadcast.mayPublish() && mayWait)
                && deferredCount < settings.window()
                && deferredBytes + bytes <= settings.unhandledBytes()) {
            next.isDeferred = true;
            deferredCount++;
            deferredBytes += bytes;
            waiting.add(next);
        } else if (isInHandler || !mayWait) {
            next.refuse(refusalReason());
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
        List<Publication> published = new ArrayList<>();
        while (!waiting.isEmpty()
                && broadcast.canPublish(waiting.element().payload.length(), now)) {
            Publication next = waiting.remove();
            publish(next, now);
            if (next.isDeferred) {
                deferredCount--;
                deferredBytes -= next.payload.length();
                published.add(next);
            }
        }
        for (Iterator<Publication> element = waiting.iterator(); element.hasNext(); ) {
            Publication next = element.next();
            if (!next.isDeferred && next.deadline <= now) {
                element.remove();
                next.refuse(refusalReason());
            }
        }
        return published;
    }

    /** Called when the caller stops waiting. Returns true if the message has not been published. */
    boolean withdraw(Publication publication) {
        return waiting.remove(publication);
    }

    private void publish(Publication next, long now) {
        Guarantee guarantee = next.options.guarantee();
        MessageId id = broadcast.publish(next.topic, next.payload, guarantee, now);
        next.isConfirmed = broadcast.processes.isSatisfied(guarantee, id.number());
        next.publishedAs(id);
        if (!next.options.confirmWithin().isZero()) {
            lastAwaited = id.number();
        }
        if (!next.isConfirmed) {
            next.deadline = now + next.options.confirmWithin().toNanos();
            confirmBy = Math.min(confirmBy, next.deadline);
            unconfirmed(guarantee).add(next);
        }
    }

    private Deque<Publication> unconfirmed(Guarantee guarantee) {
        return unconfirmed.computeIfAbsent(guarantee, ignored -> new ArrayDeque<>());
    }

    /**
     * Removes and returns the publications that are confirmed now that the guarantee is satisfied up to the given
     * number.
     */
    List<Publication> confirmed(Guarantee guarantee, long number) {
        Deque<Publication> pending = unconfirmed(guarantee);
        if (pending.isEmpty() || pending.element().id().number() > number) {
            return List.of();
        }
        List<Publication> confirmed = new ArrayList<>();
        while (!pending.isEmpty() && pending.element().id().number() <= number) {
            confirmed.add(pending.remove());
        }
        return confirmed;
    }

    /** Removes and returns the publications that were not confirmed in time, or all of them for {@link Alarm#NEVER}. */
    List<Publication> expired(long now) {
        if (confirmBy > now) {
            return List.of();
        }
        List<Publication> expired = new ArrayList<>();
        confirmBy = Alarm.NEVER;
        for (Deque<Publication> pending : unconfirmed.values()) {
            pending.stream().filter(element -> element.deadline <= now).forEach(expired::add);
            pending.removeIf(element -> element.deadline <= now);
            pending.forEach(element -> confirmBy = Math.min(confirmBy, element.deadline));
        }
        return expired;
    }

    /** Whether a local message with a nonzero confirmation timeout has not yet been delivered to all processes. */
    boolean awaitsDelivery() {
        return broadcast.processes.deliveredByAll(broadcast.processes.ownLog) < lastAwaited;
    }

    /**
     * Returns a future that completes when all local messages have been delivered to all processes, or null if they
     * already have.
     */
    @Nullable
    CompletableFuture<MessageId> lastDelivered() {
        KnownProcesses processes = broadcast.processes;
        long last = processes.ownLog.known();
        if (processes.deliveredByAll(processes.ownLog) >= last) {
            return null;
        }
        Publication marker = new Publication("", Body.of(new byte[0]), PublishOptions.defaults(), Alarm.NEVER);
        marker.publishedAs(new MessageId(processes.self, last));
        unconfirmed(Guarantee.DELIVERED).add(marker);
        return marker.confirmed;
    }

    /** Refuses all waiting and future messages. Returns the deferred messages. */
    List<Publication> close() {
        isClosed = true;
        List<Publication> deferred =
                waiting.stream().filter(element -> element.isDeferred).toList();
        waiting.forEach(element -> element.refuse(Reason.CLOSED));
        waiting.clear();
        return deferred;
    }

    long nextDeadline() {
        long nextDeadline = confirmBy;
        for (Publication element : waiting) {
            nextDeadline = element.isDeferred ? nextDeadline : Math.min(nextDeadline, element.deadline);
        }
        return nextDeadline;
    }

    private Reason refusalReason() {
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
        boolean isDeferred;

        /** Null unless the message was refused. */
        @Nullable
        Reason refused;

        private @Nullable MessageId id;

        private final PublishOptions options;

        /** The deadline for publishing the message and, once it is published, for confirming it. */
        private long deadline;

        Publication(String topic, Body payload, PublishOptions options, long deadline) {
            this.topic = topic;
            this.payload = payload;
            this.options = options;
            this.deadline = deadline;
        }

        /** Call only after the message has been published. */
        MessageId id() {
            return Objects.requireNonNull(id);
        }

        private void publishedAs(MessageId messageId) {
            id = messageId;
            wakeCaller();
        }

        private void refuse(Reason reason) {
            refused = reason;
            wakeCaller();
        }

        private void wakeCaller() {
            if (admitted != null) {
                admitted.complete(null);
            }
        }
    }
}

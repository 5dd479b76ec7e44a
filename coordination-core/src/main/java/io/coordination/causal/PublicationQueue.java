package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.channel.Body;
import io.coordination.time.Alarm;
import io.coordination.work.internal.Headers;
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
 * Holds this process's messages that are waiting for capacity, in order, and the messages that other processes have not
 * yet confirmed. Call only while holding the synchronizer's lock; the synchronizer completes the returned publications
 * after releasing it.
 *
 * <p>A handler never waits here, because capacity may not become available until handlers finish.
 */
final class PublicationQueue {

    private final Broadcast broadcast;
    private final MessageSettings settings;
    private final Deque<Publication> waiting = new ArrayDeque<>();
    private final Map<Guarantee, Deque<Publication>> unconfirmed = new EnumMap<>(Guarantee.class);
    private long earliestConfirmDeadline = Alarm.NEVER;

    /** The number of the last local message with a nonzero confirmation timeout. */
    private long lastAwaited;

    /** Likewise, but not counting the messages that the outbox keeps. */
    private long lastPerishable;

    private int deferredCount;
    private long deferredBytes;
    private boolean isClosed;

    PublicationQueue(Broadcast broadcast, MessageSettings settings) {
        this.broadcast = broadcast;
        this.settings = settings;
    }

    /**
     * Publishes immediately if there is capacity. Otherwise, {@link Publication#admitted} completes later, unless the
     * message is {@linkplain Publication#isDeferred deferred}.
     */
    Publication offer(String topic, Body payload, PublishOptions options, boolean isInHandler, long now) {
        Publication publication = new Publication(
                topic, payload, options, now + options.waitAtMost().toNanos());
        int bytes = publication.bytes();
        boolean mayWait = !options.waitAtMost().isZero();
        if (isClosed) {
            publication.refuse(Reason.CLOSED);
        } else if (isInHandler
                ? deferredCount == 0 && broadcast.canPublishInHandler(bytes)
                : waiting.isEmpty() && broadcast.canPublish(bytes, now)) {
            publish(publication, now);
        } else if ((isInHandler || !broadcast.isReadyToPublish() && mayWait)
                && deferredCount < settings.window()
                && deferredBytes + bytes <= settings.unhandledBytes()) {
            publication.isDeferred = true;
            deferredCount++;
            deferredBytes += bytes;
            waiting.add(publication);
        } else if (isInHandler || !mayWait) {
            publication.refuse(refusalReason());
        } else {
            publication.admitted = new CompletableFuture<>();
            waiting.add(publication);
        }
        return publication;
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
        while (!waiting.isEmpty() && broadcast.canPublish(waiting.element().bytes(), now)) {
            Publication publication = waiting.remove();
            publish(publication, now);
            if (publication.isDeferred) {
                deferredCount--;
                deferredBytes -= publication.bytes();
                published.add(publication);
            }
        }
        for (Iterator<Publication> iterator = waiting.iterator(); iterator.hasNext(); ) {
            Publication publication = iterator.next();
            if (!publication.isDeferred && publication.deadline <= now) {
                iterator.remove();
                publication.refuse(refusalReason());
            }
        }
        return published;
    }

    /** Called when the caller stops waiting. Returns true if the message has not been published. */
    boolean withdraw(Publication publication) {
        return waiting.remove(publication);
    }

    private void publish(Publication publication, long now) {
        Guarantee guarantee = publication.options.guarantee();
        MessageId id = broadcast.publish(publication.topic, publication.payload, publication.headers(), guarantee, now);
        publication.isConfirmed = broadcast.processes.isSatisfied(guarantee, id.number());
        publication.markPublished(id);
        if (publication.isAwaited()) {
            lastAwaited = id.number();
            lastPerishable = publication.isPerishable() ? id.number() : lastPerishable;
        }
        if (!publication.isConfirmed) {
            publication.deadline = now + publication.options.confirmWithin().toNanos();
            earliestConfirmDeadline = Math.min(earliestConfirmDeadline, publication.deadline);
            unconfirmed(guarantee).add(publication);
        }
    }

    private Deque<Publication> unconfirmed(Guarantee guarantee) {
        return unconfirmed.computeIfAbsent(guarantee, ignored -> new ArrayDeque<>());
    }

    /**
     * Removes and returns the publications that are confirmed now that the guarantee is satisfied up to the given
     * number.
     */
    List<Publication> removeConfirmed(Guarantee guarantee, long number) {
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
    List<Publication> removeExpired(long now) {
        if (earliestConfirmDeadline > now) {
            return List.of();
        }
        List<Publication> expired = new ArrayList<>();
        earliestConfirmDeadline = Alarm.NEVER;
        for (Deque<Publication> pending : unconfirmed.values()) {
            pending.stream().filter(entry -> entry.deadline <= now).forEach(expired::add);
            pending.removeIf(entry -> entry.deadline <= now);
            pending.forEach(entry -> earliestConfirmDeadline = Math.min(earliestConfirmDeadline, entry.deadline));
        }
        return expired;
    }

    /** Whether an awaited message is missing at or behind a process that has had a link since the given time. */
    boolean isAwaitingDelivery(long linkedSince) {
        return broadcast.processes.remotes.values().stream()
                .filter(remote -> remote.isConfirmationRequired() && (remote.linked || remote.unlinkedAt > linkedSince))
                .anyMatch(remote -> remote.ownProgress().minDelivered() < lastAwaited);
    }

    /** Returns the processes that may lack such a message, and cannot get it from the outbox. */
    List<ProcessId> findAffectedByShutdown() {
        return broadcast.processes.deliveredByAll(broadcast.processes.ownLog) < lastPerishable
                ? broadcast.processes.unconfirmedProcesses(lastPerishable)
                : List.of();
    }

    /**
     * Returns a future that completes when all local messages have been delivered to all processes, or null if they
     * already have.
     */
    @Nullable
    CompletableFuture<MessageId> whenAllDelivered() {
        KnownProcesses processes = broadcast.processes;
        long last = processes.ownLog.known();
        if (processes.deliveredByAll(processes.ownLog) >= last) {
            return null;
        }
        Publication marker = new Publication("", Body.of(new byte[0]), PublishOptions.defaults(), Alarm.NEVER);
        marker.markPublished(new MessageId(processes.self, last));
        unconfirmed(Guarantee.DELIVERED).add(marker);
        return marker.confirmed;
    }

    /** Refuses all waiting and future messages. Returns the deferred messages. */
    List<Publication> close() {
        isClosed = true;
        List<Publication> deferred =
                waiting.stream().filter(entry -> entry.isDeferred).toList();
        waiting.forEach(entry -> entry.refuse(Reason.CLOSED));
        waiting.clear();
        return deferred;
    }

    long nextDeadline() {
        long nextDeadline = earliestConfirmDeadline;
        for (Publication entry : waiting) {
            nextDeadline = entry.isDeferred ? nextDeadline : Math.min(nextDeadline, entry.deadline);
        }
        return nextDeadline;
    }

    private Reason refusalReason() {
        return broadcast.isReadyToPublish() ? Reason.NO_ROOM : Reason.NOT_JOINED;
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

        boolean isAwaited() {
            return !options.confirmWithin().isZero();
        }

        boolean isPerishable() {
            return isAwaited() && !Envelope.isInOutbox(payload);
        }

        private Headers headers() {
            return Headers.of(options.headers());
        }

        private int bytes() {
            return payload.length() + headers().bytes();
        }

        /** Call only after the message has been published. */
        MessageId id() {
            return Objects.requireNonNull(id);
        }

        private void markPublished(MessageId messageId) {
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

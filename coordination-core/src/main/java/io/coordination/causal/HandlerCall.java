package io.coordination.causal;

import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.internal.HandlerInvocation;
import io.coordination.causal.internal.PayloadReader;
import io.coordination.channel.Body;
import io.coordination.runtime.Observers;
import io.coordination.runtime.RunningListener;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.WorkContext;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Invokes the handler for one message on the calling thread. Exceptions from the handler are reported to the observers.
 *
 * @param keptDeadLetters also retains dead letters for redelivery; null if they are not redelivered
 */
record HandlerCall(
        PayloadSerializer payloads,
        DeadLetters deadLetters,
        @Nullable KeptDeadLetters keptDeadLetters,
        Observers<MessageObserver> observers,
        TimeSource time) {

    /** Set while the current thread is running a handler. */
    private static final ThreadLocal<Boolean> HANDLING = new ThreadLocal<>();

    /** Returns whether the calling thread is running a handler of any synchronizer. */
    static boolean isHandling() {
        return Boolean.TRUE.equals(HANDLING.get());
    }

    PayloadReader createReader(Subscriber<?> subscriber, List<Type> topicTypes) {
        return new PayloadReader(subscriber, topicTypes, payloads.codec(), payloads.messaging());
    }

    /**
     * Invokes the subscriber's handler. Returns true if the message was handled or became a dead letter, and so must
     * not be retried.
     */
    <T> boolean call(
            Subscriber<T> subscriber,
            PayloadReader reader,
            UnhandledMessage unhandled,
            int attempt,
            @Nullable ClockOrder orderToPrevious,
            Stopwatch stopwatch) {
        Published message = unhandled.published;
        MessageId id = message.id();
        Envelope envelope = new Envelope(id, message.payload(), null);
        boolean isForwarded = subscriber.type() == Envelope.class;
        T payload;
        try {
            envelope = Envelope.unwrap(message, subscriber.type());
            if (isForAnotherSubscriber(subscriber, envelope.request())) {
                return true;
            }
            @SuppressWarnings("unchecked") // The codec returns the type that the subscriber has declared
            T decoded = (T)
                    (isForwarded
                            ? envelope
                            : reader.read(envelope.payload(), message.headers(), unregistered(message.id())));
            if (decoded == null) {
                return true;
            }
            payload = decoded;
        } catch (Throwable unreadable) {
            handleAsDeadLetter(subscriber, message, envelope, 0, unreadable, stopwatch);
            return true;
        }
        Headers headers = isForwarded ? message.headers() : message.headers().withoutOwn();
        ReceivedMessage<T> received =
                new ReceivedMessage<>(message.topic(), payload, id, unhandled.clock, attempt, orderToPrevious, headers);

        Throwable failure = handle(subscriber, received, envelope.id());
        Duration elapsed = stopwatch.lap();
        if (failure == null) {
            if (!isForwarded) {
                observers.tell(observer -> observer.handled(subscriber.name(), id, elapsed));
            }
            return true;
        }
        observers.tell(observer -> observer.failed(subscriber.name(), id, attempt, elapsed, failure));
        if (attempt < subscriber.options().attempts()) {
            return false;
        }
        handleAsDeadLetter(subscriber, message, envelope, attempt, failure, stopwatch);
        return true;
    }

    /** A dead letter is redelivered only in the process that requested it, and only to the subscriber that failed. */
    private boolean isForAnotherSubscriber(Subscriber<?> subscriber, @Nullable String request) {
        return request != null
                && (keptDeadLetters == null || !keptDeadLetters.hasRequested(request, subscriber.name()));
    }

    /**
     * Calls the handler, and returns its failure or null.
     *
     * @param stableId the id that the message keeps when another process sends it
     */
    private <T> @Nullable Throwable handle(Subscriber<T> subscriber, ReceivedMessage<T> message, MessageId stableId) {
        boolean isInternal = subscriber.type() == Body.class || subscriber.type() == Envelope.class;
        WorkContext context =
                isInternal ? WorkContext.NONE : payloads.messaging().context();
        HANDLING.set(true);
        new RunningListener(subscriber.name(), stableId).enter();

        try {
            if (!context.handle(
                    new WorkContext.Attempt(subscriber.name(), stableId, message.attempt()),
                    message.topic(),
                    Headers.of(message.headers()),
                    () -> handleUnlessDuplicate(subscriber, message, stableId))) {
                observers.tell(observer -> observer.dropped(DropReason.DUPLICATE));
            }
            return null;
        } catch (Throwable failure) {
            return failure;
        } finally {
            RunningListener.leave();
            HANDLING.set(false);
        }
    }

    private static <T> boolean handleUnlessDuplicate(
            Subscriber<T> subscriber, ReceivedMessage<T> message, MessageId stableId) throws Exception {
        MessageHandler<T> handler = subscriber.handler();
        Inbox inbox = subscriber.options().inbox();
        if (inbox == null) {
            handler.handle(message);
            return true;
        }
        HandlerInvocation invocation = new HandlerInvocation(handler, () -> handler.handle(message));
        return inbox.handleOnce(subscriber.name(), stableId, invocation);
    }

    private void handleAsDeadLetter(
            Subscriber<?> subscriber,
            Published message,
            Envelope envelope,
            int attempts,
            Throwable cause,
            Stopwatch stopwatch) {
        // Copy the payload, because dead letters are retained for a long time
        Body payload = Body.of(envelope.payload().bytes());
        DeadLetter letter = new DeadLetter(
                subscriber.name(), message.topic(), message.id(), payload, attempts, cause, message.headers());
        observers.tell(observer -> observer.deadLetter(letter));
        try {
            if (keptDeadLetters != null) {
                keptDeadLetters.retain(letter);
            }
            deadLetters.take(letter);
        } catch (Throwable failure) {
            observers.tell(observer -> observer.deadLetterNotTaken(letter, failure));
        }
        stopwatch.lap();
    }

    /** Times consecutive calls, reading the clock only once per call. */
    static final class Stopwatch {
        private final TimeSource time;
        private final long start;
        private long last;

        Stopwatch(TimeSource time) {
            this.time = time;
            this.start = time.nanos();
            this.last = start;
        }

        Duration lap() {
            long previous = last;
            last = time.nanos();
            return Duration.ofNanos(last - previous);
        }

        /** Returns the time from the start to the end of the last lap. */
        long nanos() {
            return last - start;
        }
    }

    /** The broadcast knows no registered types. Only a message from the outbox can stem from an earlier release. */
    private PayloadReader.Registered unregistered(MessageId id) {
        return new PayloadReader.Registered(
                Set.of(),
                Set.of(),
                Envelope.isDurable(id) && !payloads.messaging().hadStrictTypes());
    }
}

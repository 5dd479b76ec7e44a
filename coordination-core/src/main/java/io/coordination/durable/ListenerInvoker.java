package io.coordination.durable;

import io.coordination.causal.ClockOrder;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Body;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.RunningListener;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.time.Scheduler.Scheduled;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Delivers messages from the log to one subscriber, and reports the outcomes. Thread-safe. */
final class ListenerInvoker<T> {

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");
    private static final int MAX_ERROR_LENGTH = 2_000;

    final Subscriber<T> subscriber;
    final ListenerName name;
    final DurableContext context;

    private final Predicate<Body> foreignPayloadFilter;
    private final BiConsumer<String, Throwable> causeRecorder;
    private final Set<RunningBody> runningHandlers = ConcurrentHashMap.newKeySet();

    /**
     * @param topicTypes the payload types of all subscribers of the topic
     * @param causeRecorder receives the id and the exception of each new dead letter
     */
    ListenerInvoker(
            Subscriber<T> subscriber,
            List<Type> topicTypes,
            DurableContext context,
            BiConsumer<String, Throwable> causeRecorder) {
        this.subscriber = subscriber;
        this.name = new ListenerName(subscriber.topic(), subscriber.name());
        this.context = context;
        this.causeRecorder = causeRecorder;
        this.foreignPayloadFilter = context.codec().otherTypesFilter(subscriber.type(), topicTypes);
    }

    /**
     * Returns whether the entry is meant for this listener. It is not if it redelivers another listener's dead letter,
     * or if its payload type belongs to another listener.
     */
    boolean accepts(LogEntry entry) {
        if (entry.redelivery() != null) {
            return entry.redelivery().listener().equals(name.name());
        }
        try {
            return !foreignPayloadFilter.test(entry.payload());
        } catch (RuntimeException failure) {
            // Deserialization will fail too, and turn the message into a dead letter
            return true;
        }
    }

    @SuppressWarnings("unchecked") // The codec returns the type that the subscriber declared
    ReceivedMessage<T> read(LogEntry entry, VectorClock clock, int attempt, @Nullable ClockOrder orderToPrevious)
            throws Exception {
        Body body = entry.payload();
        Object payload = subscriber.type() == Body.class
                ? body
                : context.codec().read(body.array(), body.offset(), body.length(), subscriber.type());
        return new ReceivedMessage<>(name.topic(), (T) payload, entry.id(), clock, attempt, orderToPrevious);
    }

    /** Calls the handler, and interrupts it if it times out. */
    void call(ReceivedMessage<T> message) throws Exception {
        RunningBody body = new RunningBody();
        runningHandlers.add(body);
        Scheduled timeout = context.scheduler()
                .at(context.time().nanos() + subscriber.options().timeout().toNanos(), body::interrupt);
        if (!(subscriber.handler() instanceof OncePerApplication)) {
            new RunningListener(subscriber.name(), message.id()).enter();
        }
        try {
            subscriber.handler().handle(message);
        } finally {
            RunningListener.leave();
            timeout.cancel();
            body.leave();
            runningHandlers.remove(body);
        }
    }

    void interruptAll() {
        runningHandlers.forEach(RunningBody::interrupt);
    }

    boolean isRunning() {
        return !runningHandlers.isEmpty();
    }

    /** Returns whether a handler has called {@link System#exit}, in which case it never returns. */
    boolean isExiting() {
        return runningHandlers.stream().anyMatch(RunningBody::isExiting);
    }

    void reportHandled(LogEntry entry, long startNanos) {
        Duration duration = elapsedSince(startNanos);
        log.debug("{} handled {} in {}", name.name(), entry.id(), duration);
        context.observers().tell(observer -> observer.handled(name.name(), entry.id(), duration));
    }

    /** Reports a failed attempt, and returns whether any attempts remain. */
    boolean reportFailure(LogEntry entry, int attempt, long startNanos, Throwable cause) {
        Duration duration = elapsedSince(startNanos);
        log.warn("{} failed to handle {} (attempt {}, after {})", name.name(), entry.id(), attempt, duration, cause);
        context.observers().tell(observer -> observer.failed(name.name(), entry.id(), attempt, duration, cause));
        return attempt < subscriber.options().attempts();
    }

    private Duration elapsedSince(long startNanos) {
        return Duration.ofNanos(context.time().nanos() - startNanos);
    }

    /**
     * Turns a message into a dead letter.
     *
     * @param store stores the dead letter and returns whether it did so
     * @return the result of {@code store}
     */
    boolean moveToDeadLetters(LogEntry entry, int attempts, Throwable cause, Predicate<StoredDeadLetter> store) {
        String nodeId = context.self().nodeId();
        // The id is the same for every attempt by this instance, so that a repeated write stores only one dead letter
        String identity = String.join(
                "\n", name.topic(), name.name(), nodeId, entry.id().toString(), String.valueOf(entry.position()));
        String id = UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8))
                .toString();
        String error = cause.toString();
        StoredDeadLetter stored = new StoredDeadLetter(
                id,
                name.topic(),
                name.name(),
                nodeId,
                entry.id(),
                entry.payload(),
                attempts,
                error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)),
                Instant.EPOCH.plus(context.time().micros(), ChronoUnit.MICROS));
        causeRecorder.accept(id, cause);
        if (!store.test(stored)) {
            return false;
        }
        log.error(
                "{} has given up on {} of topic {}: {}. It is stored as a dead letter, and later"
                        + " messages are still handled. Fix the cause, then redeliver or discard it.",
                name.name(),
                entry.id(),
                name.topic(),
                attempts == 0 ? "its payload or its key cannot be read" : "its handler failed " + attempts + " times",
                cause);
        DeadLetter letter = new DeadLetter(name.name(), name.topic(), entry.id(), entry.payload(), attempts, cause);
        context.observers().tell(observer -> observer.deadLetter(letter));
        try {
            context.deadLetters().take(letter);
        } catch (Throwable failure) {
            log.error(
                    "The application's DeadLetters failed to accept {}. It stays in the database.",
                    entry.id(),
                    failure);
            context.observers().tell(observer -> observer.deadLetterNotTaken(letter, failure));
        }
        return true;
    }

    /** If the finished message was a redelivery, deletes its dead letter. */
    void deleteRedeliveredDeadLetter(LogEntry entry) {
        if (entry.redelivery() != null) {
            boolean unused =
                    context.store().deadLetters().delete(entry.redelivery().deadLetter());
        }
    }
}

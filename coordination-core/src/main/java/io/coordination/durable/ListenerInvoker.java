package io.coordination.durable;

import io.coordination.causal.ClockOrder;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.Inbox;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.VectorClock;
import io.coordination.causal.internal.HandlerInvocation;
import io.coordination.causal.internal.PayloadReader;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.RunningListener;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.FailureLog;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.time.Scheduler.Scheduled;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.IncompatibleValueException;
import io.coordination.work.internal.WorkContext;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** Delivers messages from the log to one subscriber, and reports the outcomes. Thread-safe. */
final class ListenerInvoker<T> {

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");
    private static final Pattern TRACE_HEADER = Pattern.compile("(?i)traceparent|tracestate|b3|x-b3-.*");
    private static final int MAX_ERROR_LENGTH = 2_000;
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(30);

    final Subscriber<T> subscriber;
    final ListenerName name;
    final DurableContext context;

    final UnreadableMessages unreadable;
    final RecentProgress progress;
    final ListenerWarnings warnings;

    /** Held by the one listener of this instance that is running a message {@linkplain CrashLimit alone}. */
    final Semaphore isolation;

    private final PayloadReader reader;
    private final RegisteredTypes registeredTypes;
    private final BiConsumer<String, Throwable> causeRecorder;
    private final Set<RunningBody> runningHandlers = ConcurrentHashMap.newKeySet();
    private final WarningLimit warning = new WarningLimit();
    private final FailureLog failures = new FailureLog(log);
    private volatile boolean hasWanted;
    private volatile boolean hasSkipped;

    /**
     * @param topicTypes the payload types of all subscribers of the topic
     * @param causeRecorder receives the id and the exception of each new dead letter
     */
    ListenerInvoker(
            Subscriber<T> subscriber,
            List<Type> topicTypes,
            RegisteredTypes registeredTypes,
            RecentProgress progress,
            Semaphore isolation,
            DurableContext context,
            BiConsumer<String, Throwable> causeRecorder) {
        this.subscriber = subscriber;
        this.name = new ListenerName(subscriber.topic(), subscriber.name());
        this.context = context;
        this.causeRecorder = causeRecorder;
        this.reader = new PayloadReader(subscriber, topicTypes, context.codec(), context.messaging());
        this.registeredTypes = registeredTypes;
        this.progress = progress;
        this.isolation = isolation;
        this.warnings = new ListenerWarnings(name, context.self().nodeId());
        this.unreadable = new UnreadableMessages(context.unreadableTimeout());
    }

    /** Whether the entry redelivers the dead letter of another listener. */
    boolean isForAnotherListener(LogEntry entry) {
        return entry.redelivery() != null && !entry.redelivery().listener().equals(name.name());
    }

    /** Whether {@link #refreshTypesFor} must be called before the entry is read. */
    boolean needsTypesFor(LogEntry entry) {
        return reader.hasOtherType(entry.headers()) && !registeredTypes.isCurrentFor(entry);
    }

    /** Reads the types that the listeners have registered, if the entry needs them. Blocks. */
    void refreshTypesFor(LogEntry entry) {
        if (needsTypesFor(entry)) {
            registeredTypes.refreshFor(entry);
        }
    }

    /** Whether an entry may be meant for this listener. Blocks. */
    boolean wants(LogEntry entry) {
        if (entry.redelivery() != null || !reader.hasOtherType(entry.headers())) {
            return !isForAnotherListener(entry);
        }
        refreshTypesFor(entry);
        try {
            return read(entry, VectorClock.empty(), 1, null) != null;
        } catch (Throwable unreadable) {
            return true;
        }
    }

    /** Whether this listener has had messages, and all were meant for it. Then it need not wait for the scanner. */
    boolean hasWantedAll() {
        return hasWanted && !hasSkipped;
    }

    /** Returns the message, or null if its type belongs to another listener. */
    @Nullable
    ReceivedMessage<T> read(LogEntry entry, VectorClock clock, int attempt, @Nullable ClockOrder orderToPrevious)
            throws Exception {
        Object payload = reader.read(entry.payload(), entry.headers(), registeredTypes.of(name.name()));
        if (payload == null) {
            hasSkipped = true;
            return null;
        }
        hasWanted = true;
        return toMessage(entry, payload, clock, attempt, orderToPrevious);
    }

    /** Returns the message with null or zero in place of the parts of its payload that cannot be read. */
    ReceivedMessage<T> readPartially(LogEntry entry, VectorClock clock) throws Exception {
        return toMessage(entry, reader.readPartially(entry.payload()), clock, 1, null);
    }

    @SuppressWarnings("unchecked") // The codec returns the type that the subscriber declared
    private ReceivedMessage<T> toMessage(
            LogEntry entry, Object payload, VectorClock clock, int attempt, @Nullable ClockOrder orderToPrevious) {
        Headers headers = entry.headers().withoutOwn();
        return new ReceivedMessage<>(name.topic(), (T) payload, entry.id(), clock, attempt, orderToPrevious, headers);
    }

    /**
     * Reports that a message could not be read. Returns the time for which this instance leaves it to others, or null
     * if it must become a dead letter.
     */
    @Nullable
    Duration pauseAfterUnreadable(LogEntry entry, Throwable cause) {
        long now = context.time().nanos();
        UnreadableMessages.Wait wait =
                cause instanceof IncompatibleValueException ? unreadable.onFailure(entry.position(), now) : null;
        if (wait == null) {
            return null;
        }
        if (warning.every(WARNING_INTERVAL, now)) {
            log.warn(
                    "{} is stuck at {} of topic {}, which this version cannot read. {} The message waits for an"
                            + " instance that can read it, and becomes a dead letter after {}.",
                    name.name(),
                    entry.id(),
                    name.topic(),
                    cause.getMessage(),
                    context.unreadableTimeout());
        }
        if (wait.isNew()) {
            context.observers().tell(observer -> observer.failed(name.name(), entry.id(), 1, Duration.ZERO, cause));
        }
        return wait.pause();
    }

    /** Makes an attempt, including its transaction, in the context of the message. */
    boolean callInContext(ReceivedMessage<T> message, Callable<Boolean> call) throws Exception {
        WorkContext.Attempt attempt = new WorkContext.Attempt(name.name(), message.id(), message.attempt());
        return context.messaging().context().handle(attempt, name.topic(), Headers.of(message.headers()), call);
    }

    /** Returns a call for a store to run in its transaction. The listener may be paused while the store begins that. */
    HandlerInvocation toInvocation(LogEntry entry, Inbox.Handling call) {
        return new HandlerInvocation(
                subscriber.handler(), () -> progress.requireStillNotPaused(name.name()), () -> tenantOf(entry), call);
    }

    /** Any header may select the tenant, except for the ids of the trace. */
    private static Object tenantOf(LogEntry entry) {
        Map<String, String> headers = new HashMap<>(entry.headers().withoutOwn());
        headers.keySet().removeIf(header -> TRACE_HEADER.matcher(header).matches());
        return headers;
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
        warnings.hasFailed = true;
        failures.at(Level.WARN, "Failures of the listener " + name.name(), cause).log(
                "{} failed to handle {} (attempt {}, after {}): {}",
                name.name(),
                entry.id(),
                attempt,
                duration,
                cause.toString());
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
                Instant.EPOCH.plus(context.time().micros(), ChronoUnit.MICROS),
                entry.headers());
        causeRecorder.accept(id, cause);
        if (!store.test(stored)) {
            return false;
        }
        failures.at(Level.ERROR, "Dead letters of the listener " + name.name(), cause)
                .setCause(attempts == 0 ? cause : null)
                .log(
                        "{} has given up on {} of topic {}: {}. It is stored as a dead letter, and later"
                                + " messages are still handled. Fix the cause, then redeliver or discard it.",
                        name.name(),
                        entry.id(),
                        name.topic(),
                        attempts == 0
                                ? "its payload or its key cannot be read"
                                : "its handler failed " + attempts + " times, last with " + cause);
        DeadLetter letter = new DeadLetter(
                name.name(), name.topic(), entry.id(), entry.payload(), attempts, cause, entry.headers());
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
            context.store().deadLetters().delete(entry.redelivery().deadLetter());
        }
    }
}

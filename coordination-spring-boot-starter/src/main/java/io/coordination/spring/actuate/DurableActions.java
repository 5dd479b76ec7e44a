package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.Internal;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.actuate.DurableReport.StoredDeadLetterRow;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.DatabaseCalls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Runs operator actions on durable listeners. A caller waits for at most 8 s, after which the action continues in the
 * background. Each change is logged and audited when it completes. A database failure is reported as the outcome.
 * Thread-safe.
 *
 * @hidden
 */
@Internal
public final class DurableActions {

    static final String REDELIVER_AUDIT_TYPE = "DEAD_LETTERS_GIVEN_AGAIN";

    private static final int MAX_DEAD_LETTERS = 1_000;
    private static final String DISCARD_AUDIT_TYPE = "DEAD_LETTERS_DISCARDED";
    private static final String RETIRE_AUDIT_TYPE = "LISTENER_RETIRED";

    private static final Logger log = SanitizingLogger.named("io.coordination.durable");

    private final DurableListeners listeners;
    private final ApplicationEventPublisher events;
    private final DataFilter filter;
    private final DatabaseCalls calls;

    /** @param hideData whether to omit payloads and exception messages */
    public DurableActions(DurableListeners listeners, ApplicationEventPublisher events, boolean hideData) {
        this.listeners = listeners;
        this.events = events;
        this.filter = DataFilter.of(hideData);
        this.calls = new DatabaseCalls(filter, log);
    }

    /**
     * The result of an action.
     *
     * @param count the number of dead letters or listeners that the action has changed so far
     * @hidden
     */
    public record Result(int count, String outcome) {}

    /**
     * The stored dead letters, or the reason why they cannot be listed.
     *
     * @param deadLetters the dead letters, oldest first; absent if there is a problem
     * @hidden
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StoredDeadLetters(
            @Nullable List<StoredDeadLetterRow> deadLetters,
            @Nullable String problem) {}

    /** @param listener the name of a listener; null for all listeners */
    StoredDeadLetters list(@Nullable String listener, int maxRows) {
        return calls.read(
                () -> new StoredDeadLetters(
                        listeners.deadLetters(listener, maxRows).stream()
                                .map(letter -> filter.apply(StoredDeadLetterRow.of(letter)))
                                .toList(),
                        null),
                problem -> new StoredDeadLetters(null, problem));
    }

    /** @param id the id of a dead letter or of its message; null for all dead letters of the listener */
    public Result redeliver(String listener, @Nullable String id, Operator operator) {
        return new DeadLetterAction(listener, id, listeners::redeliver, "redelivered")
                .run(operator, REDELIVER_AUDIT_TYPE, "given");
    }

    /** @param id the id of a dead letter or of its message; null for all dead letters of the listener */
    public Result discard(String listener, @Nullable String id, Operator operator) {
        return new DeadLetterAction(listener, id, listeners::discard, "discarded")
                .run(operator, DISCARD_AUDIT_TYPE, "discarded");
    }

    /** Retires a listener. The request is refused while a running instance has the listener. */
    public Result retire(String topic, String listener, Operator operator) {
        return calls.change(() -> retireNow(topic, listener, operator), problem -> new Result(0, problem));
    }

    private Result retireNow(String topic, String listener, Operator operator) {
        try {
            if (!listeners.retire(topic, listener)) {
                return new Result(0, "The topic \"" + topic + "\" has no listener \"" + listener + "\".");
            }
        } catch (IllegalStateException listenerInUse) {
            return new Result(0, "Refused: " + listenerInUse.getMessage());
        }
        log.warn("The listener {} of the topic {} was retired at the request of {}.", listener, topic, operator.name());
        operator.audit(events, RETIRE_AUDIT_TYPE, Map.of("topic", topic, "listener", listener));
        return new Result(1, "The listener is retired, and its backlog is deleted. Its dead letters are kept.");
    }

    /** Redelivers or discards the stored dead letters of one listener. */
    private final class DeadLetterAction {

        private final String listener;
        private final @Nullable String id;
        private final Predicate<String> change;
        private final String verb;
        private final AtomicInteger count = new AtomicInteger();
        private @Nullable String problem;

        /** @param change receives the id of a dead letter, and returns false if that dead letter no longer exists */
        DeadLetterAction(String listener, @Nullable String id, Predicate<String> change, String verb) {
            this.listener = listener;
            this.id = id;
            this.change = change;
            this.verb = verb;
        }

        Result run(Operator operator, String auditType, String countName) {
            String outcome = calls.change(() -> runNow(operator, auditType, countName), Function.identity());
            return new Result(count.get(), outcome);
        }

        private String runNow(Operator operator, String auditType, String countName) {
            try {
                if (id == null) {
                    changeAll();
                } else {
                    listeners.deadLetters(listener, MAX_DEAD_LETTERS).stream()
                            .filter(letter -> letter.id().equals(id)
                                    || letter.message().toString().equals(id))
                            .forEach(this::change);
                }
            } catch (RuntimeException failure) {
                problem = calls.reportFailure(failure);
            }
            int changed = count.get();
            if (changed == 0 && problem == null) {
                return "This instance has no such dead letter, and none is among the oldest 1,000 that are stored for the listener.";
            }
            String outcome = changed + (changed == 1 ? " dead letter was " : " dead letters were ") + verb + "."
                    + (problem == null ? "" : " The others are kept. " + problem);
            log.warn("{} Requested by {} for the listener {}.", outcome, operator.name(), listener);
            String selected = Objects.requireNonNullElse(id, "all");
            operator.audit(
                    events,
                    auditType,
                    Map.of("subscriber", listener, "id", selected, countName, changed, "outcome", outcome));
            return outcome;
        }

        /**
         * Processes only as many dead letters as are currently stored, because a redelivered message may immediately
         * become a dead letter again.
         */
        private void changeAll() {
            Map<String, Long> remainingByTopic = new HashMap<>();
            for (ListenerBacklog backlog : listeners.backlogs()) {
                if (backlog.listener().equals(listener)) {
                    remainingByTopic.put(backlog.topic(), backlog.deadLetters());
                }
            }
            List<StoredDeadLetter> batch;
            int countBefore;
            do {
                countBefore = count.get();
                batch = listeners.deadLetters(listener, MAX_DEAD_LETTERS);
                for (StoredDeadLetter letter : batch) {
                    // A retired listener has no count, but it cannot receive new dead letters either
                    Long remaining = remainingByTopic.computeIfPresent(
                            letter.topic(), (topic, remainingCount) -> remainingCount - 1);
                    if (remaining == null || remaining >= 0) {
                        change(letter);
                    }
                }
            } while (batch.size() == MAX_DEAD_LETTERS && count.get() > countBefore);
        }

        private void change(StoredDeadLetter letter) {
            try {
                if (change.test(letter.id())) {
                    count.incrementAndGet();
                }
            } catch (IllegalStateException listenerRetired) {
                problem = listenerRetired.getMessage();
            }
        }
    }
}

package io.coordination.spring.internal.monitoring;

import io.coordination.durable.DurableListeners;
import io.coordination.job.ScheduledJobs;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.actuate.Operator;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Pauses and resumes jobs or listeners for an operator. Each change is logged and audited. A caller waits for at most 8
 * s, after which the action continues in the background. Thread-safe.
 */
public final class PauseActions {

    private final String kind;
    private final BiConsumer<String, String> pause;
    private final Consumer<String> resume;
    private final ApplicationEventPublisher events;
    private final Logger log;
    private final DatabaseCalls calls;

    private PauseActions(
            String kind,
            BiConsumer<String, String> pause,
            Consumer<String> resume,
            ApplicationEventPublisher events,
            Logger log,
            boolean hideData) {
        this.kind = kind;
        this.pause = pause;
        this.resume = resume;
        this.events = events;
        this.log = log;
        this.calls = new DatabaseCalls(DataFilter.of(hideData), log);
    }

    public static PauseActions of(ScheduledJobs jobs, ApplicationEventPublisher events, boolean hideData) {
        return new PauseActions(
                "job", jobs::pause, jobs::resume, events, SanitizingLogger.named("io.coordination.job"), hideData);
    }

    public static PauseActions of(DurableListeners listeners, ApplicationEventPublisher events, boolean hideData) {
        return new PauseActions(
                "listener",
                listeners::pause,
                listeners::resume,
                events,
                SanitizingLogger.named("io.coordination.durable"),
                hideData);
    }

    /**
     * The result of an action.
     *
     * @param done whether the action succeeded; false while it is still running
     */
    public record Result(boolean done, String outcome) {}

    public Result pause(String name, Operator operator) {
        return change(name, "paused", operator, () -> pause.accept(name, operator.name()));
    }

    public Result resume(String name, Operator operator) {
        return change(name, "resumed", operator, () -> resume.accept(name));
    }

    private Result change(String name, String verb, Operator operator, Runnable action) {
        return calls.change(
                () -> {
                    try {
                        action.run();
                    } catch (IllegalArgumentException | IllegalStateException refusal) {
                        return new Result(false, "Refused: " + refusal.getMessage());
                    }
                    log.warn("The {} {} was {} at the request of {}.", kind, name, verb, operator.name());
                    operator.audit(events, (kind + "_" + verb).toUpperCase(Locale.ROOT), Map.of("name", name));
                    return new Result(true, "The " + kind + " is " + verb + " on all instances.");
                },
                problem -> new Result(false, problem));
    }
}

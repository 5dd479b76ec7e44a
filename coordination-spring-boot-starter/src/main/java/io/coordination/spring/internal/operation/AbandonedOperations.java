package io.coordination.spring.internal.operation;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reports the open operations in the journal, if this application has no durable operation and so does not recover
 * any. That happens after a return to an earlier version. The checks become rarer, until they are 15 minutes apart. A journal that no process uses is checked once an hour.
 */
public final class AbandonedOperations {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    private static final Duration FIRST_DELAY = Duration.ofSeconds(2);
    private static final Duration UNUSED_JOURNAL_DELAY = Duration.ofHours(1);
    private static final Duration MAX_DELAY = Duration.ofMinutes(15);

    /** An instance that has the operations takes them over within this time. */
    private static final Duration CONFIRMATION_DELAY = Duration.ofSeconds(2);

    private final Supplier<@Nullable Map<String, Long>> query;
    private final BooleanSupplier hasDurableOperations;
    final SerialTask task;

    // Accessed only by the task
    private Duration delay = FIRST_DELAY;
    private Set<String> unconfirmedNames = Set.of();

    /** @param query counts the open operations without a live owner, by name, or returns null if no process uses the journal; may block and throw */
    public AbandonedOperations(
            Supplier<@Nullable Map<String, Long>> query,
            BooleanSupplier hasDurableOperations,
            TimeSource time,
            Scheduler scheduler) {
        this.query = query;
        this.hasDurableOperations = hasDurableOperations;
        this.task = new SerialTask(
                "The check for open durable operations",
                this::check,
                Workers.onDemand("coordination-journal"),
                time,
                scheduler);
    }

    void start() {
        task.resume();
        if (!hasDurableOperations.getAsBoolean()) {
            task.requestAfter(FIRST_DELAY);
        }
    }

    private void check() {
        if (hasDurableOperations.getAsBoolean()) {
            return;
        }
        Map<String, Long> found = read();
        if (found == null) {
            task.requestAfter(UNUSED_JOURNAL_DELAY);
            return;
        }
        Map<String, Long> counts = new TreeMap<>(found);
        if (unconfirmedNames.isEmpty() && !counts.isEmpty()) {
            unconfirmedNames = counts.keySet();
            task.requestAfter(CONFIRMATION_DELAY);
            return;
        }
        counts.keySet().retainAll(unconfirmedNames);
        unconfirmedNames = Set.of();
        if (!counts.isEmpty()) {
            log.warn(
                    "Instances that have ended have left durable operations open, and this version of the application"
                            + " has no rollback for them. They stay in the journal until a version that has these"
                            + " operations starts. Their names and numbers are {}.",
                    counts);
        }
        task.requestAfter(counts.isEmpty() ? delay : MAX_DELAY);
        delay = Collections.min(List.of(delay.multipliedBy(3).dividedBy(2), MAX_DELAY));
    }

    private @Nullable Map<String, Long> read() {
        try {
            return query.get();
        } catch (RuntimeException failure) {
            log.debug("Could not look for open durable operations", failure);
            return Map.of();
        }
    }
}

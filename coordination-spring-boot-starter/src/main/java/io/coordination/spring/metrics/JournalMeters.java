package io.coordination.spring.metrics;

import io.coordination.journal.DurableOperations;
import io.coordination.journal.JournalStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The meters for durable operations. Recovery already polls the database, so a scrape reads only from memory. */
final class JournalMeters {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private JournalMeters() {}

    /** Registers the meters when the first operation is registered, which may be after this call. */
    static void bind(DurableOperations operations, MeterRegistry registry) {
        Meters meters = new Meters(registry, "coordination.operation.durable.");
        Object unused = operations
                .whenInUse()
                .thenRun(() -> register(operations, meters))
                .exceptionally(failure -> {
                    log.warn("The meters of durable operations could not be registered.", failure);
                    return null;
                });
    }

    private static void register(DurableOperations operations, Meters meters) {
        var status = new StatusMeters<>(meters, operations, DurableOperations::status);
        status.gauge(
                "open", "Durable operations that are running or waiting for rollback", ifCurrent(JournalStatus::open));
        status.gauge("stuck", "Durable operations that could not be rolled back yet", ifCurrent(JournalStatus::stuck));
        status.gauge("unknown", "Stuck operations that an instance could not read", ifCurrent(JournalStatus::unknown));
        status.counter(
                "recovered",
                "Operations that this instance has rolled back from the journal",
                JournalStatus::recovered);
        status.counter(
                "stored.results",
                "Calls that returned the stored result of an earlier call",
                JournalStatus::storedResults);
        status.counter("refused", "Calls and lock acquisitions that the journal has refused", JournalStatus::refused);
    }

    /**
     * Reports NaN for an outdated status, so that an instance that cannot reach the database does not contradict the
     * other instances for long.
     */
    private static ToDoubleFunction<JournalStatus> ifCurrent(ToDoubleFunction<JournalStatus> value) {
        return status -> status.isCurrent() ? value.applyAsDouble(status) : Double.NaN;
    }
}

package io.coordination.spring.internal.operation;

import io.coordination.journal.DurableOperations;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import java.time.Duration;
import java.util.function.Supplier;

/** Recovers durable operations once the application uses them, and flushes the journal when it closes. */
public record RecoveryRuntime(Supplier<DurableOperations> operations, UsedBeans used) implements FeatureRuntime {

    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

    @Override
    public void register(Lifecycles lifecycles) {
        StartGate firstUse = used.gateFor(DurableOperations.class);
        lifecycles
                .add("Recovery", Phases.RECOVERY)
                .behind(firstUse)
                .onEveryStart(() -> operations.get().startRecovery())
                .onStop(Lifecycles.immediately(() -> operations.get().stopRecovery()));
        lifecycles
                .add("Journal", Phases.JOURNAL)
                .behind(firstUse)
                .onClose(() -> Lifecycles.atMost(FLUSH_TIMEOUT, operations.get().flush()));
    }
}

package io.coordination.state;

import io.coordination.ContextPropagator;
import io.coordination.Transactions;
import io.coordination.runtime.Observers;
import io.coordination.state.internal.SharedEntity;
import io.coordination.state.internal.Turn;
import io.coordination.state.internal.TurnQueue;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.CallerContext;
import io.coordination.work.internal.WorkContext;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The clocks, executors, limits and observers shared by the state machines of one {@link StateManagers}. */
record MachineSettings(
        TimeSource time,
        Scheduler scheduler,
        Executor workers,
        WorkContext workContext,
        Observers<StateObserver> observers,
        int maximumWaiting,
        Duration waitAtMost,
        int history,
        Transactions transactions,
        AtomicBoolean closed) {

    interface Task {
        void run() throws InterruptedException;
    }

    @Nullable
    Turn takeTurn(TurnQueue queue) throws InterruptedException {
        return queue.take(maximumWaiting, waitAtMost, transactions);
    }

    SharedEntity.Id entityId(StateDefinition<?, ?> definition, String key) {
        try {
            return new SharedEntity.Id(
                    definition.name(), key, workContext.saveCaller().tenant());
        } catch (RuntimeException hasNoContext) {
            return new SharedEntity.Id(definition.name(), key, null);
        }
    }

    /** Runs the work on another thread, in the context of the calling one. */
    @SuppressWarnings("try") // the scope exists only to be closed
    void runOnWorker(Task work, Consumer<Throwable> onFailure) {
        CallerContext caller;
        try {
            caller = workContext.saveCaller();
        } catch (RuntimeException failure) {
            onFailure.accept(failure);
            return;
        }
        workers.execute(() -> {
            try (ContextPropagator.Scope scope = caller.enter()) {
                work.run();
            } catch (InterruptedException | RuntimeException | Error failure) {
                onFailure.accept(failure);
            }
        });
    }
}

package io.coordination.state;

import io.coordination.Internal;
import io.coordination.Transactions;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.Bounds;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.WorkContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Creates {@link AtomicStateManager}s and holds their shared clocks, executors, limits and observers. Thread-safe. */
public final class StateManagers implements AutoCloseable {

    final MachineSettings settings;
    private final @Nullable Scheduler ownedScheduler;

    private StateManagers(Builder builder) {
        Scheduler scheduler = builder.scheduler != null ? builder.scheduler : new SystemScheduler(builder.time);
        ownedScheduler = builder.scheduler != null ? null : scheduler;
        settings = new MachineSettings(
                builder.time,
                scheduler,
                builder.workers,
                builder.workContext,
                new Observers<>(builder.observers),
                builder.maximumWaiting,
                builder.waitAtMost,
                builder.history,
                builder.transactions,
                new AtomicBoolean());
    }

    public static StateManagers create() {
        return new Builder().build();
    }

    public static Builder builder() {
        return new Builder();
    }

    public <S, E> AtomicStateManager<S, E> start(StateDefinition<S, E> definition) {
        return start(definition, definition.name());
    }

    /** Returns a manager for an entity in its initial state. The name is for display, such as {@code order 17}. */
    public <S, E> AtomicStateManager<S, E> start(StateDefinition<S, E> definition, String name) {
        return resume(definition, name, definition.initial(), 0);
    }

    /**
     * Returns a manager for an entity in a stored state that has changed {@code version} times. The caller must ensure
     * that the stored state is up to date and is changed only through this manager.
     *
     * @throws IllegalArgumentException if the definition has no such state, or has timeouts
     */
    public <S, E> AtomicStateManager<S, E> resume(
            StateDefinition<S, E> definition, String name, S state, long version) {
        if (!definition.states().contains(state) || version < 0) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" cannot be " + state + ", version " + version + ": its definition has the states "
                            + definition.states() + ". Declare a state that only old rows have with legacyStates.");
        }
        if (definition.hasTimeouts()) {
            throw new IllegalArgumentException("The definition of \"" + name
                    + "\" has timeouts, which a machine in memory does not run. Use SharedStates instead.");
        }
        return new StateMachine<>(name, definition, settings, new VersionedState<>(state, version), null);
    }

    /** Rejects waiting and future requests. Running transitions continue. */
    @Override
    public void close() {
        settings.closed().set(true);
        if (ownedScheduler != null) {
            ownedScheduler.close();
        }
    }

    /** Builds {@link StateManagers}. Not thread-safe. */
    public static final class Builder {

        private TimeSource time = new SystemTimeSource();
        private @Nullable Scheduler scheduler;
        private Executor workers = Workers.onDemand("coordination-state");
        private final List<StateObserver> observers = new ArrayList<>(List.of(new StateLog()));
        private WorkContext workContext = WorkContext.NONE;
        private int maximumWaiting = 1_024;
        private Duration waitAtMost = Duration.ofSeconds(30);
        private int history = 100;
        private Transactions transactions = Transactions.NONE;

        Builder() {}

        /** Sets the time source. A custom {@link #scheduler} must use the same time source. */
        public Builder timeSource(TimeSource value) {
            time = Objects.requireNonNull(value, "time");
            return this;
        }

        /** Sets the scheduler, which is not closed with the managers. */
        public Builder scheduler(Scheduler value) {
            scheduler = Objects.requireNonNull(value, "scheduler");
            return this;
        }

        /** Sets the executor for asynchronous requests. By default, they run on dedicated threads. */
        public Builder workers(Executor value) {
            workers = Objects.requireNonNull(value, "workers");
            return this;
        }

        /**
         * Sets how the application's context reaches other threads.
         *
         * @hidden
         */
        @Internal
        public Builder workContext(WorkContext value) {
            workContext = value;
            return this;
        }

        public Builder observer(StateObserver value) {
            observers.add(Objects.requireNonNull(value, "observer"));
            return this;
        }

        /**
         * Sets the maximum number of requests that may wait for one entity. Further requests are rejected. The default
         * is 1,024.
         */
        public Builder maximumWaiting(int value) {
            maximumWaiting = Bounds.requireNotNegative("maximumWaiting", value);
            return this;
        }

        /** An alias for {@link #maximumWaiting}. */
        public Builder mostWaiting(int value) {
            return maximumWaiting(value);
        }

        /** Sets how long a request waits for earlier requests before it is rejected. The default is 30 s. */
        public Builder waitAtMost(Duration value) {
            waitAtMost = Bounds.requireNotNegative("waitAtMost", value);
            return this;
        }

        /** Sets the number of requests kept in each entity's history. The default is 100. */
        public Builder history(int value) {
            history = Bounds.requireNotNegative("history", value);
            return this;
        }

        /**
         * Sets the access to callers' transactions. Actions that ran in a rolled-back transaction are undone after it
         * ends.
         */
        public Builder transactions(Transactions value) {
            transactions = Objects.requireNonNull(value, "transactions");
            return this;
        }

        public StateManagers build() {
            return new StateManagers(this);
        }
    }
}

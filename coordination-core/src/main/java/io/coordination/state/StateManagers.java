package io.coordination.state;

import io.coordination.Transactions;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Makes {@link AtomicStateManager}s, and has what they share: clocks, threads, bounds, observers. Threads: any. */
public final class StateManagers implements AutoCloseable {

    final MachineSettings settings;
    private final @Nullable Scheduler ownScheduler;

    private StateManagers(Builder from) {
        Scheduler scheduler = from.scheduler != null ? from.scheduler : new SystemScheduler(from.time);
        ownScheduler = from.scheduler != null ? null : scheduler;
        settings = new MachineSettings(
                from.time,
                scheduler,
                from.workers,
                new Observers<>(from.observers),
                from.mostWaiting,
                from.waitAtMost,
                from.history,
                from.transactions,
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

    /** Returns a thing in its initial state. The name is for people, such as {@code order 17}. */
    public <S, E> AtomicStateManager<S, E> start(StateDefinition<S, E> definition, String name) {
        return resume(definition, name, definition.initial(), 0);
    }

    /**
     * Returns a thing in a stored state, which has changed {@code version} times. The caller makes sure that it is changed only here, and that the
     * stored state is the latest.
     *
     * @throws IllegalArgumentException if its definition has no such state
     */
    public <S, E> AtomicStateManager<S, E> resume(
            StateDefinition<S, E> definition, String name, S state, long version) {
        if (!definition.states().contains(state) || version < 0) {
            throw new IllegalArgumentException("\"" + name + "\" cannot be " + state + ", version " + version
                    + ": its definition has the states " + definition.states() + ".");
        }
        return new StateMachine<>(name, definition, settings, new Present<>(state, version), null);
    }

    /** Running transitions go on. Requests that wait, and later ones, are rejected. */
    @Override
    public void close() {
        settings.closed().set(true);
        if (ownScheduler != null) {
            ownScheduler.close();
        }
    }

    /** Builds {@link StateManagers}. Not safe for several threads. */
    public static final class Builder {

        private TimeSource time = new SystemTimeSource();
        private @Nullable Scheduler scheduler;
        private Executor workers = Workers.onDemand("coordination-state");
        private final List<StateObserver> observers = new ArrayList<>(List.of(new StateLog()));
        private int mostWaiting = 1_024;
        private Duration waitAtMost = Duration.ofSeconds(30);
        private int history = 100;
        private Transactions transactions = Transactions.NONE;

        Builder() {}

        /** The clocks; a given {@link #scheduler} must use the same. */
        public Builder timeSource(TimeSource value) {
            time = Objects.requireNonNull(value, "time");
            return this;
        }

        /** The timer. It is not closed with the managers. */
        public Builder scheduler(Scheduler value) {
            scheduler = Objects.requireNonNull(value, "scheduler");
            return this;
        }

        /** Where asynchronous requests run; threads of their own by default. */
        public Builder workers(Executor value) {
            workers = Objects.requireNonNull(value, "workers");
            return this;
        }

        public Builder observer(StateObserver value) {
            observers.add(Objects.requireNonNull(value, "observer"));
            return this;
        }

        /** How many requests may wait for one thing at a time; further ones are rejected. Default 1,024. */
        public Builder mostWaiting(int value) {
            if (value < 0) {
                throw new IllegalArgumentException("mostWaiting is not negative, but was " + value + ".");
            }
            mostWaiting = value;
            return this;
        }

        /** How long a request waits for its turn before it is rejected. Default 30 s. */
        public Builder waitAtMost(Duration value) {
            if (Objects.requireNonNull(value, "waitAtMost").isNegative()) {
                throw new IllegalArgumentException("waitAtMost is not negative, but was " + value + ".");
            }
            waitAtMost = value;
            return this;
        }

        /** How many requests the history of a thing has. Default 100. */
        public Builder history(int value) {
            if (value < 0) {
                throw new IllegalArgumentException("history is not negative, but was " + value + ".");
            }
            history = value;
            return this;
        }

        /** The transactions of callers. Actions in a transaction that is rolled back are undone after its end. */
        public Builder transactions(Transactions value) {
            transactions = Objects.requireNonNull(value, "transactions");
            return this;
        }

        public StateManagers build() {
            return new StateManagers(this);
        }
    }
}

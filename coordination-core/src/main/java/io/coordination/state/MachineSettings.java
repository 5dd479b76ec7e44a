package io.coordination.state;

import io.coordination.Transactions;
import io.coordination.runtime.Observers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** The clocks, executors, limits and observers shared by the state machines of one {@link StateManagers}. */
record MachineSettings(
        TimeSource time,
        Scheduler scheduler,
        Executor workers,
        Observers<StateObserver> observers,
        int maximumWaiting,
        Duration waitAtMost,
        int history,
        Transactions transactions,
        AtomicBoolean closed) {}

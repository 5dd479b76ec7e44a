package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.causal.DeadLetters;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.internal.Messaging;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SerialTask;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The dependencies and settings of the durable topic listeners on one instance.
 *
 * @param tableProblem supplies the reason why the store cannot be used, with a remedy, or an empty value if it is
 *     usable; throws an exception while the database is unavailable
 * @param handlerExecutor the executor that runs the listeners
 * @param instanceTimeout how long messages that other instances have handled are retained for an unresponsive instance
 * @param retention how long messages are retained on a topic without listeners
 * @param unreadableTimeout how long a message that this instance cannot read is left for other instances
 * @hidden
 */
@Internal
public record DurableContext(
        ProcessId self,
        PayloadCodec codec,
        DurableStore store,
        Supplier<Optional<String>> tableProblem,
        Observers<MessageObserver> observers,
        DeadLetters deadLetters,
        Executor handlerExecutor,
        TimeSource time,
        Scheduler scheduler,
        Duration instanceTimeout,
        Duration retention,
        Duration unreadableTimeout,
        Messaging messaging) {

    SerialTask createTask(String name, Runnable task, Executor executor) {
        return new SerialTask(name, task, executor, time, scheduler);
    }
}

package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.DeadLetters;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.PayloadCodec;
import io.coordination.runtime.Observers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * All that the listeners of durable topics need on one instance.
 *
 * @param tableProblem tells why the store cannot be used and what to do, or is empty if it can; throws while that is unknown
 * @param handlers runs the listeners
 * @param patience how long messages are kept for an instance that is silent, although others have handled them
 * @param retention how long messages are kept on a topic without listeners
 */
public record DurableContext(
        ProcessId self,
        PayloadCodec codec,
        DurableStore store,
        Supplier<Optional<String>> tableProblem,
        Observers<MessageObserver> observers,
        DeadLetters deadLetters,
        Executor handlers,
        TimeSource time,
        Scheduler scheduler,
        Duration patience,
        Duration retention) {}

package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Channel;
import io.coordination.lock.DistributedLockManager;
import io.coordination.time.TimeSource;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This process, as all its groups see it.
 *
 * @param channel null if it has no links
 * @param clock the messages that it has heard of
 * @param load of its machine in percent; -1 if unknown
 */
record Participant(
        ProcessId self,
        DistributedLockManager locks,
        @Nullable Channel channel,
        Supplier<VectorClock> clock,
        IntSupplier load,
        TimeSource time) {}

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
 * The dependencies that all election groups of this process share.
 *
 * @param channel the channel, or null if the process has no links
 * @param clock supplies the vector clock of the messages that the process has seen
 * @param load supplies the machine's load in percent, or -1 if unknown
 */
record Participant(
        ProcessId self,
        DistributedLockManager locks,
        @Nullable Channel channel,
        Supplier<VectorClock> clock,
        IntSupplier load,
        TimeSource time) {}

package io.coordination.lock;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A lease that has ended. {@code since} is the wall-clock time of the grant; {@code loss} is {@code null} if the lease
 * was released.
 */
public record EndedLease(
        Resource resource,
        Holder holder,
        FencingToken token,
        Instant since,
        Duration heldFor,
        LeaseLoss.@Nullable Reason loss) {}

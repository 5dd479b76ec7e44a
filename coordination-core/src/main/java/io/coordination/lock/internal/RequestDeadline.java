package io.coordination.lock.internal;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The time on the store's clock after which the store must refuse a request for a lease. After a network fault, TCP may
 * deliver a request a minute after its sender has given up. The lease would then have no holder that releases it.
 *
 * <p>The store's clock is estimated from the fencing tokens of grants, and before the first grant from the sender's
 * clock. A wrong estimate never affects a lease: a sender that receives a refusal repeats its request. Thread-safe.
 */
public final class RequestDeadline {

    /** The deadline that never passes. */
    public static final long NONE = Long.MAX_VALUE / 2;

    private static final long MAX_READING_AGE_NANOS = Duration.ofMinutes(1).toNanos();

    private record Reading(long storeMicros, long receivedAt) {

        long microsAt(long nanos) {
            return storeMicros + (nanos - receivedAt) / 1_000;
        }
    }

    private final long allowanceMicros;
    private final LongSupplier nanoTime;
    private volatile @Nullable Reading reading;
    private volatile boolean trustsOwnClock = true;

    /** @param timeout the time after which the sender gives up */
    public RequestDeadline(Duration timeout, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.allowanceMicros = timeout.toNanos() / 1_000 * 4 / 5;
    }

    /** Returns the deadline of a request that is sent now, in microseconds. */
    public long of(LeaseRequest request) {
        Reading known = reading;
        if (known != null) {
            return known.microsAt(nanoTime.getAsLong()) + allowanceMicros;
        }
        return trustsOwnClock ? Math.max(0, request.sentAt().micros()) + allowanceMicros : NONE;
    }

    /** A repeated grant has an old token, so the reading that shows the latest time is the best one. */
    public void onAnswer(@Nullable AcquireAnswer answer) {
        AcquireAnswer lease = answer instanceof AcquireAnswer.PermitGranted permit ? permit.lease() : answer;
        if (lease instanceof AcquireAnswer.Granted granted) {
            long now = nanoTime.getAsLong();
            Reading known = reading;
            if (known == null
                    || known.microsAt(now) < granted.tokenBase()
                    || now - known.receivedAt() > MAX_READING_AGE_NANOS) {
                reading = new Reading(granted.tokenBase(), now);
            }
        }
    }

    /** Called when the store has refused a request whose sender is still waiting. Drops the estimate. */
    public void onRefused() {
        trustsOwnClock = false;
        reading = null;
    }
}

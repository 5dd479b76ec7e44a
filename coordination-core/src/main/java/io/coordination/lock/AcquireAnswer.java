package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The answer of a store to an attempt to acquire. */
public sealed interface AcquireAnswer {

    /**
     * The acquisition has the lease.
     *
     * @param tokenBase higher than all earlier ones of the resource; a repeated attempt of the same acquisition gets the same one
     * @param countsFrom when the attempt was sent, or earlier: the lease counts from there, on the clocks of the sender
     * @param othersMayWait whether another process waits, or the store cannot tell
     */
    record Granted(long tokenBase, Moment countsFrom, boolean othersMayWait) implements AcquireAnswer {}

    /**
     * Another process has the lease, or goes first.
     *
     * @param remaining after this time it is worth asking again, if no wake-up comes before
     * @param holder for people; null if the store does not tell
     * @param elsewhere the same as values; null if the store does not tell
     */
    record Busy(Duration remaining, @Nullable String holder, LockStatus.@Nullable Elsewhere elsewhere)
            implements AcquireAnswer {

        public Busy(Duration remaining, @Nullable String holder) {
            this(remaining, holder, null);
        }

        /** {@code elsewhere} has the same information as {@code holder}. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Busy busy
                    && remaining.equals(busy.remaining)
                    && Objects.equals(holder, busy.holder);
        }

        @Override
        public int hashCode() {
            return Objects.hash(remaining, holder);
        }
    }

    /** The answer to a {@linkplain LeaseRequest#permit() search}: the ticket has the lease of this permit. */
    record PermitGranted(Permit permit, Granted lease) implements AcquireAnswer {}

    /** The answer to a {@linkplain LeaseRequest#permit() search}: all permits are held, or reserved for waiters. Nothing was stored. */
    record NoFreePermit() implements AcquireAnswer {}

    /** The store did not answer: it may have granted the lease, or may do so later. */
    record Unknown(Throwable cause) implements AcquireAnswer {}

    /** Comes without a request, after {@link Granted}: the lease is over. Stores that cannot say so leave it to the next renewal. */
    record TakenAway() implements AcquireAnswer {}
}

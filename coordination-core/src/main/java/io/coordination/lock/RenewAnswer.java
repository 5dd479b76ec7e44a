package io.coordination.lock;

import io.coordination.time.Moment;

/** A store's response to a renewal. */
public sealed interface RenewAnswer {

    /** The lease was renewed. The components are the same as in {@link AcquireAnswer.Granted}. */
    record Renewed(Moment countsFrom, boolean othersMayWait) implements RenewAnswer {}

    /** The acquisition no longer holds the lease. */
    record NotHeld() implements RenewAnswer {}

    /** The store did not respond, so the lease may or may not have been renewed. */
    record Unknown(Throwable cause) implements RenewAnswer {}
}

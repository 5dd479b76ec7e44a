package io.coordination.lock;

/** A store's response to a release. */
public sealed interface ReleaseAnswer {

    /** The acquisition no longer holds or waits for the lease, whether or not it did before. */
    record Released() implements ReleaseAnswer {}

    /** The store did not respond, so the lease may remain until it expires. */
    record Unknown(Throwable cause) implements ReleaseAnswer {}
}

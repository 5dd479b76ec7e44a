package io.coordination.lock;

/** The result of waiting for a lease, unless the caller gave up first. */
sealed interface WaitOutcome permits Grant, Refusal, WaitOutcome.Entered {

    /** The caller has entered a lease of its own saga or transaction. */
    record Entered(Lease lease) implements WaitOutcome {}
}

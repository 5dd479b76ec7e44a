package io.coordination.lock;

/** The result of waiting for a lease, unless the caller gave up first. A handle is its turn in an existing grant. */
sealed interface WaitOutcome permits Grant, LeaseHandle, Refusal {}

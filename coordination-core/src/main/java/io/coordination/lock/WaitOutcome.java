package io.coordination.lock;

/** The result of waiting for a lease, unless the caller gave up first. */
sealed interface WaitOutcome permits Grant, Refusal {}

package io.coordination.lock.internal;

/** Marks a failure of a store that a retry cannot cure, such as a missing table. Waiters are then refused at once. */
public interface PermanentFailure {}

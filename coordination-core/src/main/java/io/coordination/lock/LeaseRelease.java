package io.coordination.lock;

/**
 * A request to end the acquisition identified by a {@link Ticket}, whether it holds the lease or is still waiting for
 * it.
 */
public record LeaseRelease(Resource resource, Ticket ticket) {}

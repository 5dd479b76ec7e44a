package io.coordination.lock;

/** A request to end the acquisition of a ticket, whether it holds the lease or waits for it. */
public record LeaseRelease(Resource resource, Ticket ticket) {}

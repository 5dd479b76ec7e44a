package io.coordination.lock;

/** A request to end a ticket's acquisition, whether the ticket holds the lease or is waiting for it. */
public record LeaseRelease(Resource resource, Ticket ticket) {}

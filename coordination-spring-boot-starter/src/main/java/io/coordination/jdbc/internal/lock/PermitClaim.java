package io.coordination.jdbc.internal.lock;

import io.coordination.lock.Permit;

/**
 * The SQL parameters of a search for a free permit.
 *
 * @param claim the claim for permit zero
 * @param idPrefix the hex-encoded id prefix that {@code TableFormat} computes for the lock name
 */
public record PermitClaim(Permit first, Claim claim, String idPrefix) {}

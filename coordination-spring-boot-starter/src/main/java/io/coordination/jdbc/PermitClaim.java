package io.coordination.jdbc;

import io.coordination.lock.Permit;

/**
 * The values with which a ticket searches for a permit in SQL.
 *
 * @param claim for permit zero
 * @param beginningOfId as {@code TableFormat.beginningOfId} has it for the name of the lock, in hexadecimal digits
 */
record PermitClaim(Permit first, Claim claim, String beginningOfId) {}

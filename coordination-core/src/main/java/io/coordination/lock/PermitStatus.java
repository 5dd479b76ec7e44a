package io.coordination.lock;

/**
 * The permits of one lock, as this instance sees them.
 *
 * @param limit how many permits the lock has, by the options of its callers; the largest number if they differ
 * @param held how many of them this instance holds
 * @param waiting how many acquisitions of this instance wait for one
 */
public record PermitStatus(Resource lock, int limit, int held, int waiting) {}

package io.coordination.jdbc.internal.lock;

/**
 * The result of a search for a free permit.
 *
 * @param searchIndex the position of the search in the batch
 * @param number the number of the permit
 * @param tokenBase the fencing token base of the grant, or 0 if the permit was not acquired
 * @param needsAcquisition true if the caller must still acquire the permit. If false and {@code tokenBase} is 0,
 *     another request acquired it first.
 */
public record FoundPermit(int searchIndex, int number, long tokenBase, boolean needsAcquisition) {}

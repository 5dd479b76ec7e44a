package io.coordination.jdbc;

/**
 * The result of a search for a free permit.
 *
 * @param search the index of the search
 * @param number the number of the permit
 * @param tokenBase the fencing token base of the grant, or 0 if the permit was not acquired
 * @param needsAcquisition whether the permit still has to be acquired; if false and the permit was not acquired,
 *     another request acquired it first
 */
record FoundPermit(int search, int number, long tokenBase, boolean needsAcquisition) {}

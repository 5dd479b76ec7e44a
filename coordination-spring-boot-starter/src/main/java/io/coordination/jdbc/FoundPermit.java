package io.coordination.jdbc;

/**
 * The permit found by a search.
 *
 * @param search the index of the search
 * @param tokenBase the token base of the grant, or 0 if the permit was not taken
 * @param needsTakeRules whether the permit still has to be taken; if false and the permit was not taken, another ticket
 *     took it first
 */
record FoundPermit(int search, int number, long tokenBase, boolean needsTakeRules) {}

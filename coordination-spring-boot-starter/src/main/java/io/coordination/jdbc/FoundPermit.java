package io.coordination.jdbc;

/**
 * The permit that a search has found.
 *
 * @param search its index among the searches
 * @param tokenBase of its grant; 0 if it was not taken
 * @param needsTakeRules whether it is still to be taken; if not, and it was not taken, another ticket was quicker
 */
record FoundPermit(int search, int number, long tokenBase, boolean needsTakeRules) {}

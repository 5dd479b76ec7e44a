package io.coordination.benchmarks.jobs;

/**
 * Counts of the requests that a store has received.
 *
 * @param roundTrips requests for which a client waits for the response
 * @param statements SQL statements, including {@code begin} and {@code commit}, or Redis commands and scripts
 * @param jobRowStatements the statements that read or write job rows
 */
record Calls(long roundTrips, long statements, long jobRowStatements) {

    Calls since(Calls earlier) {
        return new Calls(
                roundTrips - earlier.roundTrips,
                statements - earlier.statements,
                jobRowStatements - earlier.jobRowStatements);
    }
}

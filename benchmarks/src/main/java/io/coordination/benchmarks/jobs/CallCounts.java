package io.coordination.benchmarks.jobs;

/**
 * Counts of the requests that a store has received.
 *
 * @param roundTrips requests for which a client waits for the response
 * @param statements SQL statements, including {@code begin} and {@code commit}, or Redis commands and scripts
 * @param jobRowStatements the statements that read or write job rows
 */
public record CallCounts(long roundTrips, long statements, long jobRowStatements) {

    CallCounts since(CallCounts earlier) {
        return new CallCounts(
                roundTrips - earlier.roundTrips,
                statements - earlier.statements,
                jobRowStatements - earlier.jobRowStatements);
    }
}

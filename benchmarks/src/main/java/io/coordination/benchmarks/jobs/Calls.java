package io.coordination.benchmarks.jobs;

/**
 * Requests that a store has got.
 *
 * @param roundTrips requests whose answer a client waits for
 * @param statements SQL statements, also {@code begin} and {@code commit}; or commands and scripts of Redis
 * @param ofJobRows those statements that read or write the rows of jobs
 */
record Calls(long roundTrips, long statements, long ofJobRows) {

    Calls since(Calls earlier) {
        return new Calls(
                roundTrips - earlier.roundTrips, statements - earlier.statements, ofJobRows - earlier.ofJobRows);
    }
}

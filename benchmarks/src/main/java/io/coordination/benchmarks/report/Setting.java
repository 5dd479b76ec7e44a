package io.coordination.benchmarks.report;

import java.util.Map;

/**
 * The conditions under which all subjects of a suite are measured.
 *
 * @param label the heading of the table
 * @param threads the number of concurrent threads
 * @param parameters the values of the benchmark parameters, by name
 */
public record Setting(String label, int threads, Map<String, String> parameters) {

    public Setting {
        parameters = Map.copyOf(parameters);
    }
}

package io.coordination.benchmarks.report;

import java.util.List;

/**
 * A set of subjects and the settings under which they are compared.
 *
 * @param name the name used by {@code scripts/benchmark}
 * @param title the heading of the result page
 * @param notes the information that a reader needs to interpret the figures
 */
public record Suite(String name, String title, List<Subject> subjects, List<Setting> settings, List<String> notes) {}

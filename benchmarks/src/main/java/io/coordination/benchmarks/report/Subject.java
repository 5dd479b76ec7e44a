package io.coordination.benchmarks.report;

/**
 * One of the implementations that are compared.
 *
 * @param benchmark the benchmark class
 * @param method the method that JMH calls
 * @param label the label in the table
 * @param reference the method of the same class that serves as the baseline for the ratios
 */
public record Subject(Class<?> benchmark, String method, String label, String reference) {}

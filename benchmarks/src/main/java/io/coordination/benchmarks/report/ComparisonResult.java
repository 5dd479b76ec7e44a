package io.coordination.benchmarks.report;

import io.coordination.benchmarks.report.RoundRunner.Measurements;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The measurements of several subjects under one setting. */
public final class ComparisonResult {

    static final List<String> COLUMNS =
            List.of("", "ns per operation", "times the reference", "ns more than the reference", "bytes per operation");

    private final List<Subject> subjects;
    private final Map<Subject, Measurements> measurementsBySubject;

    ComparisonResult(List<Subject> subjects, Map<Subject, Measurements> measurementsBySubject) {
        this.subjects = subjects;
        this.measurementsBySubject = measurementsBySubject;
    }

    /** Returns a subject's throughput as a fraction of its reference's throughput. Higher is better. */
    public Spread relativeThroughput(Subject subject) {
        return Spread.ofPairs(
                measurementsOf(reference(subject)).nanos,
                measurementsOf(subject).nanos,
                (referenceNanos, subjectNanos) -> referenceNanos / subjectNanos);
    }

    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        for (Subject subject : subjects) {
            Measurements measurements = measurementsOf(subject);
            Measurements reference = measurementsOf(reference(subject));
            rows.add(List.of(
                    subject.label(),
                    Spread.of(measurements.nanos).format(),
                    Spread.ofPairs(
                                    measurements.nanos,
                                    reference.nanos,
                                    (subjectNanos, referenceNanos) -> subjectNanos / referenceNanos)
                            .format(),
                    Spread.ofPairs(
                                    measurements.nanos,
                                    reference.nanos,
                                    (subjectNanos, referenceNanos) -> subjectNanos - referenceNanos)
                            .format(),
                    Spread.formatNumber(Spread.of(measurements.bytes).median())));
        }
        return rows;
    }

    private Measurements measurementsOf(Subject subject) {
        return Objects.requireNonNull(measurementsBySubject.get(subject), () -> subject + " was not measured");
    }

    private Subject reference(Subject subject) {
        return subjects.stream()
                .filter(other -> other.method().equals(subject.reference()))
                .findFirst()
                .orElseThrow();
    }
}

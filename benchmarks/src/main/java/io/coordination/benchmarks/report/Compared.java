package io.coordination.benchmarks.report;

import io.coordination.benchmarks.report.Rounds.Measured;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The measurements of several subjects under one setting. */
public final class Compared {

    static final List<String> COLUMNS =
            List.of("", "ns per operation", "times the reference", "ns more than the reference", "bytes per operation");

    private final List<Subject> subjects;
    private final Map<Subject, Measured> measured;

    Compared(List<Subject> subjects, Map<Subject, Measured> measured) {
        this.subjects = subjects;
        this.measured = measured;
    }

    /** Returns a subject's throughput as a fraction of its reference's throughput. Higher is better. */
    public Spread throughput(Subject subject) {
        return Spread.ofPairs(of(reference(subject)).nanos, of(subject).nanos, (theirs, mine) -> theirs / mine);
    }

    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        for (Subject subject : subjects) {
            Measured own = of(subject);
            Measured reference = of(reference(subject));
            rows.add(List.of(
                    subject.label(),
                    Spread.of(own.nanos).inWords(),
                    Spread.ofPairs(own.nanos, reference.nanos, (mine, theirs) -> mine / theirs)
                            .inWords(),
                    Spread.ofPairs(own.nanos, reference.nanos, (mine, theirs) -> mine - theirs)
                            .inWords(),
                    Spread.number(Spread.of(own.bytes).median())));
        }
        return rows;
    }

    private Measured of(Subject subject) {
        return Objects.requireNonNull(measured.get(subject), () -> subject + " was not measured");
    }

    private Subject reference(Subject subject) {
        return subjects.stream()
                .filter(other -> other.method().equals(subject.reference()))
                .findFirst()
                .orElseThrow();
    }
}

package io.coordination.compatibility.description;

import io.micrometer.core.instrument.Meter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Describes the meters, with the properties that dashboards and alerts depend on. */
final class Meters {

    private Meters() {}

    static Stream<Fact> facts(List<Meter.Id> meters) {
        return meters.stream().flatMap(Meters::facts);
    }

    private static Stream<Fact> facts(Meter.Id meter) {
        String subject = "meter " + meter.getName();
        return Stream.concat(
                Stream.of(
                        new Fact(subject, "kind", meter.getType().name().toLowerCase(Locale.ROOT)),
                        new Fact(subject, "unit", Objects.requireNonNullElse(meter.getBaseUnit(), "none"))),
                meter.getTags().stream().map(tag -> new Fact(subject, "tag " + tag.getKey(), tag.getValue())));
    }
}

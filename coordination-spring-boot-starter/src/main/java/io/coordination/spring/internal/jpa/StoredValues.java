package io.coordination.spring.internal.jpa;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Date;

/**
 * After a write, a session remembers the value that it has sent, whereas the column may have rounded or padded it. That
 * must not count as a change by another transaction.
 */
final class StoredValues {

    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private StoredValues() {}

    @SuppressWarnings("JavaUtilDate") // entities may have such attributes, and java.sql.Date has no toInstant
    static boolean mayBeStoredAs(Object written, Object stored) {
        if (written instanceof BigDecimal exact && stored instanceof BigDecimal rounded) {
            return exact.setScale(rounded.scale(), RoundingMode.HALF_UP).compareTo(rounded) == 0;
        }
        if (written instanceof String text && stored instanceof String padded) {
            return text.stripTrailing().equals(padded.stripTrailing());
        }
        if (written instanceof Double exact && stored instanceof Double rounded) {
            return rounded == exact.floatValue() || Double.toString(rounded).equals(Float.toString(exact.floatValue()));
        }
        if (written instanceof Date exact && stored instanceof Timestamp rounded) {
            Timestamp precise = exact instanceof Timestamp timestamp ? timestamp : new Timestamp(exact.getTime());
            return isRounded(precise.toInstant(), rounded.toInstant());
        }
        return written instanceof Temporal exact
                && stored instanceof Temporal rounded
                && exact.isSupported(ChronoField.NANO_OF_SECOND)
                && isRounded(exact, rounded);
    }

    private static boolean isRounded(Temporal exact, Temporal rounded) {
        int precision = 1;
        while (precision < NANOS_PER_SECOND && rounded.get(ChronoField.NANO_OF_SECOND) % (precision * 10) == 0) {
            precision *= 10;
        }
        return Duration.between(exact, rounded).abs().compareTo(Duration.ofNanos(precision)) < 0;
    }
}

package io.coordination.spring.internal.monitoring;

import io.coordination.runtime.LogText;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats values and failures for the JSON of the endpoints. */
public final class ReportText {

    public static final int MAX_LENGTH = 256;

    private ReportText() {}

    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the exception class and message, truncated so that a history of failures stays small. */
    public static @Nullable String of(@Nullable Throwable failure) {
        return failure == null ? null : shortened(LogText.describe(failure));
    }

    public static String shortened(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH - 1) + "…";
    }

    public static String failedCall(String source, Throwable failure, DataFilter filter) {
        return "The " + source + " call failed: " + shortened(filter.failure(failure));
    }

    public static String timedOut(String source, Duration timeout) {
        return "The " + source + " did not answer within " + timeout.toSeconds() + " s.";
    }
}

package io.coordination.runtime;

import io.coordination.Internal;
import io.coordination.runtime.internal.FailureLog;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prepares values for a log or an error message.
 *
 * @hidden
 */
@Internal
public final class LogText {

    /** Control characters, line and paragraph separators, and the marks that change the direction of text. */
    private static final Pattern UNSAFE =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

    private LogText() {}

    /**
     * {@return the text with a question mark in place of each character that could start a new line or hide part of a
     * line}
     */
    public static String of(String text) {
        return UNSAFE.matcher(text).replaceAll("?");
    }

    /** {@return a text such as "1 min 30 s"} A fraction of a millisecond appears only if there is nothing else. */
    public static String of(Duration duration) {
        if (duration.isNegative()) {
            return "-" + of(duration.negated());
        }
        String parts = Stream.of(
                        duration.toDays() + " d",
                        duration.toHoursPart() + " h",
                        duration.toMinutesPart() + " min",
                        duration.toSecondsPart() + " s",
                        duration.toMillisPart() + " ms")
                .filter(part -> !part.startsWith("0"))
                .collect(Collectors.joining(" "));
        return parts.isEmpty()
                ? BigDecimal.valueOf(duration.toNanos(), 6).stripTrailingZeros().toPlainString() + " ms"
                : parts;
    }

    /** {@return the class and message of a failure, followed by its innermost cause if that says more} */
    public static String describe(Throwable failure) {
        Throwable root = FailureLog.rootOf(failure);
        return root.getMessage() == null || failure.toString().contains(root.getMessage())
                ? failure.toString()
                : failure + "; caused by " + root;
    }
}

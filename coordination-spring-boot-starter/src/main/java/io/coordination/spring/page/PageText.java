package io.coordination.spring.page;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats text fragments for the page. */
final class PageText {
    private static final int MAX_FRAMES = 40;
    private static final Pattern LIBRARY_CLASS = Pattern.compile(
            "(java|javax|jakarta|jdk|sun|com\\.(sun|zaxxer|mysql)|org\\.(springframework|apache|hibernate|postgresql|mariadb|h2)|reactor|okhttp3|okio"
                    + "|io\\.(netty|lettuce|micrometer|coordination\\.(lock|operation|runtime|spring|jdbc)))\\..*|.*\\$\\$.*");

    private PageText() {}

    static String duration(long millis) {
        long seconds = millis / 1_000;
        if (seconds == 0) {
            return millis + " ms";
        } else if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }

    static String instances(Collection<String> nodes) {
        return nodes.size() > 3 ? nodes.size() + " instances" : String.join(", ", nodes);
    }

    /** Returns the end of a sentence that explains how to perform an action without the page. */
    static String endpointHint(String id) {
        return "enable and call the Actuator endpoint " + id + ".";
    }

    static String endpointHint(String id, String node) {
        return endpointHint(id + " on " + node);
    }

    /**
     * Formats the name and id of an operation. The name is omitted if the id starts with it, as it does for annotated
     * operations.
     */
    static String operation(String name, String id) {
        return id.startsWith(name + ":") || id.startsWith(name + "#") ? id : name + " " + id;
    }

    /**
     * Formats a stack trace, starting where the thread entered the JDK. The JDK's inner frames would otherwise push the
     * application's frames out of view.
     */
    static List<String> stack(StackTraceElement[] frames) {
        long jdkFrames = Arrays.stream(frames)
                .takeWhile(frame -> "java.base".equals(frame.getModuleName()))
                .count();
        return Arrays.stream(frames)
                .skip(Math.max(0, jdkFrames - 1))
                .limit(MAX_FRAMES)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName()
                        + (frame.getLineNumber() < 0 ? "" : ":" + frame.getLineNumber()))
                .toList();
    }

    /** Returns the innermost method that does not belong to a well-known library. */
    static @Nullable String applicationMethod(StackTraceElement[] frames) {
        return Arrays.stream(frames)
                .filter(frame -> !LIBRARY_CLASS.matcher(frame.getClassName()).matches())
                .map(frame -> frame.getClassName().replaceFirst(".*[.$](?=\\D)", "") + "." + frame.getMethodName())
                .findFirst()
                .orElse(null);
    }
}

package io.coordination.spring.page;

import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.MessageContent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats text fragments for the dashboard. */
final class PageText {
    static final String BUTTON_HINT = "A button here needs coordination.page.actions=true and unrestricted access.";

    private static final int MAX_FRAMES = 40;
    private static final Pattern LIBRARY_CLASS = Pattern.compile(
            "(java|javax|jakarta|jdk|sun|com\\.(sun|zaxxer|mysql)|org\\.(springframework|apache|hibernate|postgresql|mariadb|h2)|reactor|okhttp3|okio"
                    + "|io\\.(netty|lettuce|micrometer|coordination\\.(lock|operation|runtime|spring|jdbc)))\\..*|.*\\$\\$.*");

    private PageText() {}

    /** Returns the end of a sentence that explains how to perform an action without the dashboard. */
    static String endpointHint(String id) {
        return "enable and call the Actuator endpoint " + id + ". " + BUTTON_HINT;
    }

    static String endpointHint(String id, String node) {
        return endpointHint(id + " on " + node);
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

    /** Returns the lines that describe a message in the details of a problem. */
    static Map<String, String> details(MessageContent content) {
        Map<String, String> details = new LinkedHashMap<>();
        details.put("Key", Objects.toString(content.key(), ""));
        details.put("Type", Objects.toString(content.type(), ""));
        details.put("Payload", Objects.toString(content.payload(), DataFilter.PLACEHOLDER));
        details.put("Headers", Objects.toString(content.headers(), ""));
        details.values().removeIf(String::isEmpty);
        return details;
    }
}

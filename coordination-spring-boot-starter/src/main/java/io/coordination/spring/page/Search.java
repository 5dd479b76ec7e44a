package io.coordination.spring.page;

import io.coordination.spring.internal.monitoring.MessageContent;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The text that an operator looks for. It must only be compared with values that have passed the data filter. Otherwise
 * the presence of a row would confirm a guess of hidden data.
 */
record Search(String text) {

    /** Matches every row. */
    static final Search ALL = new Search("");

    /** Whether the operator looks for everything that has failed, instead of for a text. */
    boolean isForFailures() {
        return text.equals("is:failed");
    }

    boolean isIn(@Nullable String... values) {
        return Stream.of(values).anyMatch(value -> value != null && value.contains(text));
    }

    boolean isInContent(MessageContent content) {
        return isIn(content.key(), content.type(), content.payload(), content.headers());
    }

    /** A message id must match as a whole, because its many digits contain almost any short number. */
    boolean isMessageId(String id) {
        return text.equals(id);
    }
}

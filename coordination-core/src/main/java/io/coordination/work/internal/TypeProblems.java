package io.coordination.work.internal;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The problems that a declared type shows before any value exists. Each text has its remedy.
 *
 * @param unreadable a part that Jackson cannot create, or null if there is none
 * @param ignoredFields the fields that are lost if they have a value
 */
public record TypeProblems(@Nullable String unreadable, List<String> ignoredFields) {

    /**
     * Passes the fields that would be lost to {@code warning}.
     *
     * @throws IllegalArgumentException if a part is unreadable
     */
    public void report(String subject, Consumer<String> warning) {
        if (unreadable != null) {
            throw new IllegalArgumentException(unreadable);
        }
        if (!ignoredFields.isEmpty()) {
            warning.accept(subject + ": " + String.join(" ", ignoredFields) + " A value in such a field is refused.");
        }
    }
}

package io.coordination.work.internal;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The problems that a declared type shows before any value exists. Each text has its remedy.
 *
 * @param unreadable a part that Jackson cannot create, or null if there is none
 * @param ignoredFields the fields that are lost if they have a value
 */
public record TypeProblems(@Nullable String unreadable, List<String> ignoredFields) {

    /** @throws IllegalArgumentException if types are strict, and a part is unreadable */
    public void report(String subject, TypePolicy policy) {
        if (unreadable != null) {
            policy.report(subject, unreadable);
        }
        if (!ignoredFields.isEmpty()) {
            policy.warnOnce(subject + ": " + String.join(" ", ignoredFields)
                    + " With coordination.strict-types, a value in such a field is refused.");
        }
    }
}

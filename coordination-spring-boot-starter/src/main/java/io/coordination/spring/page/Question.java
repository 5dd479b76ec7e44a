package io.coordination.spring.page;

import io.coordination.spring.page.Snapshot.Action;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request to an instance: for its {@link Snapshot}, or for an action.
 *
 * @param search a part of the name and key of locks; empty for all
 * @param awaited ids of locks for which other instances wait
 * @param action null if it asks for a snapshot
 * @param user who has ordered the action
 */
record Question(
        String search, Set<String> awaited, @Nullable Action action, String user) {
    static Question look(String search, Set<String> awaited) {
        return new Question(search, awaited, null, "");
    }

    /** One of the two is null. */
    record Answer(@Nullable Snapshot snapshot, @Nullable String outcome) {}
}

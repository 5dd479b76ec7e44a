package io.coordination.spring.page;

import io.coordination.spring.actuate.JobsReport;
import io.coordination.spring.page.Snapshot.Action;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request to an instance: for its {@link Snapshot}, for its jobs, or for an action.
 *
 * @param search a part of the name and key of locks; empty for all
 * @param awaited ids of locks for which other instances wait
 * @param action null unless it asks for an action
 * @param user who has ordered the action
 * @param job null unless it asks for the jobs; the name of the one whose history is wanted, or empty
 */
record Question(
        String search,
        Set<String> awaited,
        @Nullable Action action,
        String user,
        @Nullable String job) {

    /** The most jobs in an answer, and on the page. */
    static final int MAX_JOBS = 1_000;

    static Question look(String search, Set<String> awaited) {
        return new Question(search, awaited, null, "", null);
    }

    static Question jobs(String withHistory) {
        return new Question("", Set.of(), null, "", withHistory);
    }

    static Question order(Action action, String user) {
        return new Question("", Set.of(), action, user, null);
    }

    /** Only the part that was asked for is not null. */
    record Answer(
            @Nullable Snapshot snapshot,
            @Nullable String outcome,
            @Nullable JobsReport jobs) {}
}

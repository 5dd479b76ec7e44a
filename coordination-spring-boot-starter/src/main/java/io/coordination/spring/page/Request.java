package io.coordination.spring.page;

import io.coordination.spring.actuate.JobsReport;
import io.coordination.spring.page.Snapshot.Action;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request to an instance: for its {@link Snapshot}, for its jobs, or for an action. Its JSON is also read by release 0.2.
 *
 * @param search a part of the name and key of locks; empty for all
 * @param awaited ids of locks for which other instances wait
 * @param action null unless it requests an action
 * @param user who has requested the action
 * @param job null unless it requests the jobs; the name of the one whose history is wanted, or empty
 */
record Request(
        String search,
        Set<String> awaited,
        @Nullable Action action,
        String user,
        @Nullable String job) {

    /** The maximum number of jobs in a response, and on the page. */
    static final int MAX_JOBS = 1_000;

    static Request forSnapshot(String search, Set<String> awaited) {
        return new Request(search, awaited, null, "", null);
    }

    static Request forJobs(String withHistory) {
        return new Request("", Set.of(), null, "", withHistory);
    }

    static Request forAction(Action action, String user) {
        return new Request("", Set.of(), action, user, null);
    }

    /** Only the requested part is not null. */
    record Response(
            @Nullable Snapshot snapshot,
            @Nullable String outcome,
            @Nullable JobsReport jobs) {}
}

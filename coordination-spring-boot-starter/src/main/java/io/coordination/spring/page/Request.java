package io.coordination.spring.page;

import io.coordination.spring.actuate.JobsReport;
import io.coordination.spring.page.Snapshot.Action;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request for an instance to return its {@link Snapshot}, report its jobs, or run an action. The previous release
 * also reads this JSON.
 *
 * @param search the text to find in locks, operations, dead letters and events; empty for no search
 * @param awaited the ids of the locks that other instances are waiting for
 * @param action the action to run; null for other requests
 * @param user the user who requested the action
 * @param job the name of the job whose history is requested, or empty for no history; null unless jobs are requested
 */
record Request(
        String search,
        Set<String> awaited,
        @Nullable Action action,
        String user,
        @Nullable String job) {

    /** The maximum number of jobs in a response and on the dashboard. */
    static final int MAX_JOBS = 1_000;

    static Request forSnapshot(String search, Set<String> awaited) {
        return new Request(search, awaited, null, "", null);
    }

    static Request forJobs(String jobWithHistory) {
        return new Request("", Set.of(), null, "", jobWithHistory);
    }

    static Request forAction(Action action, String user) {
        return new Request("", Set.of(), action, user, null);
    }

    /** The response to a request. All parts except the requested one are null. */
    record Response(
            @Nullable Snapshot snapshot,
            @Nullable String outcome,
            @Nullable JobsReport jobs) {}
}

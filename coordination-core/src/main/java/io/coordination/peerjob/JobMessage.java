package io.coordination.peerjob;

import java.util.List;

/**
 * A request to a voter, or its answer. Each has exactly one job, except for a page.
 *
 * @param asker the incarnation of the process that has sent the request
 * @param round tells the requests of that process apart
 */
record JobMessage(Kind kind, long asker, long round, List<StoredJob> jobs) {

    /** The order is that of the wire. */
    enum Kind {
        READ,
        READ_HISTORY,
        PREPARE,
        ACCEPT,
        /** Asks for the jobs whose names come after that of this job. */
        COPY,
        YES,
        /** The voter has promised a higher ballot. */
        NO,
        /** The voter has no room for a further job. */
        FULL,
        /** Answers {@link #COPY}. The last page is empty. */
        PAGE;

        boolean isRequest() {
            return compareTo(COPY) <= 0;
        }
    }

    StoredJob job() {
        return jobs.get(0);
    }

    JobMessage answer(Kind answer, StoredJob job) {
        return new JobMessage(answer, asker, round, List.of(job));
    }
}

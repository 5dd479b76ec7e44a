package io.coordination.peerjob;

import java.util.List;

/**
 * A request to a voter, or its response. Every message except a page has exactly one job.
 *
 * @param requester the incarnation of the process that sent the request
 * @param round distinguishes the requests of that process
 */
record JobMessage(Kind kind, long requester, long round, List<StoredJob> jobs) {

    /** The order of the constants is part of the wire format. */
    enum Kind {
        READ,
        READ_HISTORY,
        PREPARE,
        ACCEPT,
        /** Requests the jobs whose names sort after the name of this job. */
        COPY,
        YES,
        /** The voter has promised a higher ballot. */
        NO,
        /** The voter has no capacity for another job. */
        FULL,
        /** The response to {@link #COPY}. The last page is empty. */
        PAGE;

        boolean isRequest() {
            return compareTo(COPY) <= 0;
        }
    }

    StoredJob job() {
        return jobs.get(0);
    }

    JobMessage createResponse(Kind responseKind, StoredJob job) {
        return new JobMessage(responseKind, requester, round, List.of(job));
    }
}

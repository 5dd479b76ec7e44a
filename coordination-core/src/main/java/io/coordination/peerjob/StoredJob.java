package io.coordination.peerjob;

import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import java.util.List;
import java.util.stream.Stream;

/**
 * One job as a voter has it.
 *
 * @param promised the voter accepts no lower ballot
 * @param accepted the ballot with which the remaining fields came
 * @param writes the ballots that have proposed the latest changes, newest first; they tell an interrupted writer whether its change was written
 */
record StoredJob(String name, long promised, long accepted, Row row, String history, List<Long> writes) {

    static final int MAXIMUM_WRITES = 16;

    static StoredJob absent(String name) {
        return new StoredJob(name, 0, 0, new Row(0, ""), "", List.of());
    }

    StoredJob withPromise(long ballot) {
        return new StoredJob(name, ballot, accepted, row, history, writes);
    }

    StoredJob withBallot(long ballot) {
        return new StoredJob(name, ballot, ballot, row, history, writes);
    }

    StoredJob withoutHistory() {
        return new StoredJob(name, promised, accepted, row, "", writes);
    }

    StoredJob changedBy(Change change, long ballot) {
        return new StoredJob(
                name,
                ballot,
                ballot,
                change.next(),
                change.prependTo(history),
                Stream.concat(Stream.of(ballot), writes.stream())
                        .limit(MAXIMUM_WRITES)
                        .toList());
    }

    /** The later content, with the higher promise. */
    StoredJob merge(StoredJob other) {
        return (other.accepted > accepted ? other : this).withPromise(Math.max(promised, other.promised));
    }
}

package io.coordination.peerjob;

import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import java.util.List;
import java.util.stream.Stream;

/**
 * One job as stored by a voter. A ballot is a Paxos proposal number.
 *
 * @param promised the lowest ballot that the voter accepts
 * @param accepted the ballot with which the remaining fields were accepted
 * @param writes the ballots that proposed the latest changes, newest first; an interrupted writer uses them to
 *     determine whether its change was written
 */
record StoredJob(String name, long promised, long accepted, Row row, String history, List<Long> writes) {

    static final int MAX_WRITES = 16;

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

    StoredJob withChange(Change change, long ballot) {
        List<Long> latestWrites = Stream.concat(Stream.of(ballot), writes.stream())
                .limit(MAX_WRITES)
                .toList();
        return new StoredJob(name, ballot, ballot, change.next(), change.prependTo(history), latestWrites);
    }

    /** Returns the later content, with the higher promise. */
    StoredJob merge(StoredJob other) {
        return (other.accepted > accepted ? other : this).withPromise(Math.max(promised, other.promised));
    }
}

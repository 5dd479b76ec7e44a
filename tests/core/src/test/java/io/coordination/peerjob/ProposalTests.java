package io.coordination.peerjob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import io.coordination.peerjob.JobMessage.Kind;
import io.coordination.time.Moment;
import org.junit.jupiter.api.Test;

/** Tests rules that the randomized simulation, {@link VoterWalk}, exercises too rarely. */
class ProposalTests {

    private static final StoredJob ABSENT = StoredJob.absent("job");

    /**
     * Voter b has copied the job's content from voter a, and a higher Paxos promise from voter c. The writer that holds
     * that promise has not seen the content.
     */
    @Test
    void copiedContentDoesNotCountAsChosen() {
        StoredJob onlyAtA = ABSENT.withChange(change(0), 1);
        Proposal read = new Proposal("job", Kind.READ, null);
        read.begin();

        respond(read, onlyAtA, onlyAtA.merge(ABSENT.withPromise(2)));

        assertThat(read.result)
                .withFailMessage("a read returned content that was not chosen")
                .isNotDone();
    }

    @Test
    void interruptedWriterFailsAfterTooManyLaterChanges() {
        Proposal write = new Proposal("job", Kind.READ, change(0));
        write.begin();
        respond(write, ABSENT, ABSENT);
        respond(write, ABSENT, ABSENT);
        StoredJob latest = write.createRequest(0, 0).job();
        for (int version = 1; version <= StoredJob.MAX_WRITES; version++) {
            latest = latest.withChange(change(version), latest.accepted() + 1);
        }

        write.begin();
        respond(write, latest, latest);

        assertThatThrownBy(() -> write.result.getNow(null)).hasMessageContaining("has changed too often");
    }

    private static Change change(long expected) {
        return new Change("job", expected, new Row(expected + 1, ""), "");
    }

    private static void respond(Proposal proposal, StoredJob jobAtA, StoredJob jobAtB) {
        JobMessage request = proposal.createRequest(0, 0);
        Moment now = new Moment(0, 0);
        proposal.onResponse(new ProcessId("a", 1), request.createResponse(Kind.YES, jobAtA), 2, voter -> false, now);
        proposal.onResponse(new ProcessId("b", 1), request.createResponse(Kind.YES, jobAtB), 2, voter -> false, now);
    }
}

package io.coordination.peerjob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import io.coordination.peerjob.JobMessage.Kind;
import io.coordination.time.Moment;
import org.junit.jupiter.api.Test;

/** Tests rules that the walks exercise too rarely. */
class ProposalTests {

    private static final StoredJob ABSENT = StoredJob.absent("job");

    /**
     * Voter b has copied the content from a, and the higher promise from c. The writer holding that promise has not
     * seen the content.
     */
    @Test
    void aCopiedContentDoesNotCountAsChosen() {
        StoredJob onlyAtA = ABSENT.changedBy(change(0), 1);
        Proposal read = new Proposal("job", Kind.READ, null);
        read.begin();

        answer(read, onlyAtA, onlyAtA.merge(ABSENT.withPromise(2)));

        assertThat(read.result).withFailMessage("a read returned content that was not chosen").isNotDone();
    }

    @Test
    void anInterruptedWriterFailsIfTooManyChangesHaveFollowed() {
        Proposal write = new Proposal("job", Kind.READ, change(0));
        write.begin();
        answer(write, ABSENT, ABSENT);
        answer(write, ABSENT, ABSENT);
        StoredJob latest = write.request(0, 0).job();
        for (int version = 1; version <= StoredJob.MAXIMUM_WRITES; version++) {
            latest = latest.changedBy(change(version), latest.accepted() + 1);
        }

        write.begin();
        answer(write, latest, latest);

        assertThatThrownBy(() -> write.result.getNow(null)).hasMessageContaining("has changed too often");
    }

    private static Change change(long expected) {
        return new Change("job", expected, new Row(expected + 1, ""), "");
    }

    private static void answer(Proposal proposal, StoredJob ofA, StoredJob ofB) {
        JobMessage request = proposal.request(0, 0);
        Moment now = new Moment(0, 0);
        proposal.answered(new ProcessId("a", 1), request.answer(Kind.YES, ofA), 2, voter -> false, now);
        proposal.answered(new ProcessId("b", 1), request.answer(Kind.YES, ofB), 2, voter -> false, now);
    }
}

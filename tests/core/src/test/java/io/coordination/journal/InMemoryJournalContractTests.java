package io.coordination.journal;

import io.coordination.support.contract.JournalContract;
import io.coordination.support.contract.JournalUnderTest;
import io.coordination.test.VirtualTime;
import java.time.Duration;

/** Runs the contract of the JDBC journal against the tables on which the simulations run. */
class InMemoryJournalContractTests extends JournalContract {

    InMemoryJournalContractTests() {
        super(new InMemoryDatabase());
    }

    private static final class InMemoryDatabase implements JournalUnderTest {

        private final VirtualTime time = new VirtualTime();
        private final SimulatedTables tables =
                new SimulatedTables(time::nanos, RETENTION, new SimulatedTables.Listener() {});
        private final InMemoryJournal journal = new InMemoryJournal(tables, "a");

        @Override
        public Journal journal() {
            return journal;
        }

        @Override
        public Journal otherJournal() {
            return new InMemoryJournal(tables, "b");
        }

        @Override
        public void advance(Duration duration) {
            time.advance(duration);
        }

        @Override
        public void inTransaction(Runnable work) {
            journal.inTransaction(work);
        }
    }
}

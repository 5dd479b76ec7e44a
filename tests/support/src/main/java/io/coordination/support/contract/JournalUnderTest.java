package io.coordination.support.contract;

import io.coordination.journal.Journal;
import java.time.Duration;

/** An empty {@link Journal}. */
public interface JournalUnderTest extends DatabaseUnderTest {

    /** How long the journal must keep closed steps. */
    Duration RETENTION = Duration.ofDays(1);

    /** {@return the journal as the instance with the node id "a" uses it} */
    Journal journal();

    /** {@return the same journal on the connections of another instance} */
    Journal otherJournal();
}

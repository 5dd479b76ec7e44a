package io.coordination.support.contract;

import io.coordination.causal.Outbox;
import io.coordination.durable.DurableStore;

/** An empty {@link DurableStore}, with the outbox in the same database. */
public interface DurableStoreUnderTest extends DatabaseUnderTest {

    DurableStore store();

    Outbox outbox();
}

package io.coordination.durable;

import io.coordination.causal.Inbox;
import io.coordination.causal.Outbox;
import io.coordination.support.contract.CursorsContract;
import io.coordination.support.contract.DeadLetterStoreContract;
import io.coordination.support.contract.DeliveriesContract;
import io.coordination.support.contract.DurableStoreUnderTest;
import io.coordination.support.contract.InboxContract;
import io.coordination.support.contract.ListenerTypesContract;
import io.coordination.support.contract.OutboxContract;
import io.coordination.support.contract.TopicLogContract;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;

/** Runs the contracts of the JDBC ports against the in-memory ports on which the simulations run. */
class InMemoryStoreContractTests {

    private final VirtualTime time = new VirtualTime();
    private final InMemoryTables tables = new InMemoryTables(time::micros);

    private final DurableStoreUnderTest database = new DurableStoreUnderTest() {
        @Override
        public DurableStore store() {
            return tables.store;
        }

        @Override
        public Outbox outbox() {
            return tables.outbox;
        }

        @Override
        public void advance(Duration duration) {
            time.advance(duration);
        }

        @Override
        public void inTransaction(Runnable work) {
            tables.transactions.run(work);
        }
    };

    @Nested
    class OutboxPort extends OutboxContract {
        OutboxPort() {
            super(database);
        }
    }

    @Nested
    class TopicLogPort extends TopicLogContract {
        TopicLogPort() {
            super(database);
        }
    }

    @Nested
    class CursorsPort extends CursorsContract {
        CursorsPort() {
            super(database);
        }
    }

    @Nested
    class DeliveriesPort extends DeliveriesContract {
        DeliveriesPort() {
            super(database);
        }
    }

    @Nested
    class ListenerTypesPort extends ListenerTypesContract {
        ListenerTypesPort() {
            super(database);
        }
    }

    @Nested
    class DeadLetterStorePort extends DeadLetterStoreContract {
        DeadLetterStorePort() {
            super(database);
        }
    }

    @Nested
    class InboxPort extends InboxContract {

        private final Map<String, Inbox> inboxes = new HashMap<>();
        private final List<Long> sales = new ArrayList<>();

        @Override
        protected Inbox inbox(String node) {
            return inboxes.computeIfAbsent(node, unused -> new InMemoryInbox(tables.transactions));
        }

        @Override
        protected void sell(long number) {
            tables.transactions.write(() -> sales.add(number));
        }

        @Override
        protected List<Long> sales() {
            return sales;
        }
    }
}

package io.coordination.jdbc.internal.transaction;

import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Passes the events of a transaction to its outcomes. They share one synchronization, because
 * Spring sorts and calls all synchronizations for each savepoint.
 */
final class OutcomeGroup implements TransactionSynchronization {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    interface Outcome {
        void onRollbackToEarlierSavepoint();

        void onCommit();

        void onCompletion(int reportedStatus);
    }

    enum Order {
        /** Before the application's synchronizations, the latest outcome first. */
        FIRST,
        /** After those that the application has registered earlier, the latest outcome last. */
        LAST
    }

    private final Order order;

    /** With JTA, another thread may complete the transaction. */
    private final Deque<Outcome> outcomes = new ConcurrentLinkedDeque<>();

    /** The outcomes that no rollback to a savepoint has undone, oldest first. */
    private final List<Outcome> intact = new ArrayList<>();

    /** How many outcomes were intact at each savepoint. A savepoint that is missing precedes all of them. */
    private final Map<Object, Integer> intactAtSavepoint = new HashMap<>(0);

    private OutcomeGroup(Order order) {
        this.order = order;
    }

    static OutcomeGroup of(ThreadTransaction transaction, Order order) {
        Function<ThreadTransaction, OutcomeGroup> register = owner -> {
            OutcomeGroup created = new OutcomeGroup(order);
            owner.register(created);
            return created;
        };
        // A method that joins an ended transaction has synchronizations of its own
        return transaction.isOpen() ? transaction.attribute(order, register) : register.apply(transaction);
    }

    void add(Outcome outcome) {
        intact.add(outcome);
        if (order == Order.FIRST) {
            outcomes.addFirst(outcome);
        } else {
            outcomes.addLast(outcome);
        }
    }

    @Override
    public int getOrder() {
        return order == Order.FIRST ? -1 : LOWEST_PRECEDENCE;
    }

    @Override
    public void savepoint(Object savepoint) {
        intactAtSavepoint.put(savepoint, intact.size());
    }

    @Override
    public void savepointRollback(Object savepoint) {
        int kept = Math.min(intact.size(), intactAtSavepoint.getOrDefault(savepoint, 0));
        List<Outcome> undone = intact.subList(kept, intact.size());
        undone.forEach(Outcome::onRollbackToEarlierSavepoint);
        undone.clear();
    }

    @Override
    public void afterCommit() {
        outcomes.forEach(Outcome::onCommit);
    }

    @Override
    public void afterCompletion(int status) {
        for (Outcome outcome : outcomes) {
            try {
                outcome.onCompletion(status);
            } catch (RuntimeException | Error failure) {
                log.error(
                        "A callback has failed after the end of its transaction. The other callbacks still run.",
                        failure);
            }
        }
    }
}

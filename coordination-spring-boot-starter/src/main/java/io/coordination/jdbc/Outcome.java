package io.coordination.jdbc;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tells how a transaction has ended, or the part of it since a savepoint. */
final class Outcome implements TransactionSynchronization {

    /** Spring calls a lower order first. */
    private static final AtomicInteger LAST_ORDER = new AtomicInteger();

    private final int order;
    private volatile @Nullable IntConsumer ended;

    /** A rollback to one of them keeps what was written before it. */
    private final Set<Object> laterSavepoints = new HashSet<>();

    private volatile boolean isUndone;
    private volatile boolean isCommitted;

    private Outcome(int order, @Nullable IntConsumer ended) {
        this.order = order;
        this.ended = ended;
    }

    /** Tells whether what was just written was committed: after earlier listeners. The result removes the listener. */
    static Runnable tell(Consumer<Boolean> stays) {
        return register(new Outcome(LOWEST_PRECEDENCE, status -> stays.accept(status == STATUS_COMMITTED)));
    }

    /** Tells whether the transaction was committed, or may have been: before all earlier listeners. The result removes the listener. */
    static Runnable tellFirst(Consumer<Boolean> mayStay) {
        return register(
                new Outcome(LAST_ORDER.decrementAndGet(), status -> mayStay.accept(status != STATUS_ROLLED_BACK)));
    }

    /** Follows the present work of the transaction, without a listener. */
    static Outcome watch() {
        Outcome outcome = new Outcome(LOWEST_PRECEDENCE, null);
        TransactionSynchronizationManager.registerSynchronization(outcome);
        return outcome;
    }

    boolean isCommitted() {
        return isCommitted;
    }

    /** Whether the work was rolled back to a savepoint. */
    boolean isUndone() {
        return isUndone;
    }

    private static Runnable register(Outcome outcome) {
        TransactionSynchronizationManager.registerSynchronization(outcome);
        return () -> outcome.ended = null;
    }

    @Override
    public int getOrder() {
        return order;
    }

    @Override
    public void savepoint(Object savepoint) {
        laterSavepoints.add(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        isUndone |= !laterSavepoints.contains(savepoint);
    }

    @Override
    public void afterCommit() {
        isCommitted = true;
    }

    @Override
    public void afterCompletion(int status) {
        IntConsumer listener = ended;
        if (listener != null) {
            Runnable putBack = hideTransaction();
            try {
                // Spring does not know the status if a method has joined this transaction after its commit
                boolean isOver = isCommitted && status == STATUS_UNKNOWN;
                listener.accept(isUndone ? STATUS_ROLLED_BACK : isOver ? STATUS_COMMITTED : status);
            } finally {
                putBack.run();
            }
        }
    }

    /** The resources that the ended transaction still has, by their key in Spring. */
    static Map<?, ?> hidden() {
        return TransactionSynchronizationManager.getResource(Outcome.class) instanceof Map<?, ?> hidden
                ? hidden
                : Map.of();
    }

    /** Until all listeners were called, Spring still offers the connections of the ended transaction. A write on them may then be lost. */
    static Runnable hideTransaction() {
        Map<Object, Object> resources = Map.copyOf(TransactionSynchronizationManager.getResourceMap());
        boolean wasActive = TransactionSynchronizationManager.isActualTransactionActive();
        resources.keySet().forEach(TransactionSynchronizationManager::unbindResource);
        TransactionSynchronizationManager.setActualTransactionActive(false);
        TransactionSynchronizationManager.bindResource(Outcome.class, resources);
        return () -> {
            TransactionSynchronizationManager.unbindResource(Outcome.class);
            TransactionSynchronizationManager.setActualTransactionActive(wasActive);
            resources.forEach(TransactionSynchronizationManager::bindResource);
        };
    }
}

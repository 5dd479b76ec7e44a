package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheChanges;
import io.coordination.cache.internal.CacheCoordinator;
import io.coordination.cache.internal.UnitOfWork;
import io.coordination.cache.internal.UnitOfWork.Outcome;
import io.coordination.spring.internal.cache.CacheTransactions.Failures;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Gives a reactive transaction a {@link UnitOfWork}. Spring does not tell a listener which subscriber a transaction
 * belongs to. So each one counts as being as old as the oldest open one, and as affected by the others' failures.
 * Thread-safe.
 */
final class ReactiveTransactions implements TransactionExecutionListener {

    private record Open(long beganAt, CacheChanges evictions) {}

    private final CacheUpdates updates;

    /** Weak, because a cancelled transaction may end without an event. Guarded by its monitor. */
    private final Map<TransactionExecution, Open> open = new WeakHashMap<>();

    private volatile Failures failures = Failures.NONE;
    private volatile boolean hasManager;

    ReactiveTransactions(CacheUpdates updates) {
        this.updates = updates;
    }

    void observe(ConfigurableTransactionManager manager) {
        hasManager = true;
        manager.addListener(this);
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure == null) {
            synchronized (open) {
                open.put(transaction, new Open(updates.coordinator.now(), new CacheChanges()));
            }
        }
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        boolean isRefused =
                failure instanceof ConcurrencyFailureException || failure instanceof DataIntegrityViolationException;
        onEnd(transaction, failure == null || isRefused ? null : Outcome.UNKNOWN);
    }

    /** Only counts the rollbacks that the caller may not notice. */
    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        onEnd(
                transaction,
                failure != null
                        ? Outcome.UNKNOWN
                        : transaction.isNested() || transaction.isRollbackOnly() ? Outcome.ROLLED_BACK : null);
    }

    private void onEnd(TransactionExecution transaction, @Nullable Outcome failure) {
        Open ended;
        synchronized (open) {
            ended = open.remove(transaction);
            if (failure != null && !transaction.isReadOnly()) {
                failures = failures.plus(failure);
            }
        }
        if (ended != null && !ended.evictions.isEmpty()) {
            updates.coordinator.evictLater(ended.evictions);
        }
    }

    Failures failures() {
        return failures;
    }

    void repeatAfterOpenTransactions(CacheChanges changes) {
        if (hasManager && changes.hasEvictions()) {
            synchronized (open) {
                open.forEach((transaction, state) -> {
                    if (!transaction.isReadOnly()) {
                        state.evictions.addEvictions(changes);
                    }
                });
            }
        }
    }

    /** Returns null if the subscriber is not in a transaction. */
    @Nullable
    UnitOfWork join(ContextView subscriber) {
        TransactionContext context = subscriber.getOrDefault(TransactionContext.class, null);
        if (context == null) {
            return null;
        }
        TransactionSynchronizationManager transaction = new TransactionSynchronizationManager(context);
        synchronized (context) {
            if (!transaction.isSynchronizationActive() || !transaction.isActualTransactionActive()) {
                return null;
            }
            for (TransactionSynchronization known : transaction.getSynchronizations()) {
                if (known instanceof Completion completion) {
                    return completion.unit;
                }
            }
            UnitOfWork unit = new UnitOfWork(null, oldestBegin(), transaction.isCurrentTransactionReadOnly());
            transaction.registerSynchronization(new Completion(unit));
            updates.openWork.incrementAndGet();
            return unit;
        }
    }

    private long oldestBegin() {
        synchronized (open) {
            return open.values().stream().mapToLong(Open::beganAt).min().orElse(CacheCoordinator.UNKNOWN_TIME);
        }
    }

    private final class Completion implements TransactionSynchronization, Ordered {
        private final UnitOfWork unit;
        private final Failures failuresBefore = failures;
        private final AtomicBoolean hasEnded = new AtomicBoolean();
        private volatile boolean isCommitting;

        Completion(UnitOfWork unit) {
            this.unit = unit;
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public Mono<Void> suspend() {
            return Mono.fromRunnable(unit::onSuspended);
        }

        @Override
        public Mono<Void> beforeCommit(boolean readOnly) {
            return Mono.fromRunnable(() -> isCommitting = true);
        }

        @Override
        public Mono<Void> afterCommit() {
            return afterCompletion(STATUS_COMMITTED);
        }

        @Override
        public Mono<Void> afterCompletion(int status) {
            return Mono.defer(() -> hasEnded.getAndSet(true)
                    ? Mono.empty()
                    : Mono.fromFuture(end(status), true).then());
        }

        private CompletableFuture<?> end(int status) {
            if (!failures.equals(failuresBefore)) {
                unit.onPartialRollback();
            }
            Outcome outcome = status == STATUS_COMMITTED
                    ? Outcome.COMMITTED
                    : isCommitting ? Outcome.UNKNOWN : Outcome.ROLLED_BACK;
            CompletableFuture<?> applied = updates.applyAsync(updates.end(unit, outcome));
            updates.openWork.decrementAndGet();
            return applied;
        }
    }
}

package io.coordination.spring.internal.operation.generated;

import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import io.coordination.spring.internal.operation.generated.Scope.Completion;
import io.coordination.spring.internal.operation.generated.Statement.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The control: what the manual promises to a single caller, built from Spring's transactions alone. A lock or a key
 * changes nothing, and an effect is an insert.
 */
final class Model implements Interpreter.Features {

    /** Like the next one, stands for the starter's exception of the same name. */
    @SuppressWarnings("serial")
    private static final class DependencyFailedException extends RuntimeException {}

    @SuppressWarnings("serial")
    private static final class DurableOperationException extends RuntimeException {}

    private static final class Operation {
        final long id;
        final Scope.Call call;
        final @Nullable Attempt saga;
        final boolean isInCallersTransaction;
        boolean isRunning = true;
        boolean hasFailed;

        Operation(long id, Scope.Call call, @Nullable Attempt saga, boolean isInCallersTransaction) {
            this.id = id;
            this.call = call;
            this.saga = saga;
            this.isInCallersTransaction = isInCallersTransaction;
        }

        boolean hasRollback() {
            return !call.declaration().has(Feature.NO_ROLLBACK);
        }

        boolean isUndone() {
            return hasFailed || (saga != null && (saga.hasFailed || saga.operation.isUndone()));
        }
    }

    private static final class Attempt {
        final Operation operation;

        /** Whether the method has begun a transaction that can write. */
        boolean canCommit;

        boolean hasResult;
        boolean isCommitted;
        boolean isRolledBack;
        boolean hasFailed;

        Attempt(Operation operation) {
            this.operation = operation;
        }

        boolean isSucceeding() {
            return canCommit && hasResult && !isRolledBack;
        }

        /** An outermost operation ends with its commit, unless a transaction of its caller can still undo it. */
        boolean hasEnded() {
            return isSucceeding() && isCommitted && operation.saga == null && !operation.isInCallersTransaction;
        }
    }

    /** For each operation in the order of the calls, the one that it depends on, or null. */
    final List<@Nullable Integer> dependencies = new ArrayList<>();

    /** The number of events before PostgreSQL has first rolled a transaction back without telling Spring. */
    int eventsBeforeSilentRollback = Integer.MAX_VALUE;

    private final Interpreter interpreter;
    private final List<@Nullable Operation> operations = new ArrayList<>();
    private final List<Attempt> running = new ArrayList<>();
    private final List<String> effectsOutside = new ArrayList<>();
    private final Map<Long, Action> effectsInTransactions = new HashMap<>();

    /** The transactions that can write, or in which an operation with a rollback has run. */
    private final Set<Interpreter.OpenTransaction> withWorkToLose = new HashSet<>();

    /** The attempt whose method is the innermost one, or null if that method is no operation. */
    private @Nullable Attempt called;

    Model(Interpreter interpreter) {
        this.interpreter = interpreter;
    }

    @Override
    public void call(Scope.Call call, Interpreter.Invocation invocation) throws Exception {
        if (!call.declaration().has(Feature.OPERATION)) {
            invoke(call, invocation, null);
            return;
        }
        Operation dependency = chooseDependency(call);
        if (dependency != null && dependency.isUndone()) {
            operations.add(null);
            throw new DependencyFailedException();
        }
        Attempt outer = running.isEmpty() ? null : running.get(running.size() - 1);
        Operation operation = new Operation(
                invocation.id, call, outer == null || outer.hasEnded() ? null : outer, interpreter.isInTransaction());
        operations.add(operation);
        if (interpreter.isInTransaction()) {
            follow(operation, isCommitted -> operation.hasFailed |= !isCommitted);
        }
        try {
            runAttempts(operation, invocation, call.declaration().has(Feature.RETRY) ? 1 : 0);
        } finally {
            operation.isRunning = false;
        }
    }

    /** Leaves out an operation that is still running, because it would wait for itself. */
    private @Nullable Operation chooseDependency(Scope.Call call) {
        int index = operations.size() - call.dependency();
        Operation chosen = call.dependency() == 0 || index < 0 ? null : operations.get(index);
        boolean isDecided = chosen != null
                && (!chosen.isRunning
                        || running.stream().anyMatch(attempt -> attempt.operation == chosen && attempt.isSucceeding()));
        dependencies.add(isDecided ? index : null);
        return isDecided ? chosen : null;
    }

    private void runAttempts(Operation operation, Interpreter.Invocation invocation, int retries) throws Exception {
        Attempt attempt = new Attempt(operation);
        running.add(attempt);
        Exception failure = null;
        try {
            invoke(operation.call, invocation, attempt);
        } catch (Exception thrown) {
            failure = attempt.isSucceeding() && attempt.isCommitted ? null : thrown;
        }
        running.remove(attempt);
        boolean isOutermostDurable = operation.call.declaration().has(Feature.DURABLE) && operation.saga == null;
        if (failure == null && attempt.isRolledBack && isOutermostDurable) {
            failure = new DurableOperationException();
        }
        attempt.hasFailed = failure != null || attempt.isRolledBack;
        if (failure != null && retries > 0) {
            runAttempts(operation, invocation, retries - 1);
            return;
        }
        operation.hasFailed |= attempt.hasFailed;
        if (failure != null) {
            throw failure;
        }
    }

    private void invoke(Scope.Call call, Interpreter.Invocation invocation, @Nullable Attempt attempt)
            throws Exception {
        Attempt outer = called;
        called = attempt;
        try {
            invocation.invoke(call.declaration().withoutStarter(), List.of(), id -> {});
        } finally {
            called = outer;
        }
    }

    @Override
    public void onMethodEntered(@Nullable TransactionStatus status) {
        Attempt attempt = called;
        if (status != null && interpreter.isInTransaction() && (status.isNewTransaction() || status.hasSavepoint())) {
            if (attempt != null) {
                attempt.canCommit = !status.isReadOnly();
            }
            follow(attempt == null ? null : attempt.operation, isCommitted -> {
                if (attempt != null) {
                    attempt.isCommitted = isCommitted;
                    attempt.isRolledBack = !isCommitted;
                }
            });
        }
    }

    @Override
    public void onMethodReturned() {
        if (called != null) {
            called.hasResult = called.operation.call.completion() == Completion.AT_ONCE;
        }
    }

    /** Reports whether the work from now on is committed, before the program's callbacks learn that. */
    private void follow(@Nullable Operation operation, Consumer<Boolean> onOutcome) {
        Interpreter.OpenTransaction transaction = interpreter.transaction();
        if (!transaction.isReadOnly || (operation != null && operation.hasRollback())) {
            withWorkToLose.add(transaction);
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            private final Set<Object> laterSavepoints = new HashSet<>();
            private boolean isLost;

            @Override
            public int getOrder() {
                return 0;
            }

            @Override
            public void savepoint(Object savepoint) {
                laterSavepoints.add(savepoint);
            }

            @Override
            public void savepointRollback(Object savepoint) {
                if (!laterSavepoints.contains(savepoint)) {
                    isLost = true;
                    onOutcome.accept(false);
                }
            }

            @Override
            public void beforeCompletion() {
                try {
                    if (withWorkToLose.contains(transaction)) {
                        interpreter.shop.jdbc.execute("select 1");
                    }
                } catch (DataAccessException aborted) {
                    isLost = true;
                    if (transaction.isCommitting) {
                        eventsBeforeSilentRollback = Math.min(eventsBeforeSilentRollback, interpreter.events.size());
                    }
                }
            }

            @Override
            public void afterCommit() {
                onOutcome.accept(!isLost);
            }

            // The JDBC manager commits even if a callback has marked the transaction, and then reports a rollback
            @Override
            public void afterCompletion(int status) {
                onOutcome.accept(!isLost
                        && (interpreter.shop.usesJpa() ? status == STATUS_COMMITTED : transaction.isCommitting));
            }
        });
    }

    @Override
    public void lock(String key, Callable<?> body) throws Exception {
        body.call();
    }

    @Override
    public void perform(Action effect, long id) {
        if (interpreter.isInTransaction()) {
            interpreter.shop.jdbc.update("insert into card (id) values (?)", id);
            effectsInTransactions.put(id, effect);
        } else {
            effectsOutside.add(effect + " " + (id - interpreter.firstId));
        }
    }

    @Override
    public List<String> finish() {
        long firstId = interpreter.firstId;
        List<String> remains = new ArrayList<>(effectsOutside);
        remains.addAll(interpreter.shop.outside.query(
                "select id from card where id > ? and id < ?",
                (row, index) -> effectsInTransactions.get(row.getLong(1)) + " " + (row.getLong(1) - firstId),
                firstId,
                firstId + Interpreter.IDS_PER_RUN));
        operations.stream()
                .filter(Objects::nonNull)
                .filter(operation -> operation.isUndone() && operation.hasRollback())
                .forEach(undone -> remains.addAll(Starter.describeRollback(undone.id - firstId)));
        return remains;
    }
}

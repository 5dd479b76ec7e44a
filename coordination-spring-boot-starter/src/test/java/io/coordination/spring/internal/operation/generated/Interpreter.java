package io.coordination.spring.internal.operation.generated;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import io.coordination.spring.internal.operation.generated.Scope.Completion;
import io.coordination.spring.internal.operation.generated.Scope.Plain;
import io.coordination.spring.internal.operation.generated.Statement.Action;
import io.coordination.spring.internal.operation.generated.Statement.Block;
import io.coordination.spring.internal.transaction.Shop;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs a program once, on rows of its own. Its {@link Features} are either those of the starter, or their model. */
final class Interpreter {

    static final int IDS_PER_RUN = 10_000;

    private static final AtomicLong RUNS = new AtomicLong(1_000);

    /** What a program does beyond Spring's transactions. */
    interface Features {

        /** Calls the method, and waits for its result. */
        void call(Scope.Call call, Invocation invocation) throws Exception;

        void lock(String key, Callable<?> body) throws Exception;

        /** Publishes a message, sets a timer or changes a state. */
        void perform(Action effect, long id);

        /** Called within a method's transaction, before its body. */
        default void onMethodEntered(@Nullable TransactionStatus status) {}

        default void onMethodReturned() {}

        /** Returns the effects and the rollbacks that remain after the program. */
        List<String> finish();
    }

    /** One call of a method. */
    final class Invocation {
        final long id = nextId();
        private final Scope.Call call;
        private final Block block;
        private final CompletableFuture<String> future = new CompletableFuture<>();

        private Invocation(Scope.Call call, Block block) {
            this.call = call;
            this.block = block;
        }

        void invoke(Declaration declaration, List<String> dependencies, LongConsumer rollback) throws Exception {
            Object result = Methods.call(
                    shop.bean(Methods.class),
                    declaration,
                    new Methods.Request(id, lockKey(call.key()), List.of(lockKey(call.key())), dependencies),
                    new Methods.Code(this::runMethod, rollback));
            if (result instanceof CompletableFuture<?> returned) {
                if (call.completion() == Completion.FAILS_LATER) {
                    future.completeExceptionally(new IllegalStateException("The future fails."));
                }
                future.complete("done");
                try {
                    returned.get();
                } catch (ExecutionException wrapper) {
                    throw wrapper.getCause() instanceof Exception failure ? failure : wrapper;
                }
            }
        }

        private Object runMethod() throws Exception {
            TransactionStatus status = call.declaration().transaction() == Declaration.Transaction.NONE
                    ? null
                    : TransactionAspectSupport.currentTransactionStatus();
            Place inside = status == null
                    ? place
                    : new Place(
                            status,
                            status.isNewTransaction()
                                    ? new OpenTransaction()
                                    : status.hasTransaction() ? place.transaction : null);
            runAt(inside, () -> {
                features().onMethodEntered(status);
                return runBody(block);
            });
            features().onMethodReturned();
            if (call.completion() == Completion.AT_ONCE) {
                future.complete("done");
            }
            return call.declaration().has(Feature.FUTURE) ? future : "done";
        }
    }

    /** @param status null in a callback, and outside any transactional method */
    private record Place(
            @Nullable TransactionStatus status, @Nullable OpenTransaction transaction) {}

    /** The program's own view of a transaction, which does not depend on the code under test. */
    static final class OpenTransaction implements TransactionSynchronization {
        final boolean isReadOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        boolean hasEnded;

        /** Whether Spring has begun to commit, and no callback has prevented that. */
        boolean isCommitting;

        OpenTransaction() {
            TransactionSynchronizationManager.registerSynchronization(this);
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            isCommitting = true;
        }

        @Override
        public void afterCommit() {
            hasEnded = true;
        }

        @Override
        public void afterCompletion(int status) {
            hasEnded = true;
        }
    }

    final Shop shop;
    final long firstId = RUNS.incrementAndGet() * IDS_PER_RUN;

    /** What the program has seen: what each statement has read, returned or thrown, and which callbacks have run. */
    final List<String> events = new ArrayList<>();

    final List<Exception> failures = new ArrayList<>();

    private @Nullable Features features;
    private Place place = new Place(null, null);
    private long lastId = firstId;
    private boolean hasThrownOnce;

    Interpreter(Shop shop) {
        this.shop = shop;
    }

    /** Returns what remains of the program. */
    List<String> run(Block program, Features used) {
        features = used;
        shop.outside.update("insert into account (id) values (?)", firstId);
        try {
            execute(new Block(Plain.CATCH, program));
        } catch (Exception unreachable) {
            throw new IllegalStateException(unreachable);
        }
        List<String> remains = new ArrayList<>(used.finish());
        remains.add("rows " + readRows());
        Methods.forgetCalls();
        HikariPoolMXBean pool = shop.bean(HikariDataSource.class).getHikariPoolMXBean();
        Awaitility.await("The connections of " + program + " with "
                        + used.getClass().getSimpleName())
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> pool.getActiveConnections() == 0);
        return remains;
    }

    boolean hasThrown(Class<?> type) {
        return failures.stream().anyMatch(type::isInstance);
    }

    private Features features() {
        return Objects.requireNonNull(features);
    }

    OpenTransaction transaction() {
        return Objects.requireNonNull(place.transaction);
    }

    boolean isInTransaction() {
        return place.transaction != null && !place.transaction.hasEnded;
    }

    /** Neighboring runs share their keys, so that some locks are new, and some have been used. */
    String lockKey(String key) {
        return key + firstId / (8L * IDS_PER_RUN);
    }

    private long nextId() {
        return ++lastId;
    }

    private void runAt(Place inner, Callable<?> code) throws Exception {
        Place outer = place;
        place = inner;
        try {
            code.call();
        } finally {
            place = outer;
        }
    }

    private boolean runBody(Block block) throws Exception {
        for (Statement statement : block.body()) {
            String name = statement instanceof Block inner ? inner.scope().toString() : statement.toString();
            try {
                execute(statement);
                events.add(name + " returns");
            } catch (Exception failure) {
                failures.add(failure);
                events.add(name + " throws " + failure.getClass().getSimpleName());
                throw failure;
            }
        }
        return true;
    }

    private void execute(Statement statement) throws Exception {
        if (statement instanceof Action action) {
            perform(action);
            return;
        }
        Block block = (Block) statement;
        if (block.scope() instanceof Scope.Call call) {
            features().call(call, new Invocation(call, block));
        } else if (block.scope() instanceof Scope.Lock lock) {
            features().lock(lockKey(lock.key()), () -> runBody(block));
        } else if (block.scope() == Plain.PROGRAM) {
            runBody(block);
        } else if (block.scope() == Plain.CATCH) {
            try {
                runBody(block);
            } catch (Exception caught) {
                events.add("caught");
            }
        } else if (isInTransaction() && TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(
                    new Callback(block, new Place(null, place.transaction)));
        }
    }

    private void perform(Action action) throws Exception {
        boolean mayWrite = place.transaction == null || !place.transaction.isReadOnly;
        switch (action) {
            case INSERT -> {
                if (mayWrite && isInTransaction()) {
                    shop.addAccount(nextId(), 0, () -> {});
                } else if (mayWrite) {
                    shop.jdbc.update("insert into account (id) values (?)", nextId());
                }
            }
            case READ -> {
                if (shop.usesJpa() && isInTransaction() && mayWrite) {
                    shop.entities().flush();
                }
                events.add("reads " + readRows());
            }
            case INSERT_DUPLICATE -> shop.jdbc.update("insert into account (id) values (?)", firstId);
            case SET_ROLLBACK_ONLY -> {
                if (place.status != null && isInTransaction()) {
                    place.status.setRollbackOnly();
                }
            }
            case THROW -> throw new IllegalStateException("The program fails.");
            case THROW_CHECKED -> throw new IOException("The program fails.");
            case THROW_ONCE -> {
                if (!hasThrownOnce) {
                    hasThrownOnce = true;
                    throw new IllegalStateException("The program fails once.");
                }
            }
            case PUBLISH, SET_TIMER, TRANSITION -> {
                try {
                    if (mayWrite) {
                        features().perform(action, nextId());
                    }
                } catch (RuntimeException failure) {
                    // The features have exceptions of their own for a transaction that accepts no statement
                    throw new UnsupportedOperationException(failure);
                }
            }
        }
    }

    private List<Long> readRows() {
        return shop.jdbc.queryForList(
                "select id - ? from account where id > ? and id < ? order by id",
                Long.class,
                firstId,
                firstId,
                firstId + IDS_PER_RUN);
    }

    private final class Callback implements TransactionSynchronization {
        private final Block block;
        private final Place registeredAt;

        Callback(Block block, Place registeredAt) {
            this.block = block;
            this.registeredAt = registeredAt;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            runIf(Plain.BEFORE_COMMIT, "");
        }

        @Override
        public void afterCommit() {
            runIf(Plain.AFTER_COMMIT, "");
        }

        @Override
        public void afterCompletion(int status) {
            runIf(Plain.AFTER_COMPLETION, " with status " + status);
        }

        private void runIf(Plain moment, String detail) {
            if (block.scope() == moment) {
                events.add(moment + " runs" + detail);
                try {
                    runAt(registeredAt, () -> runBody(block));
                } catch (Exception failure) {
                    Objects.requireNonNull(registeredAt.transaction).isCommitting &= moment != Plain.BEFORE_COMMIT;
                    // Spring would take an UnexpectedRollbackException for its own, and leave the transaction open
                    throw new IllegalStateException(failure);
                }
            }
        }
    }
}

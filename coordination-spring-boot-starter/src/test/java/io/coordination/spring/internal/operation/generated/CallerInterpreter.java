package io.coordination.spring.internal.operation.generated;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_DEFAULT;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.operation.generated.ConcurrentRun.Attempt;
import io.coordination.spring.internal.operation.generated.ConcurrentRun.OperationCall;
import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import io.coordination.spring.internal.operation.generated.Declaration.Transaction;
import io.coordination.spring.internal.operation.generated.Ledger.Fact;
import io.coordination.spring.internal.transaction.Shop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.CannotCreateTransactionException;

/** Runs the steps of one caller on an instance. */
final class CallerInterpreter {

    @SuppressWarnings("serial")
    static final class PlannedFailure extends RuntimeException {}

    private final ConcurrentRun run;
    private final Shop shop;
    private final Set<Step> thrownOnce =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
    private volatile boolean hasLostLease;

    CallerInterpreter(ConcurrentRun run, Shop shop) {
        this.run = run;
        this.shop = shop;
    }

    void runAndCatch(Step step, @Nullable Attempt saga) {
        try {
            run(step, saga);
        } catch (Exception failure) {
            run.judge(failure, hasLostLease);
        }
    }

    private @Nullable Object runAll(List<Step> steps, @Nullable Attempt saga) throws Exception {
        for (Step step : steps) {
            run(step, saga);
        }
        return "done";
    }

    private void run(Step step, @Nullable Attempt saga) throws Exception {
        switch (step) {
            case Step.Call call -> call(call, saga);
            case Step.Catch(Step caught) -> runAndCatch(caught, saga);
            case Step.Lease(boolean isBound, int account, List<Step> body) -> {
                if (isBound) {
                    locks().call(resource(account), _ -> runAll(body, saga));
                } else {
                    try (var _ = locks().acquire(resource(account))) {
                        runAll(body, saga);
                    }
                }
            }
            case Step.Futures(List<Step.Call> calls) -> {
                List<CompletableFuture<?>> started = new ArrayList<>();
                try {
                    for (Step.Call call : calls) {
                        started.add((CompletableFuture<?>) call(call, saga));
                    }
                } finally {
                    CompletableFuture.allOf(started.toArray(CompletableFuture[]::new))
                            .join();
                }
            }
            case Step.Mono(int account) ->
                shop.bean(Methods.class)
                        .mono(resource(account).key(), () -> run.occupy(shop, List.of(account), null))
                        .block();
            case Step.Deposit deposit -> {
                if (isActualTransactionActive()) {
                    deposit(deposit);
                } else {
                    shop.transaction(ISOLATION_DEFAULT).executeWithoutResult(_ -> deposit(deposit));
                }
            }
            case Step.Meet _ -> run.meeting.await();
            case Step.Throw(boolean isOnce) -> {
                if (!isOnce || thrownOnce.add(step)) {
                    throw new PlannedFailure();
                }
            }
        }
    }

    private Object call(Step.Call call, @Nullable Attempt saga) throws Exception {
        Declaration declaration = call.declaration();
        OperationCall operation = new OperationCall(call, saga, isActualTransactionActive());
        if (declaration.has(Feature.OPERATION)) {
            run.operations.add(operation);
            if (operation.isInTransaction) {
                Ledger.within(shop).add(Fact.CALLED, operation.id);
            }
        }
        Callable<?> body = () -> {
            operation.hasBegun = true;
            return declaration.has(Feature.FUTURE)
                    ? run.start(() -> {
                        run.occupy(shop, call.accounts(), declaration.has(Feature.KEY) ? call.key() : null);
                        return runAll(call.body(), null);
                    })
                    : declaration.has(Feature.OPERATION) ? attempt(operation) : runAll(call.body(), saga);
        };
        List<String> locks =
                call.accounts().stream().map(account -> resource(account).key()).toList();
        try {
            Object result = Methods.call(
                    shop.bean(Methods.class),
                    declaration,
                    new Methods.Request(operation.id, "key" + call.key(), locks, List.of()),
                    new Methods.Code(body, id -> Ledger.outside(shop).add(Fact.UNDONE, id)));
            return result instanceof CompletableFuture<?> future
                    ? future.whenComplete((_, failure) -> operation.hasFailed = failure != null)
                    : result;
        } catch (Exception failure) {
            // Spring begins a transaction within the operation's body
            if (failure instanceof CannotCreateTransactionException) {
                operation.hasBegun = true;
            }
            operation.hasFailed = true;
            throw failure;
        }
    }

    private @Nullable Object attempt(OperationCall operation) throws Exception {
        Declaration declaration = operation.step.declaration();
        if (declaration.has(Feature.DURABLE)
                && !declaration.has(Feature.NO_ROLLBACK)
                && declaration.transaction() == Transaction.REQUIRED
                && operation.saga == null
                && !operation.isInTransaction) {
            Ledger.outside(shop).add(Fact.BEGUN, operation.id);
            Ledger.within(shop).add(Fact.DONE, operation.id);
        }
        operation.lastAttempt = new Attempt(operation);
        return runAll(operation.step.body(), operation.lastAttempt);
    }

    private void deposit(Step.Deposit deposit) {
        long id = run.accounts.get(deposit.account());
        shop.deposit(id, () -> {
            if (deposit.losesLease()) {
                loseLease(deposit.account());
            }
        });
        Ledger.within(shop).add(Fact.DEPOSIT, id);
    }

    /** Gives the rival time for its deposit, but not forever, as it may have to wait for this caller's transaction. */
    private void loseLease(int account) {
        hasLostLease = true;
        run.hasLostLease = true;
        locks().revoke(resource(account));
        CountDownLatch deposited = new CountDownLatch(1);
        Step rival = new Step.Lease(true, account, List.of(new Step.Deposit(account, false)));
        var unused = run.start(() -> {
            new CallerInterpreter(run, run.rivalOf(shop)).runAndCatch(rival, null);
            deposited.countDown();
            return null;
        });
        try {
            boolean _ = deposited.await(200, MILLISECONDS);
        } catch (InterruptedException cancelled) {
            throw new PlannedFailure();
        }
    }

    private Resource resource(int account) {
        return Resource.of(Methods.LOCK, run.accounts.get(account).toString());
    }

    private DistributedLockManager locks() {
        return shop.bean(DistributedLockManager.class);
    }
}

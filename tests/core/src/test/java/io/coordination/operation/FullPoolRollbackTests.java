package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.Transactions;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.operation.OperationSurroundings.Scope;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.operation.internal.OperationTransactions;
import io.coordination.test.VirtualTime;
import io.coordination.time.Scheduler;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A full connection pool only delays a rollback. Each rollback here has a single attempt. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FullPoolRollbackTests {

    private static final class Pool implements Surrounding, OperationTransactions {
        @Override
        public Scope enter() {
            return Scope.NONE;
        }

        @Override
        public Transactions transactions() {
            return this;
        }

        @Override
        public @Nullable Runnable join(Runnable onSavepointRollback, Consumer<Boolean> onCompletion) {
            return null;
        }

        @Override
        public @Nullable PoolCheck findPoolCheck() {
            return null;
        }

        @Override
        public boolean isPoolExhausted(Throwable failure) {
            return failure instanceof SQLTransientConnectionException;
        }
    }

    private final VirtualTime time = new VirtualTime();
    private final AtomicInteger requests = new AtomicInteger();
    private final List<String> log = new CopyOnWriteArrayList<>();

    /** Ends each pause for the pool at once, so that only the test moves the time. */
    private final AtomicOperationExecutor executor = oneSlot()
            .surroundings((id, operation) -> new Pool())
            .timeSource(time)
            .scheduler(new Scheduler() {
                @Override
                public Scheduled at(long when, Runnable action) {
                    if (when - time.now().nanos() > RollbackStack.POOL_PAUSE.toNanos()) {
                        return time.at(when, action);
                    }
                    new Thread(action).start();
                    return () -> {};
                }

                @Override
                public void close() {}
            })
            .build();

    @AfterEach
    void close() {
        executor.close();
    }

    @Test
    void retryWaitsForTheRollback() throws Exception {
        executor.execute(Operation.of("sale", context -> {
                    context.execute(withRefund(
                            Operation.of("charge", nested -> log.add("charge")), () -> requests.incrementAndGet() > 5));
                    return context.attempt() > 1 || decline();
                })
                .withOptions(options -> options.withRetries(1, Duration.ZERO)));

        assertThat(log).containsExactly("charge", "refund", "charge");
    }

    @Test
    void outerBodyWaitsForTheRollbackOfAFailedStep() throws Exception {
        executor.execute(Operation.of("sale", context -> {
            assertThatIllegalStateException()
                    .isThrownBy(() -> context.execute(declinedCharge(() -> requests.incrementAndGet() > 5)));
            return log.add("invoice");
        }));

        assertThat(log).containsExactly("refund", "invoice");
    }

    @Test
    void timeoutReleasesACallerThatHoldsTheConnection() throws Exception {
        Thread caller = Thread.currentThread();
        CompletableFuture<Boolean> isReturned = new CompletableFuture<>();
        Operation<Boolean> charge = declinedCharge(() -> {
            if (Thread.currentThread().equals(caller)) {
                time.advance(Duration.ofSeconds(2));
                return false;
            }
            return isReturned.join();
        });

        OperationHandle<Boolean> sale = executor.start(Operation.of("sale", context -> context.execute(charge))
                .withTimeout(SECOND)
                .withRollback(context -> log.add("undo sale")));
        isReturned.complete(true);

        assertThat(awaitReport(sale).outcome()).isEqualTo(OperationOutcome.TIMED_OUT);
        assertThat(log).containsExactly("refund", "undo sale");
    }

    @Test
    void rollbackFailsAfterTenMinutes() throws Exception {
        OperationHandle<Boolean> charge = executor.submit(declinedCharge(() -> {
            requests.incrementAndGet();
            time.advance(Duration.ofMinutes(1));
            return false;
        }));

        assertThat(awaitReport(charge).rollbacks())
                .singleElement()
                .extracting(RollbackReport::failure)
                .isInstanceOf(SQLTransientConnectionException.class);
        assertThat(requests).hasValue(10);
    }

    private Operation<Boolean> declinedCharge(BooleanSupplier hasConnection) {
        return withRefund(Operation.of("charge", context -> decline()), hasConnection);
    }

    private static boolean decline() {
        throw new IllegalStateException("The card is declined.");
    }

    private Operation<Boolean> withRefund(Operation<Boolean> charge, BooleanSupplier hasConnection) {
        return charge.withOptions(options -> options.withRollbackAttempts(1)).withRollback(context -> {
            if (!hasConnection.getAsBoolean()) {
                throw new SQLTransientConnectionException("The pool is full.");
            }
            log.add("refund");
        });
    }
}

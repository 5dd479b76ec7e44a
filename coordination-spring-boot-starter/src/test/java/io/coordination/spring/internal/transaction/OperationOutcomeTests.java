package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.SpringTransactions;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationCancelledException;
import io.coordination.operation.OperationContext;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationTimeoutException;
import io.coordination.spring.internal.transaction.Shop.Access;
import io.coordination.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.platform.commons.util.ExceptionUtils;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** However a body ends, its rows, its messages, its rollback and its caller agree. The executors have a virtual clock. */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class OperationOutcomeTests {

    private static final Resource SALE = Resource.named("sale");
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration PAST_TIMEOUT = Duration.ofMinutes(1);

    /** The sale that is running. */
    private static final AtomicReference<Sale> CURRENT = new AtomicReference<>();

    private static final Queue<Long> REFUNDS = new ConcurrentLinkedQueue<>();
    private static final Queue<Long> RECEIVED = new ConcurrentLinkedQueue<>();

    /** The ways in which a body ends, after it has written a row and published a message. */
    private enum Ending {
        RETURN(null),
        EXCEPTION(IllegalStateException.class),
        LATE_RETURN(OperationTimeoutException.class),
        INTERRUPT(OperationTimeoutException.class),
        CANCELLATION(OperationCancelledException.class),
        SHUTDOWN(OperationCancelledException.class),
        LOST_LEASE(LeaseLostException.class),
        TIMEOUT_DURING_COMMIT(null),
        CANCELLATION_DURING_COMMIT(null),
        CLOSE_DURING_COMMIT(null),
        TIMEOUT_AFTER_COMMIT(null),
        LOST_LEASE_AFTER_COMMIT(null),
        EXCEPTION_AFTER_COMMIT(null),
        FAILED_COMMIT(IllegalStateException.class),
        REPEATED_AFTER_FAILED_COMMIT(null),
        TIMEOUT_AFTER_FAILED_COMMIT(OperationTimeoutException.class);

        private final @Nullable Class<? extends Throwable> failure;

        Ending(@Nullable Class<? extends Throwable> failure) {
            this.failure = failure;
        }
    }

    static class Sales {

        @AtomicOperation(name = "plain", rollback = "refund")
        @Transactional
        public String sell(long id) throws InterruptedException {
            return CURRENT.get().body();
        }

        @AtomicOperation(name = "locked", rollback = "refund")
        @WithLock(name = "sale")
        @Transactional
        public String sellLocked(long id) throws InterruptedException {
            return sell(id);
        }

        @AtomicOperation(name = "durable", rollback = "refund", durable = true)
        @Transactional
        public String sellDurably(long id) throws InterruptedException {
            return CURRENT.get().body();
        }

        @AtomicOperation(name = "durable-locked", rollback = "refund", durable = true)
        @WithLock(name = "sale")
        @Transactional
        public String sellDurablyLocked(long id) throws InterruptedException {
            return CURRENT.get().body();
        }

        @AtomicOperation(name = "staged", rollback = "refund")
        @Transactional
        public CompletableFuture<String> sellWithStage(long id) throws InterruptedException {
            return CompletableFuture.completedFuture(CURRENT.get().body());
        }

        public void refund(long id) {
            REFUNDS.add(id);
        }

        @CausalListener(topic = "sales", oncePerApplication = true, key = "'all'")
        public void onSale(Long id) {
            RECEIVED.add(id);
        }
    }

    /** A conflict in the commit, after which the advice of {@link Setup} repeats the transaction. */
    private static final class Conflict extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Configuration(proxyBeanMethods = false)
    static class Setup {

        /** Each sale has an executor of its own, which it may shut down. */
        @Bean
        HotSwappableTargetSource executors() {
            return new HotSwappableTargetSource(AtomicOperationExecutor.create());
        }

        @Bean
        AtomicOperationExecutor executor(HotSwappableTargetSource executors) {
            return ProxyFactory.getProxy(AtomicOperationExecutor.class, executors);
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor repeatAfterConflict() {
            NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
                try {
                    return ((ProxyMethodInvocation) call).invocableClone().proceed();
                } catch (Conflict conflict) {
                    return call.proceed();
                }
            });
            advisor.setMappedName("sell*");
            advisor.setClassFilter(Sales.class::isAssignableFrom);
            advisor.setOrder(Ordered.LOWEST_PRECEDENCE - 1);
            return advisor;
        }
    }

    @FunctionalInterface
    private interface Call {
        String sell(long id) throws Exception;
    }

    /** One call of an operation. */
    private static final class Sale {

        private final long id = Shop.newId();
        private final VirtualTime time = new VirtualTime();
        private final Shop shop;
        private final Ending ending;
        private final AtomicOperationExecutor executor;
        private Runnable beforeReturn = () -> {};
        private int transactions;
        private @Nullable String result;
        private @Nullable Throwable failure;

        Sale(Shop shop, Ending ending) {
            this.shop = shop;
            this.ending = ending;
            this.executor = new OperationExecutorBuilder()
                    .timeSource(time)
                    .scheduler(time)
                    .shutDownTimeout(SHUTDOWN_TIMEOUT)
                    .locks(shop.bean(DistributedLockManager.class))
                    .surroundings(shop.bean(SpringTransactions.class))
                    .build();
            ((AtomicOperationExecutor) shop.bean(HotSwappableTargetSource.class).swap(executor)).close();
            CURRENT.set(this);
        }

        Sale run(Call call) {
            failure = catchThrowable(() -> result = call.sell(id));
            Shop.await(() -> executor.operations().isEmpty());
            return this;
        }

        String body() throws InterruptedException {
            OperationContext context = executor.current().orElseThrow();
            shop.addAccount(id, 1, () -> {});
            shop.bean(CrossInstanceSynchronizer.class).publish("sales", id);
            Runnable cancel = () -> executor.find(context.id()).orElseThrow().cancel("the test");
            Runnable timeOut = () -> time.advance(PAST_TIMEOUT);
            switch (ending) {
                case RETURN -> beforeReturn.run();
                case EXCEPTION -> fail();
                case LATE_RETURN -> timeOut.run();
                case INTERRUPT -> {
                    timeOut.run();
                    new CountDownLatch(1).await();
                }
                case CANCELLATION -> cancel.run();
                case SHUTDOWN -> {
                    assertThat(executor.shutDown()).isNotDone();
                    time.advance(SHUTDOWN_TIMEOUT.multipliedBy(2));
                }
                case LOST_LEASE -> loseLease(context);
                case TIMEOUT_DURING_COMMIT -> duringCommit(timeOut);
                case CANCELLATION_DURING_COMMIT -> duringCommit(cancel);
                case CLOSE_DURING_COMMIT -> duringCommit(executor::close);
                case TIMEOUT_AFTER_COMMIT -> afterCommit(timeOut);
                case LOST_LEASE_AFTER_COMMIT -> afterCommit(() -> loseLease(context));
                case EXCEPTION_AFTER_COMMIT -> afterCommit(Sale::fail);
                case FAILED_COMMIT -> duringCommit(Sale::fail);
                case REPEATED_AFTER_FAILED_COMMIT -> conflictOnceAndThen(() -> {});
                case TIMEOUT_AFTER_FAILED_COMMIT -> conflictOnceAndThen(timeOut);
            }
            return "sold";
        }

        private static void fail() {
            throw new IllegalStateException("The sale has failed.");
        }

        private void conflictOnceAndThen(Runnable secondTime) {
            if (++transactions > 1) {
                secondTime.run();
            } else {
                duringCommit(() -> {
                    throw new Conflict();
                });
            }
        }

        /** Waits on another thread, because the loss may interrupt this one. */
        private void loseLease(OperationContext context) {
            Lease lease = context.lease().orElseThrow();
            CompletableFuture.runAsync(() -> {
                        assertThat(shop.bean(DistributedLockManager.class).revoke(SALE))
                                .isPresent();
                        Shop.await(() -> lease.state() == LeaseState.LOST
                                && (ending != Ending.LOST_LEASE || context.isCancelled()));
                    })
                    .join();
        }

        private static void duringCommit(Runnable action) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    action.run();
                }
            });
        }

        private static void afterCommit(Runnable action) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    action.run();
                }
            });
        }

        boolean isSaved() {
            return shop.hasRow("account where id = ?", id);
        }

        void assertOneOutcome(String route) {
            String cell = ending + ", " + route;
            Class<? extends Throwable> expected = ending.failure;
            if (expected == null) {
                assertThat(failure).as(cell).isNull();
                assertThat(result).as(cell).isEqualTo("sold");
            } else {
                assertThat(failure).as(cell).isInstanceOf(expected);
                Shop.await(() -> REFUNDS.contains(id));
            }
            assertThat(isSaved()).as("saved: " + cell).isEqualTo(expected == null);
            assertThat(REFUNDS.contains(id)).as("refunded: " + cell).isEqualTo(expected != null);
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL, JDBC", "POSTGRESQL, JPA", "MARIADB, JDBC", "MYSQL, JPA"},
            embeddedOnly = "POSTGRESQL")
    void rowsMessagesRollbackAndCallerAgree(Server server, Access access, CapturedOutput output) {
        RECEIVED.clear();
        try (Shop shop = Shop.start(
                server.createDatabase(),
                access,
                List.of(Setup.class, Sales.class),
                "coordination.messages.topics.sales.publish=durable")) {
            assertThat(output).contains("sellLocked", "after InterruptedException", "rollbackFor", "noRollbackFor");
            Sales sales = shop.bean(Sales.class);
            Map<String, Call> routes = Map.of(
                    "plain", sales::sell,
                    "locked", sales::sellLocked,
                    "durable", sales::sellDurably,
                    "durable and locked", sales::sellDurablyLocked,
                    "with a stage",
                            id -> sales.sellWithStage(id)
                                    .handle(OperationOutcomeTests::unwrap)
                                    .join()
                                    .call());
            List<Long> saved = new ArrayList<>();
            for (Ending ending : Ending.values()) {
                routes.forEach((route, call) -> {
                    if (route.contains("locked") || !ending.name().startsWith("LOST_LEASE")) {
                        Sale sale = new Sale(shop, ending).run(call);
                        sale.assertOneOutcome(route);
                        if (sale.isSaved()) {
                            saved.add(sale.id);
                        }
                    }
                });
            }
            shop.bean(CrossInstanceSynchronizer.class).publish("sales", 0L);
            Shop.await(() -> RECEIVED.contains(0L) && RECEIVED.containsAll(saved));
            assertThat(RECEIVED).hasSize(saved.size() + 1);

            callersTransactionDoesNotKeepALateSale(shop, sales);
            otherTransactionIsKept(shop, sales);
            committedCheckedExceptionWarns(shop, sales, output);
        }
    }

    private static Callable<String> unwrap(@Nullable String value, @Nullable Throwable failure) {
        return () -> {
            if (failure instanceof Exception exception) {
                throw exception;
            }
            return value;
        };
    }

    private static void callersTransactionDoesNotKeepALateSale(Shop shop, Sales sales) {
        Sale sale = new Sale(shop, Ending.LATE_RETURN).run(id -> {
            shop.inTransaction(
                    () -> assertThatThrownBy(() -> sales.sell(id)).isInstanceOf(OperationTimeoutException.class));
            return "caught";
        });

        assertThat(sale.failure).isInstanceOf(UnexpectedRollbackException.class);
        assertThat(sale.isSaved()).isFalse();
        assertThat(REFUNDS).contains(sale.id);
    }

    private static void otherTransactionIsKept(Shop shop, Sales sales) {
        long audit = Shop.newId();
        TransactionTemplate separate = shop.transaction(TransactionDefinition.ISOLATION_DEFAULT);
        separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        Sale sale = new Sale(shop, Ending.RETURN);
        sale.beforeReturn = () -> separate.executeWithoutResult(status -> {
            shop.addAccount(audit, 0, () -> {});
            sale.time.advance(PAST_TIMEOUT);
        });

        sale.run(sales::sell);

        assertThat(sale.isSaved()).isFalse();
        assertThat(shop.hasRow("account where id = ?", audit)).isTrue();
    }

    /** Kotlin and Lombok throw checked exceptions that the startup cannot see. */
    private static void committedCheckedExceptionWarns(Shop shop, Sales sales, CapturedOutput output) {
        Sale sale = new Sale(shop, Ending.RETURN);
        sale.beforeReturn = () -> ExceptionUtils.throwAsUncheckedException(new IOException("No paper."));

        sale.run(sales::sell);

        assertThat(sale.isSaved()).isTrue();
        assertThat(output).contains("plain is undone after a java.io.IOException");
    }
}

package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationRejectedException;
import io.coordination.spring.internal.lock.TransactionTests;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@Tag("aop")
@Tag("integration")
class OperationWithOtherAdviceTests {

    @Test
    void transactionRunsEntirelyWithinTheOperation() {
        OperationContexts.withDatabaseAnd(TransactionsFirst.class, TransactionTests.Probe.class, Worker.class)
                .run(app -> {
                    Worker worker = app.getBean(Worker.class);
                    worker.transactional();
                    assertThat(worker.events())
                            .containsExactly(
                                    "transactional:before the transaction",
                                    "in a transaction",
                                    "committed within the operation");
                    assertThatThrownBy(worker::failInTransaction).hasMessage("failed");
                    assertThat(worker.events())
                            .endsWith("rolled back within the operation", "undone, in a transaction: false");
                });
    }

    @Test
    void asyncMethodWaitsForSlotOnTaskExecutorThread() {
        OperationContexts.with(AsyncConfiguration.class, Worker.class)
                .withPropertyValues(OperationContexts.ONE_SLOT)
                .withConfiguration(AutoConfigurations.of(TaskExecutionAutoConfiguration.class))
                .run(app -> {
                    Worker worker = app.getBean(Worker.class);
                    CompletableFuture<Void> work = new CompletableFuture<>();
                    CompletableFuture<Void> first = worker.occupyExecutionSlot(work);
                    CompletableFuture<String> result = worker.runAsync();
                    AtomicOperationExecutor executor = app.getBean(AtomicOperationExecutor.class);
                    await().until(() -> executor.operations().size() == 2);
                    assertThat(result).isNotDone();
                    work.complete(null);
                    first.join();
                    assertThat(result.join()).startsWith("task-");
                });
    }

    @Test
    void eachRetryAttemptIsUndoneBeforeTheNext() {
        OperationContexts.with(RetryConfiguration.class, Worker.class).run(app -> {
            Worker worker = app.getBean(Worker.class);
            worker.retried();
            assertThat(worker.events().stream().map(event -> event.startsWith("Worker.retried") ? "ran" : event))
                    .containsExactly("ran", "undone", "ran", "undone", "ran");
            assertThat(worker.events().stream().filter(event -> event.startsWith("Worker.retried")))
                    .doesNotHaveDuplicates();
        });
    }

    @Test
    void cacheLookupHappensWithinTheOperation() {
        OperationContexts.with(CacheConfiguration.class, Worker.class).run(app -> {
            Worker worker = app.getBean(Worker.class);
            assertThat(worker.cached("a")).isEqualTo("value of a");
            assertThat(worker.cached("a")).isEqualTo("value of a");
            assertThat(worker.events()).containsExactly("computed a");

            app.getBean(AtomicOperationExecutor.class).shutDown().join();
            assertThatThrownBy(() -> worker.cached("a")).isInstanceOf(OperationRejectedException.class);
        });
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    static class AsyncConfiguration {}

    @Configuration(proxyBeanMethods = false)
    @EnableResilientMethods
    static class RetryConfiguration {}

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    static class CacheConfiguration {

        @Bean
        ConcurrentMapCacheManager cacheManager() {
            return new ConcurrentMapCacheManager("values");
        }
    }

    /**
     * Registers the transaction advice before the starter's advice, so that it would be the outer advice if both had
     * the same order.
     */
    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement
    static class TransactionsFirst {}

    static class Worker {

        private final AtomicOperationExecutor executor;
        private final List<String> events = new CopyOnWriteArrayList<>();

        Worker(AtomicOperationExecutor executor) {
            this.executor = executor;
        }

        List<String> events() {
            return events;
        }

        private String id() {
            return executor.current().orElseThrow().id();
        }

        private void recordTransactionOutcome() {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    String outcome = status == STATUS_COMMITTED ? "committed" : "rolled back";
                    events.add(outcome + (executor.counts().running() == 1 ? " within the operation" : " too late"));
                }
            });
        }

        @AtomicOperation(name = "transactional", id = "@probe.moment()")
        @Transactional
        public void transactional() {
            events.add(id());
            events.add("in a transaction");
            recordTransactionOutcome();
        }

        @AtomicOperation(rollback = "privateUndo")
        @Transactional
        public void failInTransaction() {
            recordTransactionOutcome();
            throw new IllegalStateException("failed");
        }

        private void privateUndo() {
            events.add("undone, in a transaction: " + TransactionSynchronizationManager.isActualTransactionActive());
        }

        @AtomicOperation
        CompletableFuture<Void> occupyExecutionSlot(CompletableFuture<Void> work) {
            return work;
        }

        @Async
        @AtomicOperation
        CompletableFuture<String> runAsync() {
            return CompletableFuture.completedFuture(Thread.currentThread().getName());
        }

        @Retryable(maxRetries = 2, delay = 1)
        @AtomicOperation(rollback = "undo")
        void retried() {
            events.add(id());
            if (events.size() < 4) {
                throw new IllegalStateException("again");
            }
        }

        void undo() {
            events.add("undone");
        }

        @AtomicOperation
        @Cacheable("values")
        public String cached(String key) {
            events.add("computed " + key);
            return "value of " + key;
        }
    }
}

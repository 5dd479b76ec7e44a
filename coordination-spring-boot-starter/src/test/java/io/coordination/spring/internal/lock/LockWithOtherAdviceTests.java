package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.Positive;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

@Tag("aop")
class LockWithOtherAdviceTests {

    @Test
    void asyncMethodAcquiresLockOnExecutorThread() {
        LockContext.with(AsyncConfiguration.class, Worker.class)
                .withConfiguration(AutoConfigurations.of(TaskExecutionAutoConfiguration.class))
                .run(app -> {
                    DistributedLockManager locks = app.getBean(DistributedLockManager.class);
                    CompletableFuture<String> result;
                    try (Lease otherLease = locks.acquire(Resource.named("worker"))) {
                        result = app.getBean(Worker.class).runAsync();
                        await().until(() -> locks.locks().get(0).waiting() == 1);
                        otherLease.ensureHeld();
                        assertThat(result).isNotDone();
                    }
                    assertThat(result.join())
                            .isNotEqualTo(Thread.currentThread().getName())
                            .isEqualTo(app.getBean(Worker.class).holders().get(0));
                });
    }

    @Test
    void eachRetryAttemptReacquiresTheLock() {
        LockContext.with(RetryConfiguration.class, Worker.class).run(app -> {
            app.getBean(Worker.class).runWithRetries();
            assertThat(app.getBean(Worker.class).tokens()).hasSize(3).doesNotHaveDuplicates();
            assertThat(app.getBean(DistributedLockManager.class).locks()).isEmpty();
        });
    }

    @Test
    void argumentsAreValidatedBeforeLockIsAcquired() {
        LockContext.with(ValidatedService.class)
                .withConfiguration(AutoConfigurations.of(ValidationAutoConfiguration.class))
                .run(app -> {
                    DistributedLockManager locks = app.getBean(DistributedLockManager.class);
                    ValidatedService service = app.getBean(ValidatedService.class);
                    assertThat(service.pay(5)).isEqualTo("paid under \"till\"");
                    try (Lease otherLease = locks.acquire(Resource.named("till"))) {
                        assertThatThrownBy(() -> service.pay(-1)).isInstanceOf(ConstraintViolationException.class);
                        otherLease.ensureHeld();
                    }
                });
    }

    @ParameterizedTest
    @CsvSource({"-1, false", "1, true"})
    void orderDecidesWhetherAdviceRunsUnderTheLock(int offset, boolean isLocked) {
        List<Boolean> seenByAdvice = new CopyOnWriteArrayList<>();
        AtomicReference<DistributedLockManager> locks = new AtomicReference<>();
        MethodInterceptor advice = call -> {
            seenByAdvice.add(locks.get().current().isPresent());
            return call.proceed();
        };
        DefaultPointcutAdvisor advisor =
                new DefaultPointcutAdvisor(AnnotationMatchingPointcut.forMethodAnnotation(WithLock.class), advice);
        advisor.setOrder(WithLock.ORDER + offset);

        LockContext.with(ValidatedService.class)
                .withPropertyValues("spring.application.name=shop")
                .withBean(Advisor.class, () -> advisor, bean -> bean.setRole(BeanDefinition.ROLE_INFRASTRUCTURE))
                .run(app -> {
                    locks.set(app.getBean(DistributedLockManager.class));
                    app.getBean(ValidatedService.class).pay(5);
                });

        assertThat(seenByAdvice).containsExactly(isLocked);
    }

    @org.springframework.validation.annotation.Validated
    static class ValidatedService {

        private final DistributedLockManager locks;

        ValidatedService(DistributedLockManager locks) {
            this.locks = locks;
        }

        @WithLock(name = "till", waitAtMost = "0s")
        String pay(@Positive int amount) {
            return "paid under " + locks.current().map(Lease::resource).orElseThrow();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    static class AsyncConfiguration {}

    @Configuration(proxyBeanMethods = false)
    @EnableResilientMethods
    static class RetryConfiguration {}

    static class Worker {

        private final DistributedLockManager locks;
        private final List<String> holders = new CopyOnWriteArrayList<>();
        private final List<Long> tokens = new CopyOnWriteArrayList<>();

        Worker(DistributedLockManager locks) {
            this.locks = locks;
        }

        List<String> holders() {
            return holders;
        }

        List<Long> tokens() {
            return tokens;
        }

        @Async
        @WithLock("worker")
        CompletableFuture<String> runAsync() {
            holders.add(locks.current().orElseThrow().holder().thread());
            return CompletableFuture.completedFuture(Thread.currentThread().getName());
        }

        @Retryable(maxRetries = 2, delay = 1)
        @WithLock("worker")
        void runWithRetries() {
            tokens.add(locks.current().orElseThrow().token().value());
            if (tokens.size() < 3) {
                throw new IllegalStateException("again");
            }
        }
    }
}

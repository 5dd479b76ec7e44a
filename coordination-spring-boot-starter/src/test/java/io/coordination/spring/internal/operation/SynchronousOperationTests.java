package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.DependencyFailedException;
import io.coordination.operation.OperationContext;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationRejectedException.Reason;
import io.coordination.operation.OperationStatus;
import io.coordination.operation.OperationTimeoutException;
import io.coordination.operation.Priority;
import io.coordination.operation.WhenDuplicate;
import io.coordination.spring.internal.lock.LockContext;
import io.coordination.spring.method.CallInterruptedException;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.AliasFor;

@Tag("integration")
public class SynchronousOperationTests {

    @Test
    void methodRunsAsOperationOnCallersThread() {
        run((app, desk, executor) -> {
            OperationStatus status = (OperationStatus) desk.plain(() -> {
                assertThat(executor.current()).map(OperationContext::name).contains("Desk.plain");
                return executor.operations().get(0);
            });
            assertThat(status.thread()).isEqualTo(Thread.currentThread().getName());
            assertThat(status.priority()).isEqualTo(Priority.MEDIUM);
            assertThat(executor.operations()).isEmpty();
        });
    }

    @Test
    void annotationAttributesAreApplied() {
        run((app, desk, executor) -> {
            OperationStatus status = (OperationStatus)
                    desk.described("7", () -> executor.operations().get(0));
            assertThat(status.id()).isEqualTo("described:7");
            assertThat(status.name()).isEqualTo("described");
            assertThat(status.key()).isEqualTo("customer-7");
            assertThat(status.priority()).isEqualTo(Priority.HIGH);
            assertThat(((OperationContext)
                                    desk.described("8", () -> executor.current().orElseThrow()))
                            .name())
                    .isEqualTo("described");
        });
    }

    @Test
    void defaultsComeFromCustomExecutorBean() {
        LockContext.with(Desk.class, LowPriorityExecutorConfiguration.class)
                .withPropertyValues("desk.timeout=1h")
                .run(app -> {
                    Desk desk = app.getBean(Desk.class);
                    AtomicOperationExecutor executor = app.getBean(AtomicOperationExecutor.class);
                    Callable<Priority> priority =
                            () -> executor.operations().get(0).priority();
                    assertThat(desk.plain(priority)).isEqualTo(Priority.LOW);
                    assertThat(desk.described("7", priority)).isEqualTo(Priority.HIGH);
                });
    }

    @Test
    void methodsWithSameKeyRunSequentially() {
        LockContext.with(Desk.class, LowPriorityExecutorConfiguration.class)
                .withPropertyValues("desk.timeout=1h")
                .run(app -> {
                    Desk desk = app.getBean(Desk.class);
                    AtomicOperationExecutor executor = app.getBean(AtomicOperationExecutor.class);
                    CountDownLatch started = new CountDownLatch(1);
                    CountDownLatch release = new CountDownLatch(1);
                    CompletableFuture<Object> first =
                            OperationContexts.callOnOtherThread(() -> desk.described("7", () -> {
                                started.countDown();
                                release.await();
                                return "first";
                            }));
                    started.await();
                    CompletableFuture<Object> second = OperationContexts.callOnOtherThread(() -> desk.runWithKey(
                            "customer-7", () -> executor.counts().running()));
                    assertThat(desk.runWithKey("customer-8", () -> "concurrent"))
                            .isEqualTo("concurrent");
                    await().until(() -> executor.operations().size() == 2);
                    assertThat(executor.operations())
                            .extracting(OperationStatus::key)
                            .containsExactly("customer-7", "customer-7");
                    assertThat(second).isNotDone();
                    release.countDown();
                    assertThat(second.join()).isEqualTo(1);
                    assertThat(first.join()).isEqualTo("first");
                });
    }

    @Test
    void timeoutComesFromAnnotation() {
        run((app, desk, executor) -> {
            assertThat(desk.plain(() -> executor.current()
                            .orElseThrow()
                            .remaining()
                            .orElseThrow()
                            .toSeconds()))
                    .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.LONG)
                    .isBetween(1L, 30L);
            assertThat(desk.described(
                            "7",
                            () -> executor.current()
                                    .orElseThrow()
                                    .remaining()
                                    .orElseThrow()
                                    .toMinutes()))
                    .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.LONG)
                    .isBetween(50L, 60L);
            assertThat(desk.runWithoutTimeout(
                            () -> executor.current().orElseThrow().remaining().isPresent()))
                    .isEqualTo(false);
        });
    }

    @Test
    void slowMethodIsInterruptedAndTimesOut() {
        run((app, desk, executor) -> {
            assertThatThrownBy(() -> desk.runWithShortTimeout(() -> {
                        new CountDownLatch(1).await();
                        return "";
                    }))
                    .isInstanceOf(OperationTimeoutException.class);
            assertThat(Thread.interrupted()).isFalse();
        });
    }

    @Test
    void exceptionsReachCallerUnchanged() {
        run((app, desk, executor) -> {
            IOException checked = new IOException("checked");
            assertThatThrownBy(() -> desk.plain(() -> {
                        throw checked;
                    }))
                    .isSameAs(checked);
            AssertionError error = new AssertionError("error");
            assertThatThrownBy(() -> desk.plain(() -> {
                        throw error;
                    }))
                    .isSameAs(error);
            InterruptedException interruption = new InterruptedException("thrown by the method");
            assertThatThrownBy(() -> desk.plain(() -> {
                        throw interruption;
                    }))
                    .isSameAs(interruption);
        });
    }

    @Test
    void failedMethodIsRetriedInSameOperation() {
        run((app, desk, executor) -> {
            AtomicInteger attempts = new AtomicInteger();
            List<String> ids = new ArrayList<>();
            assertThat(desk.runWithRetries(() -> {
                        ids.add(executor.current().orElseThrow().id());
                        if (attempts.incrementAndGet() < 3) {
                            throw new IOException("again");
                        }
                        return "third";
                    }))
                    .isEqualTo("third");
            assertThat(ids).hasSize(3).containsOnly(ids.get(0));
        });
    }

    @Test
    void duplicateIdOfUnfinishedOperationIsRejected() {
        run((app, desk, executor) -> assertThatThrownBy(
                        () -> desk.described("7", () -> desk.described("7", () -> "nested")))
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        exception -> assertThat(exception.reason()).isEqualTo(Reason.DUPLICATE)));
    }

    @Test
    void joiningCallReceivesOutcomeOfFirstCall() {
        run((app, desk, executor) -> {
            CountDownLatch started = new CountDownLatch(1);
            CountDownLatch release = new CountDownLatch(1);
            IOException failure = new IOException("shared failure");
            CompletableFuture<Object> first = OperationContexts.callOnOtherThread(() -> desk.joined("7", () -> {
                started.countDown();
                release.await();
                throw failure;
            }));
            started.await();
            Thread[] joiningThread = new Thread[1];
            CompletableFuture<Object> second = OperationContexts.callOnOtherThread(() -> {
                joiningThread[0] = Thread.currentThread();
                return desk.joined("7", () -> "second");
            });
            await().until(() -> joiningThread[0] != null && joiningThread[0].getState() == Thread.State.WAITING);
            release.countDown();
            assertThat(OperationContexts.awaitFailure(first)).isSameAs(failure);
            assertThat(OperationContexts.awaitFailure(second)).isSameAs(failure);
        });
    }

    @Test
    void operationRunsAfterDependencyWithSameId() {
        run((app, desk, executor) -> {
            assertThatThrownBy(() -> desk.after("7", () -> "early"))
                    .isInstanceOfSatisfying(
                            OperationRejectedException.class,
                            exception -> assertThat(exception.reason()).isEqualTo(Reason.UNKNOWN_DEPENDENCY));
            desk.described("7", () -> "first");
            assertThat(desk.after("7", () -> "second")).isEqualTo("second");
            assertThatThrownBy(() -> desk.described("8", () -> {
                        throw new IOException("failed");
                    }))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> desk.after("8", () -> "second")).isInstanceOf(DependencyFailedException.class);
        });
    }

    @Test
    void dependencyIdsCanComeFromExpression() {
        run((app, desk, executor) -> {
            assertThat(desk.afterAll(List.of(), () -> "none")).isEqualTo("none");
            assertThatThrownBy(() -> desk.afterAll(List.of("described:1", "described:2"), () -> "early"))
                    .isInstanceOf(OperationRejectedException.class);
            desk.described("1", () -> "");
            desk.described("2", () -> "");
            assertThat(desk.afterAll(List.of("described:1", "described:2"), () -> "ran"))
                    .isEqualTo("ran");
        });
    }

    @Test
    void nullIdIsRejected() {
        run((app, desk, executor) -> assertThatThrownBy(() -> desk.described(null, () -> "ran"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("The id \"#id\" of the operation \"described\" is null for this call of"));
    }

    @Test
    void nestedCallSharesOuterExecutionSlot() {
        run((app, desk, executor) -> assertThat(desk.plain(() -> desk.described("7", () -> "nested")))
                .isEqualTo("nested"));
    }

    @Test
    void composedAnnotationIsSupported() {
        run((app, desk, executor) ->
                assertThat(desk.runWithComposedAnnotation("7")).isEqualTo("urgent:7"));
    }

    @Test
    void annotatedInterfaceMethodRunsAsOperation() {
        OperationContexts.with(ServiceImpl.class)
                .withPropertyValues("spring.aop.proxy-target-class=false")
                .run(app -> assertThat(app.getBean(Service.class).serve()).isEqualTo("Service.serve"));
        OperationContexts.with(ServiceImpl.class)
                .run(app -> assertThat(app.getBean(Service.class).serve()).isEqualTo("Service.serve"));
    }

    @Test
    void interruptWhileWaitingIsThrownOrPreserved() {
        run((app, desk, executor) -> {
            CountDownLatch started = new CountDownLatch(1);
            CountDownLatch release = new CountDownLatch(1);
            CompletableFuture<Object> first = OperationContexts.callOnOtherThread(() -> desk.plain(() -> {
                started.countDown();
                release.await();
                return "first";
            }));
            started.await();
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> desk.plain(() -> "ran")).isInstanceOf(InterruptedException.class);
            assertThat(Thread.interrupted()).isFalse();
            Thread.currentThread().interrupt();
            assertThatThrownBy(desk::uninterruptible)
                    .isInstanceOf(CallInterruptedException.class)
                    .hasMessageContaining("the turn of the operation \"Desk.uninterruptible\"")
                    .hasMessageContaining("Desk.uninterruptible was not run");
            assertThat(Thread.interrupted()).isTrue();
            release.countDown();
            assertThat(first.join()).isEqualTo("first");
        });
    }

    private static void run(Scenario scenario) {
        OperationContexts.with(Desk.class)
                .withPropertyValues(OperationContexts.ONE_SLOT)
                .withPropertyValues("desk.timeout=1h")
                .run(app -> {
                    assertThat(app).hasNotFailed();
                    scenario.run(app, app.getBean(Desk.class), app.getBean(AtomicOperationExecutor.class));
                });
    }

    private interface Scenario {
        void run(AssertableApplicationContext app, Desk desk, AtomicOperationExecutor executor) throws Exception;
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @AtomicOperation(name = "urgent", priority = Priority.CRITICAL)
    @interface Urgent {

        @AliasFor(annotation = AtomicOperation.class, attribute = "id")
        String order();
    }

    static class LowPriorityExecutorConfiguration {

        @Bean(destroyMethod = "close")
        AtomicOperationExecutor executor() {
            return new OperationExecutorBuilder()
                    .concurrency(4)
                    .defaultOptions(OperationOptions.defaults().withPriority(Priority.LOW))
                    .build();
        }
    }

    // Public, as required for a JDK proxy
    public interface Service {

        @AtomicOperation("Service.serve")
        String serve();
    }

    public static class ServiceImpl implements Service {

        private final ObjectProvider<AtomicOperationExecutor> executor;

        ServiceImpl(ObjectProvider<AtomicOperationExecutor> executor) {
            this.executor = executor;
        }

        @Override
        public String serve() {
            return executor.getObject().current().orElseThrow().name();
        }
    }

    static class Desk {

        private final ObjectProvider<AtomicOperationExecutor> executor;

        Desk(ObjectProvider<AtomicOperationExecutor> executor) {
            this.executor = executor;
        }

        @AtomicOperation
        Object plain(Callable<?> body) throws Exception {
            return body.call();
        }

        @AtomicOperation(
                name = "described",
                id = "#id",
                key = "'customer-' + #id",
                priority = Priority.HIGH,
                timeout = "${desk.timeout}")
        Object described(String id, Callable<?> body) throws Exception {
            return body.call();
        }

        @AtomicOperation(name = "joined", id = "#id", whenDuplicate = WhenDuplicate.JOIN)
        Object joined(String id, Callable<?> body) throws Exception {
            return body.call();
        }

        @AtomicOperation(name = "after", id = "#id", dependsOn = "described")
        Object after(String id, Callable<?> body) throws Exception {
            return body.call();
        }

        @AtomicOperation(name = "afterAll", dependsOn = "#ids")
        Object afterAll(List<String> ids, Callable<?> body) throws Exception {
            return body.call();
        }

        @AtomicOperation(key = "#key")
        Object runWithKey(String key, Callable<?> body) throws Exception {
            return body.call();
        }

        @AtomicOperation(timeout = "none")
        Object runWithoutTimeout(Callable<?> body) throws Exception {
            return body.call();
        }

        @AtomicOperation(timeout = "50ms")
        Object runWithShortTimeout(Callable<?> body) throws Exception {
            return body.call();
        }

        @AtomicOperation(retries = 2, retryBackoff = "1ms")
        Object runWithRetries(Callable<?> body) throws Exception {
            return body.call();
        }

        @Urgent(order = "#order")
        String runWithComposedAnnotation(String order) {
            return executor.getObject().current().orElseThrow().id();
        }

        @AtomicOperation
        void uninterruptible() {}
    }
}

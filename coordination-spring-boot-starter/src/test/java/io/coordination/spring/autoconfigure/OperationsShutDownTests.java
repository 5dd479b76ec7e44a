package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationCancelledException;
import io.coordination.operation.OperationHandle;
import io.coordination.operation.OperationOutcome;
import io.coordination.operation.OperationReport;
import io.coordination.operation.Priority;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Tests complete applications that shut down while operations are running. */
@Timeout(120)
@Tag("integration")
class OperationsShutDownTests {

    private static final Resource SEAT = Resource.of("seat", "12");

    @Test
    void runningOperationCompletesAndCanAcquireLocks() throws Exception {
        ConfigurableApplicationContext context =
                start("--spring.main.web-application-type=none", "--coordination.operations.concurrency=1");
        AtomicOperationExecutor operations = context.getBean(AtomicOperationExecutor.class);
        DistributedLockManager locks = context.getBean(DistributedLockManager.class);
        CountDownLatch allSubmitted = new CountDownLatch(1);

        OperationHandle<String> running = operations.submit(Operation.of("print", operationContext -> {
            allSubmitted.await();
            await().until(() -> operations.find("mail").isEmpty());
            locks.acquire(SEAT).close();
            return "printed";
        }));
        OperationHandle<String> critical = operations.submit(Operation.of("save", operationContext -> "saved")
                .withPriority(Priority.CRITICAL)
                .withLock(SEAT, LockOptions.defaults()));
        OperationHandle<String> queued = operations.submit(
                Operation.of("mail", operationContext -> "mailed").withId("mail"));
        allSubmitted.countDown();
        context.close();

        assertThat(running.result()).isCompletedWithValue("printed");
        assertThat(critical.result()).isCompletedWithValue("saved");
        assertThatThrownBy(queued::await).isInstanceOf(OperationCancelledException.class);
        assertThatThrownBy(() -> locks.acquire(SEAT)).isInstanceOf(LockNotAcquiredException.class);
    }

    @Test
    void queuedOperationsRunIfConfigured() throws Exception {
        ConfigurableApplicationContext context =
                start("--spring.main.web-application-type=none", "--coordination.operations.shutdown.run-queued=true");
        AtomicOperationExecutor operations = context.getBean(AtomicOperationExecutor.class);
        CountDownLatch started = new CountDownLatch(1);

        operations.submit(Operation.of("print", operationContext -> {
            started.countDown();
            await().until(context::isClosed);
            return "printed";
        }));
        OperationHandle<String> queued = operations.submit(Operation.of("mail", operationContext -> "mailed"));
        assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
        context.close();

        assertThat(queued.result()).isCompletedWithValue("mailed");
    }

    @Test
    void slowOperationIsRolledBackWhileLocksAreAvailable() throws Exception {
        ConfigurableApplicationContext context =
                start("--spring.main.web-application-type=none", "--coordination.operations.shutdown.timeout=50ms");
        AtomicOperationExecutor operations = context.getBean(AtomicOperationExecutor.class);
        DistributedLockManager locks = context.getBean(DistributedLockManager.class);
        CountDownLatch started = new CountDownLatch(1);
        AtomicReference<String> rollbackState = new AtomicReference<>("not");

        OperationHandle<String> running = operations.submit(Operation.<String>of("print", operationContext -> {
                    started.countDown();
                    new CountDownLatch(1).await();
                    return "printed";
                })
                .withTimeout(null)
                .withRollback(rollback -> {
                    locks.acquire(SEAT).close();
                    rollbackState.set("under a lock");
                }));
        assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
        context.close();

        OperationReport report = running.settled().join();
        assertThat(report.outcome()).isEqualTo(OperationOutcome.CANCELLED);
        assertThat(report.rollbackFailed()).isFalse();
        assertThat(rollbackState).hasValue("under a lock");
    }

    @Test
    void stuckBodyDelaysShutdownOnlyUntilPhaseTimeout() throws Exception {
        ConfigurableApplicationContext context = start(
                "--spring.main.web-application-type=none",
                "--coordination.operations.shutdown.timeout=20ms",
                "--coordination.operations.cancel-grace=0",
                "--spring.lifecycle.timeout-per-shutdown-phase=100ms");
        AtomicOperationExecutor operations = context.getBean(AtomicOperationExecutor.class);
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);

        OperationHandle<String> running = operations.submit(Operation.of("uninterruptible", operationContext -> {
            started.countDown();
            while (true) {
                try {
                    proceed.await();
                    return "done";
                } catch (InterruptedException e) {
                    continue;
                }
            }
        }));
        assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
        context.close();

        assertThatThrownBy(running::await).isInstanceOf(OperationCancelledException.class);
        running.settled().get(30, TimeUnit.SECONDS);
        proceed.countDown();
    }

    private static ConfigurableApplicationContext start(String... settings) {
        String[] arguments = Stream.concat(
                        Stream.of(
                                "--spring.main.banner-mode=off",
                                "--coordination.store=local",
                                "--spring.datasource.generate-unique-name=true"),
                        Arrays.stream(settings))
                .toArray(String[]::new);
        return SpringApplication.run(Application.class, arguments);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableStarter
    static class Application {}
}

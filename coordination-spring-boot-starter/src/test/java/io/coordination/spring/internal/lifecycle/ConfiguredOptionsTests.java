package io.coordination.spring.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.Priority;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests code that changes one option under the defaults v2. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
@Timeout(60)
class ConfiguredOptionsTests {

    private static final Resource STOCK = Resource.named("stock");

    @RegisterExtension
    final Applications applications = new Applications();

    private ApplicationContext start(String... properties) {
        return applications.start("H2", List.of(), properties);
    }

    @Test
    void onlyLockOptionsFromTheFixedDefaultsGetAWarning(CapturedOutput log) throws InterruptedException {
        ApplicationContext instance = start();
        DistributedLockManager locks = instance.getBean(DistributedLockManager.class);
        locks.acquire(STOCK, locks.optionsFor(STOCK).withLease(Duration.ofSeconds(30)))
                .close();
        assertThat(log).doesNotContain("optionsFor");

        LockOptions fixed = LockOptions.defaults().withWaitAtMost(Duration.ofSeconds(5));
        locks.acquire(STOCK, fixed).close();
        assertThat(log).contains("optionsFor");
        locks.run(
                STOCK,
                fixed,
                lease -> instance.getBean(TransactionTemplate.class).executeWithoutResult(status -> {}));
        assertThat(log).containsOnlyOnce("optionsFor");
    }

    @Test
    void retriesReplaceTheConfiguredWait() throws InterruptedException {
        DistributedLockManager locks =
                start("coordination.locks.wait-at-most=1h").getBean(DistributedLockManager.class);
        LockOptions once = locks.optionsFor(STOCK).withMaxRetries(1);

        try (Lease held = locks.acquireAsync(STOCK).join()) {
            assertThat(locks.tryAcquire(held.resource(), once)).isEmpty();
            assertThatThrownBy(locks.acquireAsync(STOCK, once)::get).hasCauseInstanceOf(LockNotAcquiredException.class);
            assertThatThrownBy(() -> locks.acquireAll(LockSet.of(List.of(STOCK, Resource.named("a")), once)))
                    .isInstanceOf(LockNotAcquiredException.class);
        }
    }

    @Test
    void onlyOperationOptionsFromTheFixedDefaultsGetAWarning(CapturedOutput log) throws InterruptedException {
        AtomicOperationExecutor executor = start().getBean(AtomicOperationExecutor.class);
        Operation<Integer> count = Operation.of("count", context -> 1);
        executor.execute(count.withOptions(any -> executor.optionsFor(count).withQueueTimeout(null)));
        assertThat(log).doesNotContain("optionsFor");

        executor.execute(count.withOptions(any -> OperationOptions.defaults().withPriority(Priority.HIGH)));
        assertThat(log).containsOnlyOnce("optionsFor");
    }

    @Test
    void timeoutsOfOperationsAcceptNone() {
        OperationOptions options = start(
                        "coordination.operations.queue-timeout=none",
                        "coordination.operations.deadline=none",
                        "coordination.operations.timeout=none")
                .getBean(AtomicOperationExecutor.class)
                .defaultOptions();

        assertThat(options)
                .extracting(OperationOptions::queueTimeout, OperationOptions::deadline, OperationOptions::timeout)
                .containsExactly(null, null, OperationOptions.LONGEST);
    }

    @Test
    void subscriberFollowsTheConfigurationUnlessItStartsFromTheFixedDefaults(CapturedOutput log)
            throws InterruptedException {
        CrossInstanceSynchronizer messages = start(
                        "coordination.store=local", "coordination.messages.topics.sales.first-backoff=1ms")
                .getBean(CrossInstanceSynchronizer.class);
        CountDownLatch attempts = new CountDownLatch(7);
        Subscriber<String> idle = Subscriber.of("news", String.class, message -> {});
        messages.subscribe(idle.withOptions(messages.optionsFor("news").withAttempts(5)));
        messages.subscribe(Subscriber.of("sales", String.class, message -> {
            attempts.countDown();
            assertThat(attempts.getCount()).isZero();
        }));
        messages.publish("sales", "sold");
        attempts.await();
        assertThat(log).doesNotContain("optionsFor");

        messages.subscribe(
                idle.withName("fixed").withOptions(SubscriberOptions.defaults().withConcurrency(4)));
        assertThat(log).containsOnlyOnce("optionsFor");
    }
}

package io.coordination.spring.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.KeptDeadLetters;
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
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests that an option that code does not set takes its configured value. */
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
    void lockFromDefaultOptionsIsFenced() throws InterruptedException {
        ApplicationContext instance = start();
        DistributedLockManager locks = instance.getBean(DistributedLockManager.class);
        LockOptions options = LockOptions.defaults().withWaitAtMost(Duration.ofSeconds(5));

        for (Resource lock : List.of(STOCK, Resource.named("unfenced"))) {
            locks.run(
                    lock,
                    lock.equals(STOCK) ? options : options.withFenced(false),
                    lease -> instance.getBean(TransactionTemplate.class).executeWithoutResult(status -> {}));
        }

        assertThat(applications.jdbc("H2").queryForList("select lock_name from coordination_fence", String.class))
                .containsExactly("stock");
    }

    @Test
    void lockTakesTheSettingsOfItsNameOnEveryRoute() throws Exception {
        ApplicationContext instance =
                start("coordination.locks.names.stock.permits=4", "coordination.locks.names.stock.lease=1h");
        DistributedLockManager locks = instance.getBean(DistributedLockManager.class);
        LockOptions once = LockOptions.defaults().withWaitAtMost(Duration.ZERO);

        try (Lease first = locks.acquireAsync(STOCK, once).get();
                Lease second = locks.acquireAllAsync(LockSet.of(STOCK, once)).get();
                Lease third = locks.acquireAsync(STOCK, once.withLease(Duration.ofSeconds(10)))
                        .get()) {
            Duration inOperation = instance.getBean(AtomicOperationExecutor.class)
                    .execute(Operation.of(
                                    "count",
                                    context -> locks.current().orElseThrow().remaining())
                            .withLock(STOCK, once));

            assertThat(List.of(first.remaining(), second.remaining(), inOperation))
                    .allMatch(remaining -> remaining.toMinutes() > 30);
            assertThat(third.remaining()).isLessThanOrEqualTo(Duration.ofSeconds(10));
        }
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
    void operationTakesTheConfiguredOptions() throws InterruptedException {
        AtomicOperationExecutor executor = start(
                        "coordination.operations.retries=2", "coordination.operations.timeout=1h")
                .getBean(AtomicOperationExecutor.class);
        Operation<Integer> charge = Operation.<Integer>of("charge", context -> {
                    if (context.attempt() < 3) {
                        throw new IllegalStateException("The bank does not respond");
                    }
                    return context.attempt();
                })
                .withOptions(any -> OperationOptions.defaults().withTimeout(Duration.ofSeconds(30)));

        assertThat(executor.optionsFor(charge))
                .isEqualTo(executor.defaultOptions().withTimeout(Duration.ofSeconds(30)));
        assertThat(executor.execute(charge)).isEqualTo(3);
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
    void subscriberTakesTheConfiguredOptions() throws InterruptedException {
        ApplicationContext instance = start(
                "coordination.store=local",
                "coordination.messages.attempts=3",
                "coordination.messages.topics.sales.longest-backoff=1ms");
        CrossInstanceSynchronizer messages = instance.getBean(CrossInstanceSynchronizer.class);
        Subscriber<String> failing = Subscriber.of("sales", String.class, message -> {
            throw new IllegalStateException("The ledger is closed");
        });
        messages.subscribe(failing.withName("unset")
                .withOptions(SubscriberOptions.defaults().withConcurrency(4)));
        messages.subscribe(
                failing.withName("set").withOptions(SubscriberOptions.defaults().withAttempts(25)));

        messages.publish("sales", "sold");

        await().untilAsserted(
                        () -> assertThat(instance.getBean(KeptDeadLetters.class).letters())
                                .extracting(DeadLetter::subscriber, DeadLetter::attempts)
                                .containsExactlyInAnyOrder(tuple("unset", 3), tuple("set", 25)));
    }
}

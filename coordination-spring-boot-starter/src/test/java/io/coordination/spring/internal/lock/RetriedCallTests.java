package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.NotLeaderException;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockSets;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.test.VirtualTime;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.context.ApplicationContext;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import reactor.core.publisher.Mono;

/** Tests retries of methods that skip a call if its lock is busy. */
@Tag("integration")
class RetriedCallTests {

    @RegisterExtension
    final Applications applications = new Applications();

    @Retention(RetentionPolicy.RUNTIME)
    @SchedulerLock(name = "rates", key = "#p0", minimumHold = "1h")
    @Retryable(maxRetries = 2, delay = 0)
    @interface Hourly {}

    @EnableResilientMethods
    static class Retries {}

    static class Rates {
        @Hourly
        public void blocking(Object key, Runnable work) {
            work.run();
        }

        @Hourly
        @AtomicOperation
        public void operation(Object key, Runnable work) {
            work.run();
        }

        @Hourly
        public Mono<Void> mono(Object key, Runnable work) {
            return Mono.fromRunnable(work);
        }

        @Hourly
        @AtomicOperation
        public Mono<Void> monoOperation(Object key, Runnable work) {
            return Mono.fromRunnable(work);
        }

        @SchedulerLock(name = "stocks")
        public Mono<Void> withoutHold(Runnable work) {
            return Mono.fromRunnable(work);
        }

        @WithLock(name = "quota", minimumHold = "1h", waitAtMost = "0s")
        @Retryable(maxRetries = 2, delay = 0)
        public void rateLimited(Runnable work) {
            work.run();
        }
    }

    private static Runnable failTwice(AtomicInteger attempts) {
        return () -> {
            if (attempts.incrementAndGet() < 3) {
                throw new IllegalStateException("The partner is not ready.");
            }
        };
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL", "REDIS"})
    void retryTakesOverTheMinimumHold(String store) {
        Rates rates =
                applications.start(store, List.of(Retries.class, Rates.class)).getBean(Rates.class);
        Rates elsewhere = applications.start(store, List.of(Rates.class)).getBean(Rates.class);
        List<BiConsumer<Object, Runnable>> forms = List.of(
                rates::blocking,
                rates::operation,
                (key, work) -> rates.mono(key, work).block(),
                (key, work) -> rates.monoOperation(key, work).block());
        for (int form = 0; form < forms.size(); form++) {
            for (Object key : List.of(form, List.of("a" + form, "b" + form))) {
                AtomicInteger attempts = new AtomicInteger();
                forms.get(form).accept(key, failTwice(attempts));
                assertThat(attempts).as("attempts for %s", key).hasValue(3);

                forms.get(form).accept(key, attempts::incrementAndGet);
                elsewhere.blocking(key, attempts::incrementAndGet);
                assertThat(attempts).as("calls during the hold of %s", key).hasValue(3);
            }
        }
    }

    @Test
    void retryAwaitsASlowReleaseAndGetsTheRestOfTheHold() throws InterruptedException {
        VirtualTime time = new VirtualTime();
        Resource rates = Resource.named("rates");
        LockOptions options =
                LockOptions.defaults().withWaitAtMost(Duration.ZERO).withMinimumHold(Duration.ofSeconds(60));
        try (DistributedLockManager locks = new LockManagerBuilder()
                .store(new SlowReleases(new LocalLeaseStore(time), time))
                .timeSource(time)
                .scheduler(time)
                .build()) {
            Lease first = locks.acquire(rates, options);
            first.close();
            time.advance(Duration.ofSeconds(40));
            CompletableFuture<Lease> retry = LockSets.acquireAsync(
                    locks, LockSets.takeOverMinimumHolds(first, LockSet.of(rates, options), any -> true), Map.of());
            time.advance(Duration.ofMillis(20));
            retry.join().close();

            time.advance(Duration.ofSeconds(19));
            assertThat(locks.tryAcquire(rates, options)).isEmpty();
            time.advance(Duration.ofSeconds(2));
            assertThat(locks.tryAcquire(rates, options)).isPresent();
        }
    }

    @Test
    void onlyRetryFailsIfAnotherCallerHasTheLock() {
        LockContext.with(Rates.class).run(app -> {
            AtomicInteger attempts = new AtomicInteger();
            Mono<Void> call = app.getBean(Rates.class).withoutHold(failTwice(attempts));
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            assertThatThrownBy(call::block).hasMessage("The partner is not ready.");

            Lease other = locks.acquireAsync(Resource.named("stocks"), LockOptions.defaults())
                    .join();
            assertThatThrownBy(call.retry(1)::block)
                    .isInstanceOf(LockNotAcquiredException.class)
                    .hasStackTraceContaining("The partner is not ready.");
            other.close();
            call.retry(1).block();

            other = locks.acquireAsync(Resource.named("stocks"), LockOptions.defaults())
                    .join();
            call.block();
            other.close();
            assertThat(attempts).hasValue(3);
        });
    }

    @Test
    void lockThatDoesNotSkipKeepsItsHold() {
        LockContext.with(Retries.class, Rates.class).run(app -> {
            AtomicInteger attempts = new AtomicInteger();
            assertThatThrownBy(() -> app.getBean(Rates.class).rateLimited(failTwice(attempts)))
                    .isInstanceOf(LockNotAcquiredException.class)
                    .hasMessageEndingWith("The call is configured not to wait.");
            assertThat(attempts).hasValue(1);
        });
    }

    private record SlowReleases(LeaseStore store, VirtualTime time) implements LeaseStore {
        @Override
        public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            store.acquire(request, reply);
        }

        @Override
        public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
            store.renew(request, reply);
        }

        @Override
        public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
            time.at(time.nanos() + Duration.ofMillis(10).toNanos(), () -> store.release(resource, ticket, reply));
        }
    }

    static class Expiry {
        @LeaderOnly("expiry")
        @Retryable(maxRetries = 1, delay = 0)
        public void expire(Runnable work) {
            work.run();
        }
    }

    @Test
    void retryOfAFormerLeaderFails() {
        ApplicationContext app =
                applications.start("NONE", List.of(Retries.class, Expiry.class), "coordination.store=local");
        InstanceCoordinator coordinator = app.getBean(InstanceCoordinator.class);
        await().until(() -> coordinator.isLeader("expiry"));

        assertThatThrownBy(() -> app.getBean(Expiry.class).expire(() -> {
                    Object unused = coordinator.pause();
                    throw new IllegalStateException("The partner is not ready.");
                }))
                .isInstanceOf(NotLeaderException.class)
                .hasStackTraceContaining("The partner is not ready.");
    }
}

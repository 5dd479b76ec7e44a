package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockOptions;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.adapter.CoordinationLockProvider;
import io.coordination.spring.adapter.CoordinationLockRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Verifies for every entry point that a call returns only after a slow store has released its lock. */
@Tag("integration")
class ReleaseBeforeReturnTests {

    private static final Resource SEAT = Resource.named("seat");
    private static final SlowStore STORE = new SlowStore();

    private static ConfigurableApplicationContext application;

    @Configuration(proxyBeanMethods = false)
    // Jackson would read the deliberately invalid annotations of other tests in this package
    @EnableAutoConfiguration(excludeName = "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration")
    @Import(Seats.class)
    static class Shop {

        @Bean
        LeaseStore store() {
            return STORE;
        }
    }

    static class Seats {

        @WithLock(name = "seat")
        public void sell() {}

        @WithLock(name = "seat", key = "#number")
        public void sell(int number) {}

        @WithLock(name = "seat")
        public void fail() {
            throw new IllegalStateException("sold out");
        }

        @WithLock(name = "seat")
        public CompletableFuture<String> sellAsync() {
            return CompletableFuture.completedFuture("sold");
        }

        @WithLock(name = "seat")
        public Mono<String> sellReactively() {
            return Mono.just("sold");
        }

        @WithLock(name = "seat")
        public Flux<String> failReactively() {
            return Flux.error(new IllegalStateException("sold out"));
        }

        @WithLock(name = "seat")
        @AtomicOperation
        public void sellAtomically() {}

        @SchedulerLock(name = "job")
        public void runJob() {}
    }

    @BeforeAll
    static void start() {
        application = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .run();
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    static Stream<Named<Executable>> entryPoints() {
        Seats seats = application.getBean(Seats.class);
        DistributedLockManager locks = application.getBean(DistributedLockManager.class);
        return Stream.of(
                Named.of("a method", seats::sell),
                Named.of(
                        "a method that throws",
                        () -> assertThatException().isThrownBy(seats::fail).withMessage("sold out")),
                Named.of("a future", () -> seats.sellAsync().join()),
                Named.of("a Mono", () -> seats.sellReactively().block()),
                Named.of(
                        "a Flux that fails",
                        () -> assertThatException()
                                .isThrownBy(seats.failReactively()::blockLast)
                                .withMessage("sold out")),
                Named.of("an operation", seats::sellAtomically),
                Named.of("a job", seats::runJob),
                Named.of("a transaction", () -> transaction().executeWithoutResult(status -> seats.sell())),
                Named.of(
                        "an operation in a transaction",
                        () -> transaction().executeWithoutResult(status -> seats.sellAtomically())),
                Named.of("run", () -> locks.run(SEAT, lease -> {})),
                Named.of(
                        "callAsync",
                        () -> locks.callAsync(SEAT, LockOptions.defaults(), CompletableFuture::completedFuture)
                                .join()),
                Named.of(
                        "ShedLock",
                        () -> new CoordinationLockProvider(locks)
                                .lock(new LockConfiguration(
                                        Instant.now(), "seat", Duration.ofMinutes(1), Duration.ZERO))
                                .orElseThrow()
                                .unlock()),
                Named.of(
                        "Spring Integration",
                        () -> new CoordinationLockRegistry(locks, "seat").executeLocked("1", () -> {})));
    }

    @ParameterizedTest
    @MethodSource("entryPoints")
    void lockIsReleasedBeforeTheCallReturns(Executable call) throws Throwable {
        int before = STORE.releaseCount.get();

        call.execute();

        assertThat(STORE.releaseCount).hasValue(before + 1);
    }

    @Test
    void innerTransactionReleasesOnlyItsOwnLocks() {
        Seats seats = application.getBean(Seats.class);
        TransactionTemplate inner = transaction();
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        int before = STORE.releaseCount.get();

        transaction().executeWithoutResult(outer -> {
            seats.sell(1);
            inner.executeWithoutResult(status -> seats.sell(2));
            assertThat(STORE.releaseCount).hasValue(before + 1);
            seats.sell(3);
        });

        assertThat(STORE.releaseCount).hasValue(before + 3);
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    private static TransactionTemplate transaction() {
        return new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
    }

    private static final class SlowStore implements LeaseStore {

        final AtomicInteger releaseCount = new AtomicInteger();

        private final LocalLeaseStore store = new LocalLeaseStore(new SystemTimeSource());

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
            CompletableFuture.delayedExecutor(30, TimeUnit.MILLISECONDS)
                    .execute(() -> store.release(resource, ticket, response -> {
                        releaseCount.incrementAndGet();
                        reply.accept(response);
                    }));
        }
    }
}

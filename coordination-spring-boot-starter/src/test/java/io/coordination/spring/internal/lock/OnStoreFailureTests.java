package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WithLock;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

class OnStoreFailureTests {

    @Test
    void callFailsSkipsOrProceedsAsConfigured() {
        LockContext.with(LockedService.class)
                .withUserConfiguration(FailingStoreConfiguration.class)
                .run(app -> {
                    LockedService service = app.getBean(LockedService.class);
                    assertThatExceptionOfType(LockNotAcquiredException.class)
                            .isThrownBy(service::fails)
                            .withMessageContaining("the database is unavailable");
                    assertThat(service.skips()).isEmpty();
                    assertThat(service.proceeds()).isEqualTo("ran");
                });
    }

    @Test
    void propertyOverridesTheAnnotation() {
        LockContext.with(LockedService.class)
                .withUserConfiguration(FailingStoreConfiguration.class)
                .withPropertyValues("coordination.locks.names.fails.on-store-failure=proceed")
                .run(app -> assertThat(app.getBean(LockedService.class).fails()).isEqualTo("ran"));
    }

    @Test
    void operationCannotProceedWithoutItsLock() {
        LockContext.with(ProceedingOperation.class)
                .run(app -> assertThat(app)
                        .getFailure()
                        .hasStackTraceContaining("onStoreFailure: an operation, a Mono, a Flux or a Flow cannot"
                                + " run without its lock"));
    }

    static class LockedService {

        @WithLock(name = "fails", waitAtMost = "0s")
        public String fails() {
            return "ran";
        }

        @WithLock(name = "skips", waitAtMost = "0s", onStoreFailure = OnStoreFailure.SKIP)
        public Optional<String> skips() {
            return Optional.of("ran");
        }

        @WithLock(name = "proceeds", waitAtMost = "0s", onStoreFailure = OnStoreFailure.PROCEED)
        public String proceeds() {
            return "ran";
        }
    }

    static class ProceedingOperation {

        @AtomicOperation
        @WithLock(onStoreFailure = OnStoreFailure.PROCEED)
        public void run() {}
    }

    @Configuration(proxyBeanMethods = false)
    static class FailingStoreConfiguration {

        @Bean
        LeaseStore store() {
            return new LeaseStore() {

                private final IllegalStateException unavailable =
                        new IllegalStateException("the database is unavailable");

                @Override
                public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
                    reply.accept(new AcquireAnswer.Unknown(unavailable));
                }

                @Override
                public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
                    reply.accept(new RenewAnswer.Unknown(unavailable));
                }

                @Override
                public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
                    // Otherwise the context would retry the unconfirmed release for a whole lease before closing
                    reply.accept(new ReleaseAnswer.Released());
                }
            };
        }
    }
}

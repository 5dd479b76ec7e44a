package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.OperationTimeoutException;
import io.coordination.spring.internal.operation.OperationContexts;
import io.coordination.test.VirtualTime;
import io.micrometer.context.ContextRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that thread-local context, such as the Spring Security user, is available to the code of an operation. */
class ThreadContextTests {

    private static final String ACCESSOR_KEY = "user of this test";
    private static final ThreadLocal<String> USER = new ThreadLocal<>();

    @BeforeEach
    void registerAccessor() {
        ContextRegistry.getInstance().registerThreadLocalAccessor(ACCESSOR_KEY, USER);
        USER.set("ada");
    }

    @AfterEach
    void unregisterAccessor() {
        ContextRegistry.getInstance().removeThreadLocalAccessor(ACCESSOR_KEY);
        USER.remove();
    }

    @Test
    void contextReachesMethodAndRollbackOnAnotherThread() {
        OperationContexts.with(VirtualTime.class, Checkout.class).run(app -> {
            Checkout checkout = app.getBean(Checkout.class);
            assertThatThrownBy(checkout::charge).isInstanceOf(OperationTimeoutException.class);
            assertThat(checkout.charged().get(30, TimeUnit.SECONDS)).isEqualTo("ada on " + Thread.currentThread());
            assertThat(checkout.refunded().get(30, TimeUnit.SECONDS))
                    .startsWith("ada on ")
                    .isNotEqualTo(checkout.charged().join());
        });
    }

    static class Checkout {

        private final CompletableFuture<String> charged = new CompletableFuture<>();
        private final CompletableFuture<String> refunded = new CompletableFuture<>();
        private final VirtualTime time;

        Checkout(VirtualTime time) {
            this.time = time;
        }

        CompletableFuture<String> charged() {
            return charged;
        }

        CompletableFuture<String> refunded() {
            return refunded;
        }

        @AtomicOperation(timeout = "50ms", rollback = "refund")
        void charge() throws InterruptedException {
            charged.complete(USER.get() + " on " + Thread.currentThread());
            time.advance(Duration.ofMillis(50));
            new CountDownLatch(1).await();
        }

        void refund() {
            refunded.complete(USER.get() + " on " + Thread.currentThread());
        }
    }
}

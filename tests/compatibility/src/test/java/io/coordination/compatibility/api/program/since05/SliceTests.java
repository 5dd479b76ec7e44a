package io.coordination.compatibility.api.program.since05;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.spring.autoconfigure.CoordinationCacheProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.message.ReactiveMessages;
import io.coordination.test.AutoConfigureCoordination;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Uses the annotations and the beans of the starter in a test slice. */
@AutoConfigureCoordination
@SpringBootTest(
        classes = SliceTests.Garage.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "coordination.caches.local=parts",
            "coordination.caches.shared=prices",
            "coordination.messages.topics.repairs.attempts=7",
            "coordination.operations.retries=0",
            "coordination.operations.timeout=45s"
        })
class SliceTests {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    static class Garage {

        private final DistributedLockManager locks;
        private final List<String> refunds = new CopyOnWriteArrayList<>();

        Garage(DistributedLockManager locks) {
            this.locks = locks;
        }

        @WithLock(name = "lift", condition = "#needsLift")
        public boolean holdsLift(boolean needsLift) {
            return locks.current().isPresent();
        }

        @AtomicOperation(rollback = "refund", noRollbackFor = IllegalArgumentException.class)
        public void charge(RuntimeException failure) {
            throw failure;
        }

        public void refund(RuntimeException failure) {
            refunds.add(failure.getMessage());
        }

        public List<String> refunds() {
            return refunds;
        }

        @LeaderOnly(value = "foreman", fenced = false)
        public void plan() {}
    }

    @Autowired
    Garage garage;

    @Test
    void conditionDecidesWhetherTheLockIsTaken() {
        assertThat(garage.holdsLift(true)).isTrue();
        assertThat(garage.holdsLift(false)).isFalse();
    }

    @Test
    void listedExceptionOfAMethodIsNotUndone() {
        assertThatIllegalArgumentException().isThrownBy(() -> garage.charge(new IllegalArgumentException("declined")));
        assertThatIllegalStateException().isThrownBy(() -> garage.charge(new IllegalStateException("no answer")));

        assertThat(garage.refunds()).containsExactly("no answer");
    }

    @Test
    void listedExceptionOfAnOperationIsNotUndone(@Autowired AtomicOperationExecutor operations) {
        List<String> undone = new CopyOnWriteArrayList<>();
        Operation<Object> order = Operation.of("order", context -> {
                    throw new IllegalArgumentException("unknown part");
                })
                .withRollback(context -> undone.add("order"))
                .noRollbackFor(IllegalArgumentException.class);

        assertThatIllegalArgumentException().isThrownBy(() -> operations.execute(order));

        assertThat(undone).isEmpty();
        assertThat(operations.optionsFor(order).timeout()).isEqualTo(Duration.ofSeconds(45));
    }

    @Test
    void reactiveCodePublishes(@Autowired ReactiveMessages reactive, @Autowired CrossInstanceSynchronizer messages) {
        List<String> received = new CopyOnWriteArrayList<>();
        var subscription =
                messages.subscribe(Subscriber.of("repairs", String.class, message -> received.add(message.payload())));

        reactive.publishAfterCommit("repairs", "brakes")
                .then(reactive.publishAfterCommit("repairs", "tyres", PublishOptions.defaults()))
                .block(TIMEOUT);

        Awaitility.await().atMost(TIMEOUT).until(() -> received.equals(List.of("brakes", "tyres")));
        subscription.close();
        assertThat(messages.optionsFor("repairs").attempts()).isEqualTo(7);
    }

    @Test
    void settingsOfCachesCanBeRead(@Autowired CoordinationProperties properties) {
        CoordinationCacheProperties caches = properties.caches();

        assertThat(caches).isEqualTo(new CoordinationCacheProperties(List.of(), caches.local(), caches.shared()));
        assertThat(caches.local()).containsExactly("parts");
        assertThat(caches.shared()).containsExactly("prices");
    }
}

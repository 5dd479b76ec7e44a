package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.RollbackContext;
import io.coordination.spring.internal.lifecycle.Applications;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

@Tag("integration")
class NoRollbackTests {

    @RegisterExtension
    final Applications applications = new Applications();

    private static final Runnable REJECT = () -> {
        throw new NumberFormatException("already paid");
    };

    static class Payments {
        private final List<String> undone = new CopyOnWriteArrayList<>();
        private volatile Runnable body = () -> {};

        List<String> undone() {
            return undone;
        }

        void setBody(Runnable value) {
            body = value;
        }

        @AtomicOperation(name = "plain", rollback = "undo", noRollbackFor = IllegalArgumentException.class)
        public void plain() {
            body.run();
        }

        @AtomicOperation(
                name = "durable",
                id = "'1'",
                rollback = "undo",
                durable = true,
                noRollbackFor = IllegalArgumentException.class)
        public void durable() {
            body.run();
        }

        @AtomicOperation(
                name = "mono",
                rollback = "undo",
                durable = true,
                noRollbackFor = IllegalArgumentException.class)
        public Mono<Void> mono() {
            return Mono.fromRunnable(body);
        }

        @AtomicOperation(name = "step", rollback = "undo", durable = true)
        public void step() {}

        void undo(RollbackContext context) {
            undone.add(context.name());
        }
    }

    @Test
    void listedFailureUndoesOnlyTheStepsThatHaveSucceeded() {
        Payments payments = applications.start("H2", List.of(Payments.class)).getBean(Payments.class);
        Map.<String, ThrowingCallable>of(
                        "plain",
                        payments::plain,
                        "durable",
                        payments::durable,
                        "mono",
                        () -> payments.mono().block())
                .forEach((name, call) -> {
                    payments.undone().clear();
                    payments.setBody(() -> {
                        payments.step();
                        REJECT.run();
                    });
                    assertThatThrownBy(call).isInstanceOf(NumberFormatException.class);
                    assertThat(payments.undone()).containsExactly("step");

                    payments.setBody(() -> {
                        throw new IllegalStateException(new NumberFormatException());
                    });
                    assertThatThrownBy(call).isInstanceOf(IllegalStateException.class);
                    assertThat(payments.undone()).containsExactly("step", name);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "MARIADB"})
    void journalHasNoRollbackLeftWhenTheCallerGetsTheFailure(String database) {
        ApplicationContext instance = applications.start(database, List.of(Payments.class));
        Payments payments = instance.getBean(Payments.class);
        payments.setBody(REJECT);

        instance.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            assertThatThrownBy(payments::durable).isInstanceOf(NumberFormatException.class);
            assertThat(applications
                            .jdbc(database)
                            .queryForList("select has_rollback from coordination_operation", Integer.class))
                    .containsExactly(0);
            status.setRollbackOnly();
        });

        assertThat(payments.undone()).isEmpty();
    }

    @Test
    void rejectedStepMayBeRepeatedInItsSaga() throws InterruptedException {
        ApplicationContext instance = applications.start("H2", List.of(Payments.class));
        Payments payments = instance.getBean(Payments.class);
        AtomicInteger runs = new AtomicInteger();

        instance.getBean(AtomicOperationExecutor.class).execute(Operation.of("saga", context -> {
            payments.setBody(REJECT);
            assertThatThrownBy(payments::durable).isInstanceOf(NumberFormatException.class);
            payments.setBody(runs::incrementAndGet);
            payments.durable();
            return true;
        }));
        payments.durable();

        assertThat(runs).hasValue(1);
        assertThat(payments.undone()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"rejected, 0", "broken, 1", "cancelled, 1"})
    void rollbackRunsUnlessEachAttemptWasRejected(String firstAttempt, int expected) {
        AtomicInteger rollbacks = new AtomicInteger();
        try (AtomicOperationExecutor executor = AtomicOperationExecutor.create()) {
            Operation<Object> charge = Operation.of("charge", context -> {
                if (firstAttempt.equals("cancelled")) {
                    executor.find(context.id()).orElseThrow().cancel("by the test");
                }
                throw firstAttempt.equals("broken") && context.attempt() == 1
                        ? new IOException()
                        : new NumberFormatException();
            });

            executor.submit(charge.withOptions(options -> options.withRetries(1, Duration.ZERO))
                            .withRollback(context -> rollbacks.incrementAndGet())
                            .noRollbackFor(RuntimeException.class))
                    .settled()
                    .join();
        }
        assertThat(rollbacks).hasValue(expected);
    }
}

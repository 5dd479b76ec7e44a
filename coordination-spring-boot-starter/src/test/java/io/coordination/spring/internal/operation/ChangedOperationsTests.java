package io.coordination.spring.internal.operation;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.coordination.annotation.AtomicOperation;
import io.coordination.journal.DurableOperationException;
import io.coordination.journal.StuckOperation;
import io.coordination.spring.internal.message.Deployments;
import io.coordination.spring.internal.message.Deployments.Calls;
import io.coordination.spring.internal.message.Deployments.Instance;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Tests durable methods whose parameters, or whose existence, change between two versions. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class ChangedOperationsTests {

    @RegisterExtension
    final Deployments deployments = new Deployments();

    static class Transfers {

        @AtomicOperation(name = "transfer", rollback = "undo", durable = true)
        public void transfer(String from, String to, int cents) {
            throw new IllegalStateException("offline");
        }

        public void undo(String from, String to, int cents) {
            throw new IllegalStateException("offline");
        }
    }

    static class Version {
        @Autowired
        Calls calls;
    }

    static class Reordered extends Version {

        @AtomicOperation(name = "transfer", rollback = "undo", durable = true)
        public void transfer(String to, @Nullable String note, String from, Optional<String> coupon, int cents) {}

        public void undo(String to, @Nullable String note, String from, Optional<String> coupon, int cents) {
            calls.add(from, to, cents, note, coupon);
        }
    }

    static class Aliased extends Version {

        @AtomicOperation(name = "transfer", rollback = "undo", durable = true)
        public void transfer(@JsonAlias("to") String payee, @JsonAlias("from") String payer, int cents) {}

        public void undo(String payee, String payer, int cents) {
            calls.add(payer, payee, cents);
        }
    }

    static class Removed extends Version {

        @AtomicOperation(name = "transfer", rollback = "undo", durable = true)
        public void transfer(String to, int cents) {}

        public void undo(String to, int cents) {
            calls.add(to, cents);
        }
    }

    static class Renamed extends Version {

        @AtomicOperation(name = "transfer", rollback = "undo", durable = true)
        public void transfer(String from, String to, int amount) {}

        public void undo(String from, String to, int amount) {
            calls.add(from, to, amount);
        }
    }

    static class RenamedAndSwapped extends Version {

        @AtomicOperation(name = "transfer", rollback = "undo", durable = true)
        public void transfer(String payee, String payer, int cents) {}

        public void undo(String payee, String payer, int cents) {
            calls.add(payer, payee, cents);
        }
    }

    static class Required extends Version {

        @AtomicOperation(name = "transfer", rollback = "undo", durable = true)
        public void transfer(String from, String to, int cents, String currency) {}

        public void undo(String from, String to, int cents, String currency) {
            calls.add(currency);
        }
    }

    private void leaveTransferOpen() {
        Instance old = deployments.start(List.of(Transfers.class));
        assertThatThrownBy(() -> old.bean(Transfers.class).transfer("ann", "bob", 700))
                .hasMessage("offline");
        eventually(() -> assertThat(old.stuck()).hasSize(1));
        old.stop();
    }

    static Stream<Arguments> compatibleVersions() {
        return Stream.of(
                Arguments.of(Reordered.class, Arrays.asList("ann", "bob", 700, null, Optional.empty())),
                Arguments.of(Aliased.class, List.of("ann", "bob", 700)),
                Arguments.of(Removed.class, List.of("bob", 700)));
    }

    @ParameterizedTest
    @MethodSource("compatibleVersions")
    void rollbackGetsItsArgumentsByName(Class<?> version, List<Object> arguments) {
        leaveTransferOpen();

        deployments.start(List.of(version)).retryStuck();

        eventually(() -> assertThat(deployments.calls).containsExactly(arguments));
    }

    @Test
    void rollbackWaitsForAVersionThatCanMatchItsArguments() {
        leaveTransferOpen();

        assertStuck(deployments.start(List.of(RenamedAndSwapped.class)), "@JsonAlias(\"from\")");
        assertStuck(deployments.start(List.of(Required.class)), "parameter currency has no stored argument");
        assertStuck(deployments.start(List.of(Renamed.class)), "@JsonAlias(\"cents\")");
        deployments.start(List.of(Aliased.class)).retryStuck();

        eventually(() -> assertThat(deployments.calls).containsExactly(List.of("ann", "bob", 700)));
    }

    private void assertStuck(Instance instance, String problem) {
        instance.retryStuck();
        eventually(() -> assertThat(instance.stuck())
                .singleElement()
                .extracting(StuckOperation::problem)
                .asString()
                .contains(problem));
        assertThat(deployments.calls).isEmpty();
        instance.stop();
    }

    @Test
    void versionWithoutDurableOperationsReportsOpenOnes(CapturedOutput output) {
        leaveTransferOpen();

        deployments.start(List.of());

        eventually(() -> assertThat(output).contains("have left durable operations open", "{transfer=1}"));
    }

    static class Payments extends Version {

        record Payment(String id, int cents) {}

        @AtomicOperation(name = "pay", id = "#payment.id", durable = true)
        public String pay(String shop, Payment payment) {
            calls.add(payment.id());
            return "receipt";
        }
    }

    static class PaymentsWithOptions extends Version {

        static class Payment {
            public String id = "p1";
            public int cents = 700;
            public boolean gift;
            public List<String> coupons = List.of();
            public String currency = "EUR";
        }

        @AtomicOperation(name = "pay", id = "#payment.id", durable = true)
        public String pay(Payment payment, @Nullable String note, String shop) {
            calls.add(payment.id);
            return "second receipt";
        }
    }

    @Test
    void repeatedCallIsRecognizedUnlessItUsesANewOption() {
        Instance old = deployments.start(List.of(Payments.class));
        old.bean(Payments.class).pay("north", new Payments.Payment("p1", 700));
        PaymentsWithOptions payments = deployments
                .start(List.of(PaymentsWithOptions.class), "coordination.node-id=new")
                .bean(PaymentsWithOptions.class);

        assertThat(payments.pay(new PaymentsWithOptions.Payment(), null, "north"))
                .isEqualTo("receipt");

        List<Consumer<PaymentsWithOptions.Payment>> changes = List.of(
                payment -> payment.cents = 0,
                payment -> payment.gift = true,
                payment -> payment.coupons = List.of("x"),
                payment -> payment.currency = "USD");
        for (Consumer<PaymentsWithOptions.Payment> change : changes) {
            PaymentsWithOptions.Payment payment = new PaymentsWithOptions.Payment();
            change.accept(payment);
            assertOtherArguments(() -> payments.pay(payment, null, "north"));
        }
        assertOtherArguments(() -> payments.pay(new PaymentsWithOptions.Payment(), "note", "north"));
        assertOtherArguments(() -> payments.pay(new PaymentsWithOptions.Payment(), null, "south"));
        assertThat(deployments.calls).containsExactly("p1");
    }

    private static void assertOtherArguments(ThrowingCallable call) {
        assertThatExceptionOfType(DurableOperationException.class)
                .isThrownBy(call)
                .extracting(DurableOperationException::reason)
                .isEqualTo(DurableOperationException.Reason.OTHER_ARGUMENTS);
    }

    static class Labels extends Version {

        @AtomicOperation(name = "buy", id = "#id", durable = true)
        public String buy(String id, String label) {
            calls.add(id);
            return label;
        }

        @AtomicOperation(name = "post", rollback = "withdraw", durable = true)
        public void post(String text) {}

        public void withdraw(String text) {}
    }

    @Test
    void sizeLimitCountsUtf8AndNeverFreesAnId() {
        Labels labels = deployments
                .start(List.of(Labels.class), "coordination.operations.durable.maximum-size=1000B")
                .bean(Labels.class);
        // The brackets and quotation marks take four bytes
        String largest = "я".repeat(498);
        labels.post(largest);
        assertThatThrownBy(() -> labels.post(largest + "x"))
                .hasMessageContaining("at most 1000 bytes as JSON, but had 1001");

        assertThat(labels.buy("l1", largest + "x")).hasSize(499);

        assertThatExceptionOfType(DurableOperationException.class)
                .isThrownBy(() -> labels.buy("l1", largest + "x"))
                .withMessageContaining("too large")
                .extracting(DurableOperationException::reason)
                .isEqualTo(DurableOperationException.Reason.UNREADABLE_RESULT);
        assertThat(deployments.calls).containsExactly("l1");
    }
}

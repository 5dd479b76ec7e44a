package io.coordination.spring.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.MessageType;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.causal.internal.ClassesHeader;
import io.coordination.causal.internal.Messaging;
import io.coordination.causal.internal.PayloadReader;
import io.coordination.causal.internal.TypeNames;
import io.coordination.channel.Body;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.spring.message.JsonPayloadCodec;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.WorkContext;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.json.JsonMapper;

/** Tests namesakes, and the contents of generic payloads. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class MessageRoutingTests {

    @RegisterExtension
    final Deployments deployments = new Deployments();

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    sealed interface Event {}

    record Paid(long id) implements Event {}

    record Cancelled(long id) implements Event {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    sealed interface Wrapper<T> {}

    record Box<T>(T event) implements Wrapper<T> {}

    record Batch<T>(List<Box<T>> boxes) {}

    interface Invoice {
        record Created(long id) {}
    }

    interface Customer {
        record Created(long id) {}
    }

    interface Client {
        @MessageType
        record Created(long id) {}
    }

    record Listeners(Deployments.Calls calls) {
        @CausalListener("sales")
        void paid(Box<Paid> message) {
            calls.add("paid");
        }

        @CausalListener("sales")
        void cancelled(Wrapper<Cancelled> message) {
            calls.add("cancelled");
        }

        @CausalListener("sales")
        void event(Box<Event> message) {
            calls.add("event");
        }

        @CausalListener("sales")
        void text(Box<String> message) {
            calls.add("text");
        }

        @CausalListener("sales")
        void number(Box<Long> message) {
            calls.add("number");
        }

        @CausalListener("sales")
        void several(Box<List<Paid>> message) {
            calls.add("several");
        }

        @CausalListener("sales")
        void batch(Batch<Paid> message) {
            calls.add("batch");
        }

        @CausalListener("sales")
        void boxedCustomer(Box<Customer.Created> message) {
            calls.add("boxedCustomer");
        }

        @CausalListener("sales")
        void customer(Customer.Created message) {
            calls.add("customer");
        }

        @CausalListener("sales")
        void customers(List<Customer.Created> message) {
            calls.add("customers");
        }
    }

    private List<Object> receiversOf(Deployments.Instance instance, Object payload) {
        deployments.calls.clear();
        instance.bean(CrossInstanceSynchronizer.class)
                .publish("sales", payload, PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                .toCompletableFuture()
                .join();
        return deployments.calls;
    }

    @Test
    void listenerGetsOnlyItsOwnType(CapturedOutput log) {
        Deployments.Instance instance = deployments.start(List.of(Listeners.class));

        assertThat(receiversOf(instance, new Box<>(new Paid(1)))).containsExactlyInAnyOrder("paid", "event");
        assertThat(receiversOf(instance, new Box<>(new Cancelled(1)))).containsExactlyInAnyOrder("cancelled", "event");
        assertThat(receiversOf(instance, new Box<>(List.of(new Paid(1))))).containsExactlyInAnyOrder("several");
        assertThat(receiversOf(instance, new Box<>(List.of(new Paid(1), new Cancelled(1)))))
                .isEmpty();
        assertThat(receiversOf(instance, new Box<>(7L))).containsExactlyInAnyOrder("number");
        assertThat(receiversOf(instance, new Box<>("seven"))).containsExactlyInAnyOrder("text");
        assertThat(receiversOf(instance, new Batch<>(List.of(new Box<>(new Paid(1))))))
                .containsExactlyInAnyOrder("batch");
        assertThat(receiversOf(instance, new Batch<>(List.of(new Box<>(new Cancelled(1))))))
                .isEmpty();
        assertThat(receiversOf(instance, new Box<>(new Customer.Created(1))))
                .containsExactlyInAnyOrder("boxedCustomer");
        assertThat(receiversOf(instance, new Box<>(new Invoice.Created(1)))).isEmpty();
        assertThat(receiversOf(instance, new Customer.Created(1))).containsExactlyInAnyOrder("customer");
        assertThat(receiversOf(instance, new Client.Created(1))).containsExactlyInAnyOrder("customer");
        assertThat(receiversOf(instance, new Invoice.Created(1))).isEmpty();
        assertThat(receiversOf(instance, List.of(new Customer.Created(1)))).containsExactlyInAnyOrder("customers");
        assertThat(receiversOf(instance, List.of(new Invoice.Created(1)))).isEmpty();

        assertThat(log)
                .contains("annotate one with @MessageType")
                .doesNotContain("dead letter", "cannot be distinguished");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",shop.former.Created", "damaged\n\n/x,"})
    void movedClassAndMessageWithoutTheHeaderArrive(String classes) throws Exception {
        PayloadReader reader = new PayloadReader(
                Subscriber.of("sales", Customer.Created.class, message -> {}),
                List.of(),
                new JsonPayloadCodec(new JsonMapper()),
                new Messaging(WorkContext.NONE, false));
        Headers headers = Headers.of(Map.of(TypeNames.HEADER, "Created", ClassesHeader.NAME, classes));

        assertThat(reader.read(
                        Body.of("{\"id\":1}".getBytes(StandardCharsets.UTF_8)),
                        headers,
                        new PayloadReader.Registered(Set.of(), Set.of(), false)))
                .isEqualTo(new Customer.Created(1));
    }

    record Shipping(Deployments.Calls calls) {
        @CausalListener(topic = "orders", name = "shipping", oncePerApplication = true)
        void on(Box<Paid> paid) {
            calls.add(paid);
        }
    }

    record RenamedShipping(Deployments.Calls calls) {
        record Settled(long id) {}

        @CausalListener(topic = "orders", name = "shipping", oncePerApplication = true)
        void on(Box<Settled> settled) {
            calls.add(settled);
        }
    }

    @Test
    void renamedContentWaitsInsteadOfBeingSkipped(CapturedOutput log) {
        deployments.start(List.of(Shipping.class)).stop();

        deployments.start(List.of(RenamedShipping.class)).publish("orders", new Box<>(new Paid(1)));

        StoreBackedInstances.eventually(() -> assertThat(log).contains("shipping is stuck", "formerNames = \"Paid\""));
    }

    record Day(@JsonFormat(pattern = "yyyy") LocalDate date) {}

    @Test
    void unreadableValueIsRefusedOnlyIfAListenerDeclaresItsClass() {
        Deployments.Instance instance = deployments.start(List.of());
        CrossInstanceSynchronizer messages = instance.bean(CrossInstanceSynchronizer.class);
        Day day = new Day(LocalDate.EPOCH);
        messages.subscribe(Subscriber.of("sales", Object.class, message -> deployments.calls.add(message.payload())));
        assertThat(receiversOf(instance, day)).containsExactly(Map.of("date", "1970"));

        messages.subscribe(Subscriber.of("sales", Day.class, message -> {}).withName("days"));
        assertThatThrownBy(() -> instance.publish("sales", day))
                .isInstanceOf(MessageRefusedException.class)
                .hasMessageContaining("cannot read it");
    }
}

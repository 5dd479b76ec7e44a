package io.coordination.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A sample of waiting messages whose types have the same names and fields. Only the header with their classes tells
 * them apart, and only the stored type arguments of a listener show that its type has changed.
 */
final class PayloadClassesSample {

    private static final String TOPIC = "parcels";

    private static final Envelope<Sent> SENT = new Envelope<>(new Sent("1"));
    private static final Envelope<Lost> LOST = new Envelope<>(new Lost("2"));
    private static final Billing.Done BILLED = new Billing.Done("3");
    private static final Shipping.Done SHIPPED = new Shipping.Done("4");

    record Envelope<T>(T content) {}

    record Sent(String parcel) {}

    record Lost(String parcel) {}

    record Damaged(String parcel) {}

    interface Billing {
        record Done(String parcel) {}
    }

    interface Shipping {
        record Done(String parcel) {}
    }

    private PayloadClassesSample() {}

    static void leaveBehind(Product product) {
        start(product, Listeners.class, OldClaims.class).close();
        try (ConfigurableApplicationContext application = start(product)) {
            CrossInstanceSynchronizer messages = application.getBean(CrossInstanceSynchronizer.class);
            for (Object payload : List.of(LOST, SENT, SHIPPED, BILLED)) {
                messages.publish(TOPIC, payload).toCompletableFuture().join();
            }
        }
    }

    static void assertRouted(Product product) {
        try (ConfigurableApplicationContext application =
                start(product, Listeners.class, NewClaims.class, HeadersSample.Failures.class)) {
            List<Object> received = application.getBean(Listeners.class).received();
            Await.untilAsserted(() -> assertThat(received).as("payloads").containsExactlyInAnyOrder(SENT, BILLED));
            Await.untilAsserted(() -> assertThat(application.getBean(HeadersSample.Failures.class).messages)
                    .as("failures of the listener whose type argument has changed")
                    .singleElement()
                    .asString()
                    .contains("Lost"));
        }
    }

    private static ConfigurableApplicationContext start(Product product, Class<?>... sources) {
        return Application.start(
                product, "classes", List.of(sources), "--coordination.messages.topics.parcels.publish=durable");
    }

    static class Listeners {

        private final List<Object> received = new CopyOnWriteArrayList<>();

        @CausalListener(topic = TOPIC, name = "track", oncePerApplication = true, key = "'all'")
        public void track(Envelope<Sent> envelope) {
            received.add(envelope);
        }

        @CausalListener(topic = TOPIC, name = "book", oncePerApplication = true, key = "'all'")
        public void book(Billing.Done done) {
            received.add(done);
        }

        List<Object> received() {
            return received;
        }
    }

    static class OldClaims {

        @CausalListener(topic = TOPIC, name = "claim", oncePerApplication = true)
        public void claim(Envelope<Lost> envelope) {}
    }

    static class NewClaims {

        @CausalListener(topic = TOPIC, name = "claim", oncePerApplication = true)
        public void claim(Envelope<Damaged> envelope) {}
    }
}

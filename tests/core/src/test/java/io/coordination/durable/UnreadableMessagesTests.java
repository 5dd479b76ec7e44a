package io.coordination.durable;

import static io.coordination.durable.SimulatedShop.TOPIC;
import static io.coordination.durable.SimulatedShop.UNREADABLE_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.PayloadCodec;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.channel.Body;
import io.coordination.durable.SimulatedShop.Instance;
import io.coordination.work.internal.TypeProblems;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests for messages that only a newer version of the application can read. */
@Timeout(60)
@ExtendWith(InlineWorkers.class)
class UnreadableMessagesTests {

    record Order(String customer, String item) {

        @Override
        public String toString() {
            return customer + " " + item;
        }
    }

    /** Reads all orders except those with a part that begins with the unknown word. */
    private record Version(String unknownWord) implements PayloadCodec, PayloadChecks {

        @Override
        public byte[] write(Object value) {
            return value.toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            String[] parts = new String(bytes, StandardCharsets.UTF_8).split(" ", -1);
            return new Order(readPart(parts[0]), readPart(parts[1]));
        }

        private String readPart(String part) {
            return part.startsWith(unknownWord) ? "null" : part;
        }

        @Override
        public Reading read(Body payload, Type type, String notes) {
            Object order = read(payload.bytes(), type);
            return new Reading(order, order.toString().contains("null") ? "A value is unknown." : null, false);
        }

        @Override
        public Object readPartially(Body payload, Type type) {
            return read(payload.bytes(), type);
        }

        @Override
        public PayloadChecks checks() {
            return this;
        }

        @Override
        public Verification verify(Object payload, byte[] written) {
            return Verification.NONE;
        }

        @Override
        public String findReadingProblem(Body payload, Type type, String notes) {
            return null;
        }

        @Override
        public TypeProblems findProblems(Type type) {
            return new TypeProblems(null, List.of());
        }
    }

    private static final Version OLD = new Version("new");
    private static final Version NEW = new Version("newer");

    private final SimulatedShop shop = new SimulatedShop();

    private Subscriber<Order> shipping() {
        OncePerApplication<Order> handler = new OncePerApplication<>() {
            @Override
            public String key(ReceivedMessage<Order> message) {
                return message.payload().customer();
            }

            @Override
            public void handle(ReceivedMessage<Order> message) {
                shop.ship(message.payload().toString());
            }
        };
        // A single attempt shows that waiting uses up none
        return Subscriber.of(TOPIC, Order.class, handler)
                .withName("shipping")
                .withOptions(OncePerApplication.DEFAULTS.withAttempts(1));
    }

    private Subscriber<Order> mails() {
        return Subscriber.<Order>of(
                        TOPIC,
                        Order.class,
                        message -> shop.ship(message.payload().toString()))
                .withName("mails");
    }

    private void publish(Instance instance, String... orders) {
        shop.tables.transactions.run(() -> Stream.of(orders)
                .forEach(order -> instance.messages.publish(
                        TOPIC, NEW.read(order.getBytes(StandardCharsets.UTF_8), Order.class))));
    }

    @Test
    void unreadableMessageHoldsBackOnlyItsKeyUntilANewVersionStarts() {
        Instance old = shop.start("old", OLD, shipping());
        publish(old, "ann new-tea", "ann milk", "bob milk");

        shop.advance(UNREADABLE_TIMEOUT.dividedBy(2));
        assertThat(shop.shipments).containsExactly("bob milk");
        assertThat(old.backlogs()).containsEntry("shipping", 2L);
        shop.start("new", NEW, shipping());

        shop.drain();
        assertThat(shop.shipments).containsExactly("bob milk", "ann new-tea", "ann milk");
        assertThat(shop.deadLetters).isEmpty();
    }

    @Test
    void unreadableKeyHoldsBackAllLaterMessages() {
        Instance old = shop.start("old", OLD, shipping());
        publish(old, "bob tea", "new-ann tea", "bob milk", "new-ann milk");

        shop.advance(UNREADABLE_TIMEOUT.dividedBy(2));
        assertThat(shop.shipments).containsExactly("bob tea");
        shop.start("new", NEW, shipping());

        shop.drain();
        assertThat(shop.shipments).hasSize(4).containsSubsequence("new-ann tea", "new-ann milk");
        assertThat(shop.deadLetters).isEmpty();
    }

    @Test
    void oldAndNewInstancesShareMessagesInOrder() {
        Random random = new Random(61);
        Instance old = shop.start("old", OLD, shipping());
        shop.start("old too", OLD, shipping());
        shop.start("new", NEW, shipping());
        List<String> orders = IntStream.range(0, 300)
                .mapToObj(number -> (random.nextInt(20) == 0 ? "new" : "") + "k" + random.nextInt(8)
                        + (random.nextInt(5) == 0 ? " new" : " old") + number)
                .toList();

        for (String order : orders) {
            publish(old, order);
            shop.advance(Duration.ofMillis(random.nextInt(50)));
        }

        shop.drain();
        assertThat(SimulatedShop.groupByKey(shop.shipments)).isEqualTo(SimulatedShop.groupByKey(orders));
        assertThat(shop.deadLetters).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"shipping, ann new", "shipping, new-ann tea", "mails, ann new"})
    void waitingMessagesBecomeDeadLettersTogetherAfterTheTimeout(String listener, String unreadable) {
        Instance old = shop.start("old", OLD, listener.equals("mails") ? mails() : shipping());
        shop.advance(Duration.ofSeconds(1));
        publish(old, unreadable + 1, unreadable + 2, unreadable + 3, "ann milk");

        shop.advance(UNREADABLE_TIMEOUT.minusSeconds(1));
        assertThat(shop.deadLetters).isEmpty();
        assertThat(shop.shipments).isEmpty();
        shop.advance(Duration.ofSeconds(40));

        assertThat(shop.deadLetters)
                .hasSize(3)
                .allSatisfy(letter -> assertThat(letter.cause()).hasMessage("A value is unknown."));
        assertThat(shop.shipments).containsExactly("ann milk");
    }

    @Test
    void listenerOfEachInstanceContinuesAfterItsUpdate() {
        Instance old = shop.start("a", OLD, mails());
        publish(old, "ann new-tea", "bob milk");
        shop.advance(Duration.ofSeconds(10));
        assertThat(shop.shipments).isEmpty();
        old.stop();

        shop.start("a", NEW, mails());

        shop.drain();
        assertThat(shop.shipments).containsExactly("ann new-tea", "bob milk");
    }
}

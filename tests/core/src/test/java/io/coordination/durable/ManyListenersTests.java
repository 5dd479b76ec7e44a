package io.coordination.durable;

import static io.coordination.durable.SimulatedShop.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.durable.SimulatedShop.Instance;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.Scan;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a topic with several types of messages, of which each listener wants only some. */
@Timeout(120)
@ExtendWith(InlineWorkers.class)
class ManyListenersTests {

    sealed interface Event {
        int number();
    }

    record Sold(int number) implements Event {}

    record Paid(int number) implements Event {}

    record Refunded(int number) implements Event {}

    private static final List<IntFunction<Event>> EVENTS = List.of(Sold::new, Paid::new, Refunded::new);
    private static final List<Class<? extends Event>> TYPES =
            List.of(Sold.class, Paid.class, Refunded.class, Event.class);

    private static final PayloadCodec CODEC = new PayloadCodec() {
        @Override
        public byte[] write(Object value) {
            return (TYPES.indexOf(value.getClass()) + "" + ((Event) value).number()).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            return EVENTS.get(bytes[0] - '0')
                    .apply(Integer.parseInt(new String(bytes, StandardCharsets.UTF_8).substring(1)));
        }
    };

    private record Listener(String name, Class<? extends Event> type, boolean isOnce) {}

    private final SimulatedShop shop = new SimulatedShop();
    private final List<Event> published = new ArrayList<>();

    /** By the name of the listener, which is followed by the node if it runs on each instance. */
    private final Map<String, List<Event>> handled = new HashMap<>();

    private final Random random = new Random(0);
    private boolean areListenersFailing;

    ManyListenersTests() {}

    private Instance start(String node, List<Listener> listeners) {
        return shop.start(
                node,
                CODEC,
                listeners.stream()
                        .map(listener -> subscriber(listener, listener.type(), node))
                        .toArray(Subscriber<?>[]::new));
    }

    private <T extends Event> Subscriber<T> subscriber(Listener listener, Class<T> type, String node) {
        List<Event> events =
                handled.computeIfAbsent(listener.name() + (listener.isOnce() ? "" : node), name -> new ArrayList<>());
        MessageHandler<T> handler = message -> {
            if (areListenersFailing && message.attempt() == 1 && random.nextInt(40) == 0) {
                throw new IllegalStateException("simulated");
            }
            shop.tables.transactions.write(() -> events.add(message.payload()));
        };
        OncePerApplication<T> once = new OncePerApplication<>() {
            @Override
            public String key(ReceivedMessage<T> message) {
                return "all";
            }

            @Override
            public void handle(ReceivedMessage<T> message) throws Exception {
                handler.handle(message);
            }
        };
        return Subscriber.of(TOPIC, type, listener.isOnce() ? once : handler)
                .withName(listener.name())
                .withOptions(OncePerApplication.DEFAULTS);
    }

    private void publish(Instance instance, IntFunction<Event> type) {
        published.add(type.apply(published.size()));
        instance.messages.publish(TOPIC, published.get(published.size() - 1));
    }

    private List<Event> publishedOf(Class<?> type) {
        return published.stream().filter(type::isInstance).toList();
    }

    /** One listener wants sales, and the others want refunds. */
    private static List<Listener> listeners(int count, boolean isOnce) {
        return IntStream.range(0, count)
                .mapToObj(
                        number -> new Listener("listener" + number, number == 0 ? Sold.class : Refunded.class, isOnce))
                .toList();
    }

    private List<String> recordWork(int listeners, boolean isOnce) {
        Instance instance = start("a", listeners(listeners, isOnce));
        for (int i = 0; i < 30; i++) {
            publish(instance, Sold::new);
            shop.advance(Duration.ofMillis(200));
        }
        shop.drain();
        assertThat(handled.get(isOnce ? "listener0" : "listener0a")).isEqualTo(published);
        return shop.work;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void listenersThatWantNothingNeedNoThreadAndNoStatement(boolean isOnce) {
        assertThat(recordWork(48, isOnce)).isEqualTo(new ManyListenersTests().recordWork(2, isOnce));
    }

    @Test
    void busyListenersReadOnlyTheirOwnPartOfABacklog() {
        Instance instance = start("a", listeners(48, true));
        shop.tables.transactions.run(() ->
                IntStream.range(0, 1_000).forEach(i -> publish(instance, i % 100 == 0 ? Refunded::new : Sold::new)));
        shop.drain();

        assertThat(handled.get("listener0")).isEqualTo(publishedOf(Sold.class));
        assertThat(handled.get("listener47")).isEqualTo(publishedOf(Refunded.class));
        assertThat(shop.tables.messagesPolled)
                .isLessThan(2L * handled.values().stream().mapToInt(List::size).sum());
    }

    @Test
    void cursorsAtDifferentPositionsAreSavedTogether() {
        Instance instance =
                start("a", List.of(new Listener("sales", Sold.class, true), new Listener("cash", Paid.class, true)));
        for (IntFunction<Event> type : EVENTS) {
            publish(instance, type);
            shop.advance(Duration.ofMillis(250));
        }
        shop.drain();

        assertThat(shop.work).containsOnlyOnce("pass");
    }

    @Test
    void listenerWithAFullScanIsWokenWithoutTheHeartbeat() {
        Instance instance = start("a", listeners(2, true));
        shop.tables.transactions.run(() -> IntStream.range(0, 300).forEach(i -> publish(instance, Sold::new)));
        shop.advance(Duration.ofMillis(100));

        publish(instance, Sold::new);
        shop.advance(Duration.ofMillis(100));

        assertThat(shop.tables.listener(new ListenerName(TOPIC, "listener0")).deliveries)
                .containsKey(301L);
    }

    @Test
    void messageThatArrivesWhileAHeartbeatTrimsAFullScanDoesNotWaitForTheNextOne() {
        Instance instance = start("a", listeners(1, true));
        publish(instance, Refunded::new);
        shop.tables.transactions.run(() -> IntStream.range(0, 256).forEach(i -> publish(instance, Sold::new)));
        shop.advance(Duration.ofMillis(100));
        shop.afterCall = method -> {
            if (method.equals("queryProgress") && published.size() == 257) {
                // Delays the poll until the heartbeat has ended
                shop.isFailing = name -> name.endsWith("unExclusively");
                publish(instance, Sold::new);
                shop.isFailing = _ -> false;
            }
        };

        shop.advanceUntil(() -> published.size() == 258);
        shop.advance(Duration.ofMillis(500));

        assertThat(shop.tables.listener(new ListenerName(TOPIC, "listener0")).deliveries)
                .containsKey(258L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void backlogsAndConfirmationsDoNotWaitForTheHeartbeat(boolean isOnce) {
        Instance instance = start("a", listeners(3, isOnce));
        publish(instance, Sold::new);
        shop.advance(Duration.ofMillis(200));
        assertThat(instance.backlogs())
                .hasSize(3)
                .allSatisfy((listener, messages) -> assertThat(messages).isZero());

        var confirmed = instance.messages.publish(
                TOPIC, new Sold(1), PublishOptions.defaults().withGuarantee(Guarantee.HANDLED));
        shop.advance(Duration.ofMillis(200));

        assertThat(confirmed).isCompleted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stoppedInstanceLeavesNoBacklogOfUnwantedMessages(boolean isOnce) {
        Instance instance = start("a", listeners(3, isOnce));
        publish(instance, Sold::new);
        shop.advance(Duration.ofMillis(200));

        instance.stop();

        assertThat(start("b", List.of()).backlogs())
                .hasSize(3)
                .allSatisfy((listener, messages) -> assertThat(messages).isZero());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newTypeOfAListenerWaitsForItsNewVersion(boolean isOnce) {
        Instance old = start("old", List.of(new Listener("audit", Sold.class, isOnce)));
        publish(old, Refunded::new);
        shop.drain();
        List<Listener> updated = List.of(new Listener("audit", Paid.class, isOnce));
        start("new", updated).stop();

        publish(old, Paid::new);
        shop.advance(Duration.ofSeconds(20));
        assertThat(old.backlogs()).containsEntry("audit", 1L);
        start("new", updated);

        shop.advanceUntil(() -> handled.get(isOnce ? "audit" : "auditnew").equals(publishedOf(Paid.class)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void positionsThatAFailoverAssignsAgainAreNotPassed(boolean isOnce) {
        for (int afterFailover = 1; afterFailover <= 5; afterFailover++) {
            new ManyListenersTests().failOver(isOnce, afterFailover);
        }
    }

    private void failOver(boolean isOnce, int afterFailover) {
        Instance instance = start("a", List.of(new Listener("audit", Refunded.class, isOnce)));
        IntStream.range(0, 3).forEach(i -> publish(instance, Sold::new));
        shop.advance(Duration.ofMillis(100));

        shop.tables.topic(TOPIC).log.clear();
        shop.tables.topic(TOPIC).cursors.replaceAll((id, cursor) -> cursor.withPosition(0));
        publish(instance, Refunded::new);
        IntStream.range(1, afterFailover).forEach(i -> publish(instance, Sold::new));
        shop.drain();

        assertThat(handled.get(isOnce ? "audit" : "audita"))
                .as("each wanted message is handled")
                .isEqualTo(publishedOf(Refunded.class));
    }

    @Test
    void generatedListenersGetExactlyTheirMessages() {
        IntStream.range(0, Seeds.outOf(300)).forEach(seed -> new ManyListenersTests().walk(seed));
    }

    /** One instance runs throughout. Others start, stop and are killed, while listeners and the database fail. */
    private void walk(long seed) {
        random.setSeed(seed);
        areListenersFailing = true;
        List<Listener> listeners = IntStream.range(0, random.nextInt(1, 7))
                .mapToObj(number -> new Listener(
                        "listener" + number, TYPES.get(random.nextInt(TYPES.size())), random.nextBoolean()))
                .toList();
        List<Instance> instances = new ArrayList<>(List.of(start("first", listeners)));
        for (int step = 0; step < 30; step++) {
            Instance instance = instances.get(random.nextInt(instances.size()));
            String listener = listeners.get(random.nextInt(listeners.size())).name();
            switch (random.nextInt(12)) {
                case 0 -> instances.add(start("node" + step, listeners));
                case 1 ->
                    instances.stream()
                            .skip(1)
                            .findFirst()
                            .filter(instances::remove)
                            .ifPresent(Instance::stop);
                case 2 ->
                    instances.stream()
                            .skip(1)
                            .findFirst()
                            .filter(instances::remove)
                            .ifPresent(Instance::pause);
                case 3 -> instance.topics.pauses.pause(listener, "operator");
                case 4 -> instance.topics.pauses.resume(listener);
                case 5 -> instance.backlogs();
                default -> {
                    IntFunction<Event> usual = EVENTS.get(random.nextInt(EVENTS.size()));
                    IntFunction<Event> type = number ->
                            (random.nextInt(10) == 0 ? EVENTS.get(random.nextInt(EVENTS.size())) : usual).apply(number);
                    int count = random.nextInt(40) == 0 ? 300 : random.nextInt(1, 12);
                    shop.tables.transactions.run(() -> IntStream.range(0, count).forEach(i -> publish(instance, type)));
                }
            }
            shop.isFailing = _ -> random.nextInt(6) == 0;
            shop.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 30 : 1_500)));
            shop.isFailing = method -> false;
        }
        listeners.forEach(listener -> instances.get(0).topics.pauses.resume(listener.name()));
        shop.advanceUntil(() -> shop.tables.messages().findAny().isEmpty());

        for (Listener listener : listeners) {
            assertThat(handled.get(listener.name() + (listener.isOnce() ? "" : "first")))
                    .as("each wanted message is handled, with seed " + seed)
                    .isEqualTo(publishedOf(listener.type()));
        }
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(500, seed -> {
            new ManyListenersTests().walk(seed);
            positionsThatAFailoverAssignsAgainAreNotPassed(true);
        });
    }

    static Stream<Mutation> mutations() {
        String skipped = "(?s).*each wanted message is handled.*";
        return Stream.of(
                new Mutation(
                        "a gap includes a wanted message",
                        skipped,
                        Mutant.of(Scan.class, "Gap.after(entry)", "new Gap(0, entry.position(), entry.key())")),
                new Mutation(
                        "a scan forgets wanted messages that the cursor has not passed",
                        skipped,
                        Mutant.of(Scan.class, "wanted.tailMap(cursor, false)", "wanted.tailMap(cursor + 1, false)")),
                new Mutation(
                        "a gap continues in another log",
                        skipped,
                        Mutant.of(Gap.class, "lastKey.equals(entry.key())", "true")));
    }
}

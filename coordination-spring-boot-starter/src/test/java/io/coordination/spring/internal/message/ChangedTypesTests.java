package io.coordination.spring.internal.message;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Subscriber;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.journal.DurableOperationException;
import io.coordination.journal.DurableOperations;
import io.coordination.journal.StuckOperation;
import io.coordination.journal.ValueCodec;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.spring.internal.message.Deployments.Instance;
import io.coordination.spring.internal.message.OrderVersions.Change;
import io.coordination.spring.internal.message.OrderVersions.Stuck;
import io.coordination.spring.message.JsonLibrary;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.support.GenericApplicationContext;

/** Stores a message, an argument and a result for each change of a type, and reads them with the other version. */
@Timeout(120)
@Tag("system")
class ChangedTypesTests {

    private static final List<Change> CHANGES = OrderVersions.all();

    @Nested
    class FromJackson2 extends Update {
        FromJackson2() {
            super(JsonLibrary.JACKSON_2, JsonLibrary.JACKSON_3);
        }
    }

    @Nested
    class FromJackson3 extends Update {
        FromJackson3() {
            super(JsonLibrary.JACKSON_3, JsonLibrary.JACKSON_2);
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Update {

        private final Deployments deployments = new Deployments();
        private final Map<Change, Object> payloads = new ConcurrentHashMap<>();
        private final Map<Change, Object> arguments = new ConcurrentHashMap<>();
        private final Map<Change, Callable<Object>> repeatedCalls = new HashMap<>();
        private final Instance reader;

        Update(JsonLibrary writerLibrary, JsonLibrary readerLibrary) {
            Instance writer = start(writerLibrary, context -> {});
            CHANGES.forEach(change -> store(writer, change, change.stored().getClass()));
            eventually(() -> assertThat(writer.stuck()).hasSameSizeAs(CHANGES));
            writer.stop();
            reader = start(
                    readerLibrary,
                    context -> CHANGES.forEach(change -> context.registerBean(
                            nameOf(change),
                            Subscriber.class,
                            () -> Subscriber.of(
                                            nameOf(change),
                                            change.reader(),
                                            message -> payloads.put(change, message.payload()))
                                    .withName(nameOf(change)))));
            CHANGES.forEach(change -> read(change, change.reader()));
            reader.retryStuck();
        }

        @AfterAll
        void stop() {
            deployments.close();
        }

        private static String nameOf(Change change) {
            return "change" + CHANGES.indexOf(change);
        }

        private Instance start(JsonLibrary library, Consumer<GenericApplicationContext> beans) {
            Stream<String> topics = CHANGES.stream()
                    .map(change -> "coordination.messages.topics." + nameOf(change) + ".publish=durable");
            return deployments.start(
                    beans.andThen(context -> {
                        context.registerBean(PayloadCodec.class, () -> library.payloadCodec(context));
                        context.registerBean(
                                ValueCodec.class, () -> library.valueCodec(context), bean -> bean.setPrimary(true));
                    }),
                    Stream.concat(topics, Stream.of("coordination.messages.unreadable-timeout=0s"))
                            .toArray(String[]::new));
        }

        private <T> void store(Instance writer, Change change, Class<T> type) {
            T value = type.cast(change.stored());
            writer.publish(nameOf(change), value);
            assertThatNoException().isThrownBy(call(writer, change, type, () -> value)::call);
            Operation<String> charge = writer.bean(DurableOperations.class)
                    .define(nameOf(change), type, String.class)
                    .rollback((order, context) -> {
                        throw new IOException("offline");
                    })
                    .register()
                    .of(value, context -> {
                        throw new IOException("offline");
                    });
            assertThatThrownBy(() -> writer.bean(AtomicOperationExecutor.class).execute(charge))
                    .hasStackTraceContaining("offline");
        }

        private <T> void read(Change change, Class<T> type) {
            reader.bean(DurableOperations.class)
                    .define(nameOf(change), type, String.class)
                    .rollback((order, context) -> arguments.put(change, order))
                    .register();
            repeatedCalls.put(change, call(reader, change, type, () -> {
                throw new AssertionError("The body must not run again.");
            }));
        }

        private static <T> Callable<Object> call(Instance instance, Change change, Class<T> type, Supplier<T> body) {
            String name = "result of " + nameOf(change);
            Operation<T> operation = instance.bean(DurableOperations.class)
                    .define(name, String.class, type)
                    .register()
                    .of("", context -> body.get())
                    .withId(name);
            return () -> instance.bean(AtomicOperationExecutor.class).execute(operation);
        }

        List<Change> changes() {
            return CHANGES;
        }

        @ParameterizedTest
        @MethodSource("changes")
        void payloadArrivesUnchangedOrNamesItsField(Change change) {
            eventually(() -> assertOutcome(
                    change,
                    payloads.get(change),
                    reader.deadLetters().stream()
                            .filter(letter -> letter.topic().equals(nameOf(change)))
                            .map(StoredDeadLetter::error)));
        }

        @ParameterizedTest
        @MethodSource("changes")
        void argumentArrivesUnchangedOrNamesItsField(Change change) {
            eventually(() -> assertOutcome(
                    change,
                    arguments.get(change),
                    reader.stuck().stream()
                            .filter(stuck -> stuck.name().equals(nameOf(change)))
                            .map(StuckOperation::problem)));
        }

        @ParameterizedTest
        @MethodSource("changes")
        void resultArrivesUnchangedOrNamesItsField(Change change) throws Exception {
            try {
                assertOutcome(change, repeatedCalls.get(change).call(), Stream.empty());
            } catch (DurableOperationException refused) {
                assertOutcome(change, null, Stream.of(refused.getMessage()));
            }
        }

        private static void assertOutcome(Change change, @Nullable Object value, Stream<String> problems) {
            if (change.expected() instanceof Stuck stuck) {
                assertThat(value).isNull();
                assertThat(problems).singleElement().asString().contains(stuck.words());
            } else {
                assertThat(problems).isEmpty();
                assertThat(value)
                        .usingRecursiveComparison()
                        .withStrictTypeChecking()
                        .isEqualTo(change.expected());
            }
        }
    }
}

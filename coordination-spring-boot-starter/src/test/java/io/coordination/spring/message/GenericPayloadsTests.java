package io.coordination.spring.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeInfo.As;
import com.fasterxml.jackson.annotation.JsonTypeInfo.Id;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.coordination.causal.PayloadCodec;
import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.ResolvableType;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;

@Tag("integration")
class GenericPayloadsTests {

    /** Reads and writes generic containers the way release 0.2 does. */
    private static final JsonMapper PLAIN_MAPPER = JsonMapper.shared();

    private final PayloadCodec codec = jacksonVersion().payloadCodec();
    private final List<PayloadCodec> readers = Arrays.stream(JacksonVersion.values())
            .map(JacksonVersion::payloadCodec)
            .toList();

    JacksonVersion jacksonVersion() {
        return JacksonVersion.JACKSON_3;
    }

    static Stream<Arguments> subtypes() {
        return Stream.of(
                Arguments.of(Payment.class, new Card("17")),
                Arguments.of(Card.class, new Card("17")),
                Arguments.of(Payment.class, Cash.EURO),
                Arguments.of(Payment.class, new Voucher("17")),
                Arguments.of(Payment.class, new Coins(List.of(1, 2))),
                Arguments.of(ObjectWrapped.class, new ObjectWrapped.One(1)),
                Arguments.of(ArrayWrapped.class, new ArrayWrapped.One(1)),
                Arguments.of(External.class, new External.One(1)),
                Arguments.of(Existing.class, new Existing.One("one")),
                Arguments.of(Deduced.class, new Deduced.Two(2)),
                Arguments.of(Visible.class, new Visible.One("first", 1)),
                Arguments.of(Visible.class, new Visible.One("second", 1)));
    }

    @ParameterizedTest
    @MethodSource("subtypes")
    void subtypeRoundTripsInEveryContainer(Class<?> declared, Object value) throws Exception {
        TypedPayload unwrapped = new TypedPayload(value, declared);
        for (TypedPayload wrapped : unwrapped.wrapInEveryContainer()) {
            assertRoundTrip(wrapped);
        }
    }

    @Test
    void subtypeRoundTripsInEveryPairOfContainers() throws Exception {
        for (TypedPayload unwrapped : List.of(
                new TypedPayload(new Card("17"), Payment.class),
                new TypedPayload(new ArrayWrapped.One(1), ArrayWrapped.class))) {
            for (TypedPayload inner : unwrapped.wrapInEveryContainer()) {
                for (TypedPayload nested : inner.wrapInEveryContainer()) {
                    assertRoundTrip(nested);
                }
            }
        }
    }

    private void assertRoundTrip(TypedPayload payload) throws Exception {
        byte[] json = codec.write(payload.value());
        String description = ResolvableType.forType(payload.type()) + " from " + new String(json, UTF_8);

        for (PayloadCodec reader : readers) {
            assertThat(reader.read(json, payload.type()))
                    .as(description)
                    .usingRecursiveComparison()
                    .isEqualTo(payload.value());
        }
    }

    @Test
    void plainMapperReadsEveryContainer() throws Exception {
        for (TypedPayload payload :
                new TypedPayload(new ObjectWrapped.One(1), ObjectWrapped.class).wrapInEveryContainer()) {
            assertThat(PLAIN_MAPPER.<Object>readValue(
                            json(payload.value()), PLAIN_MAPPER.constructType(payload.type())))
                    .usingRecursiveComparison()
                    .isEqualTo(payload.value());
        }
    }

    @Test
    void deductionRejectsClassNamesInThePayload() {
        for (String name : List.of(Undeclared.class.getName(), Deduced.Two.class.getName() + "<java.lang.Object>")) {
            byte[] json = ("[\"" + name + "\", {\"two\": 2}]").getBytes(UTF_8);

            assertThatThrownBy(() -> codec.read(json, Deduced.class)).hasMessageContaining("Could not resolve type id");
        }
    }

    @Test
    void containerCanMixSubtypesAndPlainValues() throws Exception {
        Pair<List<Payment>, String> pair = new Pair<>(List.of(new Card("17"), Cash.EURO), "red");
        Type declared = genericType(Pair.class, genericType(List.class, Payment.class), String.class);

        assertThat(codec.read(codec.write(pair), declared)).isEqualTo(pair);
    }

    @Test
    void typeNamesFromMixInsAreWritten() throws Exception {
        PayloadCodec codecWithMixIn = jacksonVersion()
                .payloadCodec(
                        mapper -> mapper.addMixIn(Plain.class, PlainMixIn.class),
                        builder -> builder.addMixIn(Plain.class, PlainMixIn.class));

        assertThat(new String(codecWithMixIn.write(new Envelope<>(new Plain(1))), UTF_8))
                .isEqualTo("{\"body\":{\"@type\":\"plain\",\"number\":1}}");
    }

    static Stream<Object> payloadsWithoutExtraTypeId() {
        ObjectWrapped value = new ObjectWrapped.One(1);
        return Stream.of(
                value,
                new ObjectWrapped[] {value},
                new Envelope<>(new Plain(1)),
                Map.of("numbers", List.of(1, 2.5, "three")),
                new Declared(value, List.of(value), new Envelope<>(value)),
                new Untyped(value, Map.of("one", value), List.of(value)),
                new Bounded<>(value),
                new WithoutId<>(value, List.of(value)),
                new WithExternalId<>("one", value),
                new Unwrapped<>(value),
                new Envelope<>(new Existing.One("one")),
                new Envelope<>(new ByClass.One(1)),
                new Envelope<>(new Cheque()));
    }

    @ParameterizedTest
    @MethodSource("payloadsWithoutExtraTypeId")
    void payloadsNeedingNoExtraTypeIdMatchPlainMapper(Object payload) throws Exception {
        assertThat(json(payload)).isEqualTo(plainJson(payload));
    }

    @Test
    void listenerWithItsOwnTypeIgnoresTheTypeId() throws Exception {
        record ListenerCard(String number) {}

        assertThat(codec.read(
                        codec.write(new Envelope<>(new Card("17"))), genericType(Envelope.class, ListenerCard.class)))
                .isEqualTo(new Envelope<>(new ListenerCard("17")));
    }

    String plainJson(Object payload) throws Exception {
        return PLAIN_MAPPER.writeValueAsString(payload);
    }

    private static Type genericType(Class<?> container, Type... arguments) {
        return ResolvableType.forClassWithGenerics(
                        container,
                        Arrays.stream(arguments).map(ResolvableType::forType).toArray(ResolvableType[]::new))
                .getType();
    }

    private String json(Object payload) throws Exception {
        return new String(codec.write(payload), UTF_8);
    }

    /** A payload and the type that its listener declares. */
    record TypedPayload(Object value, Type type) {

        List<TypedPayload> wrapInEveryContainer() {
            Page<Object> page = new Page<>();
            page.items = List.of(value);
            Extras<Object> extras = new Extras<>();
            extras.put("one", value);
            Bag<Object> bag = new Bag<>();
            bag.add(value);
            Object[] array =
                    (Object[]) Array.newInstance(ResolvableType.forType(type).toClass(), 1);
            array[0] = value;
            return List.of(
                    wrapIn(Envelope.class, new Envelope<>(value)),
                    wrapIn(Page.class, page),
                    wrapIn(Extras.class, extras),
                    wrapIn(Bag.class, bag),
                    wrapIn(Box.class, new Box<>(value)),
                    wrapIn(Result.class, new Result.Ok<>(value)),
                    wrapIn(List.class, List.of(value)),
                    wrapIn(Set.class, Set.of(value)),
                    wrapIn(Optional.class, Optional.of(value)),
                    new TypedPayload(array, (GenericArrayType) () -> type),
                    new TypedPayload(Map.of("one", value), genericType(Map.class, String.class, type)));
        }

        private TypedPayload wrapIn(Class<?> container, Object payload) {
            return new TypedPayload(payload, genericType(container, type));
        }
    }

    // ---- generic containers

    record Envelope<T>(T body) {}

    record Pair<A, B>(A first, B second) {}

    record Box<T>(@JsonValue T content) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Box {}
    }

    static class Page<T> {
        public List<? extends T> items;
    }

    static class Extras<T> {
        private final Map<String, T> values = new HashMap<>();

        @JsonAnySetter
        void put(String name, T value) {
            values.put(name, value);
        }

        @JsonAnyGetter
        Map<String, T> all() {
            return values;
        }
    }

    static class Bag<T> extends ArrayList<T> {
        private static final long serialVersionUID = 1L;
    }

    @JsonTypeInfo(use = Id.NAME, property = "outcome")
    sealed interface Result<T> {
        record Ok<T>(T value) implements Result<T> {}
    }

    record Declared(ObjectWrapped one, List<ObjectWrapped> several, Envelope<ObjectWrapped> envelope) {}

    record Untyped(Object one, Map<String, Object> byName, List<?> several) {}

    record Bounded<T extends ObjectWrapped>(T body) {}

    record WithoutId<T>(
            @JsonTypeInfo(use = Id.NONE) T one,
            @JsonTypeInfo(use = Id.NONE) List<T> several) {}

    record WithExternalId<T>(
            String kind,

            @JsonTypeInfo(use = Id.NAME, include = As.EXTERNAL_PROPERTY, property = "kind")
            T body) {}

    record Unwrapped<T>(@JsonUnwrapped T body) {}

    // ---- polymorphic types

    record Plain(int number) {}

    @JsonTypeInfo(use = Id.NAME)
    @JsonTypeName("plain")
    interface PlainMixIn {}

    @JsonTypeInfo(use = Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Card.class, name = "card"),
        @JsonSubTypes.Type(value = Cash.class, name = "cash"),
        @JsonSubTypes.Type(value = Coins.class, name = "coins"),
        @JsonSubTypes.Type(value = Voucher.class, name = "voucher")
    })
    interface Payment {}

    record Card(String number) implements Payment {}

    enum Cash implements Payment {
        EURO
    }

    record Coins(@JsonValue List<Integer> values) implements Payment {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Coins {}
    }

    @JsonSerialize(using = VoucherWriter.class)
    @com.fasterxml.jackson.databind.annotation.JsonSerialize(using = Jackson2GenericPayloadsTests.VoucherWriter.class)
    record Voucher(String code) implements Payment {}

    static class VoucherWriter extends ValueSerializer<Voucher> {

        @Override
        public void serialize(Voucher voucher, JsonGenerator json, SerializationContext context) {
            json.writeStartObject().writeStringProperty("code", voucher.code()).writeEndObject();
        }

        @Override
        public void serializeWithType(
                Voucher voucher, JsonGenerator json, SerializationContext context, TypeSerializer typeSerializer) {
            var id = typeSerializer.writeTypePrefix(
                    json, context, typeSerializer.typeId(voucher, JsonToken.START_OBJECT));
            json.writeStringProperty("code", voucher.code());
            typeSerializer.writeTypeSuffix(json, context, id);
        }
    }

    @JsonSerialize(using = ChequeWriter.class)
    @com.fasterxml.jackson.databind.annotation.JsonSerialize(using = Jackson2GenericPayloadsTests.ChequeWriter.class)
    record Cheque() implements Payment {}

    static class ChequeWriter extends ValueSerializer<Cheque> {

        @Override
        public void serialize(Cheque cheque, JsonGenerator json, SerializationContext context) {
            json.writeStartObject().writeStringProperty("type", "cheque").writeEndObject();
        }
    }

    @JsonTypeInfo(use = Id.NAME, include = As.WRAPPER_OBJECT)
    sealed interface ObjectWrapped {
        @JsonTypeName("one")
        record One(int number) implements ObjectWrapped {}
    }

    @JsonTypeInfo(use = Id.SIMPLE_NAME, include = As.WRAPPER_ARRAY)
    sealed interface ArrayWrapped {
        record One(int number) implements ArrayWrapped {}
    }

    @JsonTypeInfo(use = Id.NAME, include = As.EXTERNAL_PROPERTY)
    sealed interface External {
        record One(int number) implements External {}
    }

    @JsonTypeInfo(use = Id.NAME, include = As.EXISTING_PROPERTY, property = "kind", visible = true)
    sealed interface Existing {
        @JsonTypeName("one")
        record One(String kind) implements Existing {}
    }

    @JsonTypeInfo(use = Id.DEDUCTION)
    @JsonSubTypes({@JsonSubTypes.Type(Deduced.One.class), @JsonSubTypes.Type(Deduced.Two.class)})
    interface Deduced {
        record One(int one) implements Deduced {}

        record Two(int two) implements Deduced {}
    }

    record Undeclared(int two) implements Deduced {}

    /** Also exposes the type id as a regular property, and has two names for one class. */
    @JsonTypeInfo(use = Id.NAME, property = "kind", visible = true)
    @JsonSubTypes(
            @JsonSubTypes.Type(
                    value = Visible.One.class,
                    names = {"first", "second"}))
    interface Visible {
        record One(String kind, int number) implements Visible {}
    }

    @JsonTypeInfo(use = Id.CLASS, defaultImpl = ByClass.One.class)
    interface ByClass {
        record One(int number) implements ByClass {}
    }
}

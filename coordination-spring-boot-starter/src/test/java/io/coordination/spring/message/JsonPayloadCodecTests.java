package io.coordination.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.jsontype.impl.LaissezFaireSubTypeValidator;
import io.coordination.causal.PayloadCodec;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.ParameterizedTypeReference;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DefaultTyping;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

class JsonPayloadCodecTests {

    private final PayloadCodec codec = jacksonVersion().payloadCodec();

    JacksonVersion jacksonVersion() {
        return JacksonVersion.JACKSON_3;
    }

    Class<? extends Exception> failureType() {
        return JacksonException.class;
    }

    Class<?> treeType() {
        return JsonNode.class;
    }

    @Test
    void valueIsReadAsTheDeclaredGenericType() throws Exception {
        List<Seat> seats = List.of(new Seat("A-12", Instant.parse("2026-01-02T03:04:05Z")));
        Type declared = new ParameterizedTypeReference<List<Seat>>() {}.getType();

        assertThat(codec.read(codec.write(seats), declared)).isEqualTo(seats);
        assertThat(codec.read(codec.write(42), int.class)).isEqualTo(42);
    }

    @Test
    void stringsAndBytesPassThroughUnchanged() throws Exception {
        assertThat(codec.write("{\"row\": 7}")).isEqualTo("{\"row\": 7}".getBytes(StandardCharsets.UTF_8));
        assertThat(codec.read(codec.write("grün"), String.class)).isEqualTo("grün");
        assertThat(codec.read(new byte[] {-1, 0}, byte[].class)).isEqualTo(new byte[] {-1, 0});
        assertThat(codec.read(codec.write("{\"row\": 7}"), treeType())).hasToString("{\"row\":7}");
        assertThat(codec.read(codec.write(Map.of("row", 7)), String.class)).isEqualTo("{\"row\":7}");
    }

    @Test
    void unknownPropertiesAreIgnoredAndMissingOnesAreNull() throws Exception {
        // Jackson 2 fails on unknown properties by default
        PayloadCodec strictCodec = jacksonVersion()
                .payloadCodec(
                        mapper -> mapper, builder -> builder.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));
        byte[] newerPayload = "{\"name\": \"A-12\", \"colour\": \"red\"}".getBytes(StandardCharsets.UTF_8);

        assertThat(strictCodec.read(newerPayload, Seat.class)).isEqualTo(new Seat("A-12", null));
    }

    @Test
    void missingPrimitiveIsReadAsZero() throws Exception {
        assertThat(codec.read("{}".getBytes(StandardCharsets.UTF_8), Row.class)).isEqualTo(new Row(0));
    }

    @Test
    void subtypesInAListKeepTheirTypes() throws Exception {
        List<Change> changes = List.of(new Change.Sold("A-12"), new Change.Freed(7));
        Type declared = new ParameterizedTypeReference<List<Change>>() {}.getType();

        assertThat(codec.read(codec.write(changes), declared)).isEqualTo(changes);
    }

    @Test
    void otherMapperSettingsArePreserved() throws Exception {
        PayloadCodec snakeCaseCodec = jacksonVersion()
                .payloadCodec(
                        mapper -> mapper.setPropertyNamingStrategy(
                                com.fasterxml.jackson.databind.PropertyNamingStrategies.SNAKE_CASE),
                        builder -> builder.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE));

        assertThat(new String(snakeCaseCodec.write(new Row(7)), StandardCharsets.UTF_8))
                .isEqualTo("{\"row_number\":7}");
    }

    @Test
    void classNamesInPayloadsAreNotResolved() throws Exception {
        PayloadCodec defaultTypingCodec = jacksonVersion()
                .payloadCodec(
                        mapper -> mapper.activateDefaultTyping(
                                LaissezFaireSubTypeValidator.instance, ObjectMapper.DefaultTyping.NON_FINAL_AND_ENUMS),
                        builder -> builder.activateDefaultTyping(
                                BasicPolymorphicTypeValidator.builder()
                                        .allowIfSubType(Object.class)
                                        .build(),
                                DefaultTyping.NON_FINAL_AND_ENUMS));
        String rowClassName = Row.class.getName();
        byte[] wrapped = ("[\"" + rowClassName + "\", {\"rowNumber\": 7}]").getBytes(StandardCharsets.UTF_8);
        byte[] annotated = codec.write(new Named(7));

        assertThat(defaultTypingCodec.read(wrapped, Object.class))
                .isEqualTo(List.of(rowClassName, Map.of("rowNumber", 7)));
        assertThat(new String(annotated, StandardCharsets.UTF_8)).contains(Named.class.getName());
        assertThatThrownBy(() -> codec.read(annotated, NamedByClass.class)).isInstanceOf(failureType());
    }

    @Test
    void declaredSubtypesAreRead() throws Exception {
        Change change = new Change.Sold("A-12");

        byte[] bytes = codec.write(change);

        assertThat(new String(bytes, StandardCharsets.UTF_8)).contains("\"sold\"");
        assertThat(codec.read(bytes, Change.class)).isEqualTo(change);
    }

    @Test
    void payloadOfTheWrongTypeIsRejected() {
        assertThatThrownBy(() -> codec.read(codec.write("seat"), Seat.class)).isInstanceOf(failureType());
        assertThatThrownBy(() -> codec.read(codec.write("{} {}"), Seat.class)).isInstanceOf(failureType());
        assertThatThrownBy(() -> codec.read(codec.write("null"), Seat.class))
                .hasMessageContaining("must be a value of " + Seat.class.getName() + ", but is null");
    }

    record Seat(String name, Instant soldAt) {}

    record Row(int rowNumber) {}

    record Named(int rowNumber) implements NamedByClass {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    interface NamedByClass {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Change.Sold.class, name = "sold"),
        @JsonSubTypes.Type(value = Change.Freed.class, name = "freed")
    })
    interface Change {

        record Sold(String seat) implements Change {}

        record Freed(int seats) implements Change {}
    }
}

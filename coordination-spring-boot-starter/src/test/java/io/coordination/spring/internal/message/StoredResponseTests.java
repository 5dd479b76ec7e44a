package io.coordination.spring.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.coordination.journal.ValueCodec;
import io.coordination.journal.internal.Parameter;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.work.internal.TypeProblems;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import tools.jackson.databind.json.JsonMapper;

/** Tests the types of Spring's web support as results. {@code ProblemDetail} gets its annotations from a mix-in. */
class StoredResponseTests {

    record Placed(long id, Instant at) {}

    static Stream<ValueCodec> codecs() {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton(
                "jackson2",
                new ObjectMapper().findAndRegisterModules().addMixIn(ProblemDetail.class, ProblemMixIn.class));
        beans.registerSingleton(
                "jackson3",
                JsonMapper.builder()
                        .addMixIn(ProblemDetail.class, ProblemMixIn.class)
                        .build());
        return Stream.of(JsonLibrary.JACKSON_2, JsonLibrary.JACKSON_3).map(library -> library.valueCodec(beans));
    }

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    interface ProblemMixIn {
        @JsonAnySetter
        void setProperty(String name, Object value);

        @JsonAnyGetter
        Map<String, Object> getProperties();
    }

    private static Object storeAndRead(ValueCodec codec, Object value, Type type) {
        List<Parameter> parameters = List.of(Parameter.unnamed(type));
        codec.requireReadable(type);
        assertThat(codec.findProblems(type)).isEqualTo(new TypeProblems(null, List.of()));
        String json = codec.write(List.of(value), List.of(type));
        Verification verification = codec.verify(List.of(value), parameters, json);
        assertThat(verification.loss()).isNull();
        assertThat(json).doesNotContain("secret");
        return Objects.requireNonNull(
                codec.read(json, parameters, verification.notes()).get(0));
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void problemKeepsItsProperties(ValueCodec codec) {
        for (Object value : List.of("late", 7L, new UUID(1, 2))) {
            ProblemDetail problem = ProblemDetail.forStatus(409);
            problem.setProperty("order", value);

            assertThat(storeAndRead(codec, problem, ProblemDetail.class)).isEqualTo(problem);
        }
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void responseKeepsStatusHeadersAndBodyButNoCookie(ValueCodec codec) {
        List<Placed> body = List.of(new Placed(1, Instant.EPOCH));
        Supplier<ResponseEntity.BodyBuilder> created =
                () -> ResponseEntity.created(URI.create("/orders/1")).header("Link", "first", "second");
        Type type = new ParameterizedTypeReference<ResponseEntity<List<Placed>>>() {}.getType();
        Type empty = new ParameterizedTypeReference<ResponseEntity<Void>>() {}.getType();

        assertThat(storeAndRead(
                        codec, created.get().header("set-cookie", "secret").body(body), type))
                .isEqualTo(created.get().body(body));
        assertThat(storeAndRead(codec, ResponseEntity.status(299).build(), empty))
                .isEqualTo(ResponseEntity.status(299).build());
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void undeclaredBodyKeepsItsJson(ValueCodec codec) {
        record Price(BigDecimal amount, String name) {}
        Type wildcard = new ParameterizedTypeReference<ResponseEntity<?>>() {}.getType();
        for (Type type : List.of(wildcard, ResponseEntity.class)) {
            assertThat(storeAndRead(codec, ResponseEntity.ok(new Price(new BigDecimal("1.10"), "é")), type))
                    .isEqualTo(ResponseEntity.ok(Map.of("amount", new BigDecimal("1.10"), "name", "é")));
            for (Object body : List.of("text", new byte[] {1, 2}, ProblemDetail.forStatus(409))) {
                assertThat(storeAndRead(codec, ResponseEntity.ok(body), type)).isEqualTo(ResponseEntity.ok(body));
            }
            assertThatThrownBy(() -> storeAndRead(codec, ResponseEntity.ok(new ByteArrayResource(new byte[1])), type))
                    .hasMessageContaining("Return a byte array");
        }
    }
}

package io.coordination.spring.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.coordination.journal.ValueCodec;
import io.coordination.journal.internal.Parameter;
import io.coordination.spring.internal.json.StoredResponses;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.work.internal.TypeProblems;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerMapping;
import tools.jackson.databind.json.JsonMapper;

/** Tests the types of Spring's web support as results. {@code ProblemDetail} gets its annotations from a mix-in. */
class StoredResponseTests {

    record Placed(long id, Instant at) {}

    interface ForCustomers {}

    interface ForStaff extends ForCustomers {}

    record Account(
            @JsonView(ForCustomers.class) String name,
            @JsonView(ForStaff.class) String note) {}

    private static final Type WILDCARD = new ParameterizedTypeReference<ResponseEntity<?>>() {}.getType();
    private static final ObjectMapper JACKSON_2 =
            new ObjectMapper().findAndRegisterModules().addMixIn(ProblemDetail.class, ProblemMixIn.class);
    private static final JsonMapper JACKSON_3 = JsonMapper.builder()
            .addMixIn(ProblemDetail.class, ProblemMixIn.class)
            .build();

    /** Writes a body as Spring does. */
    interface Converter {
        String write(Object body, @Nullable Class<?> view) throws Exception;
    }

    static Stream<Arguments> converters() {
        List<ValueCodec> codecs = codecs().toList();
        return Stream.of(
                Arguments.of(codecs.get(0), (Converter)
                        (body, view) -> JACKSON_2.writerWithView(view).writeValueAsString(body)),
                Arguments.of(codecs.get(1), (Converter)
                        (body, view) -> JACKSON_3.writerWithView(view).writeValueAsString(body)));
    }

    static Stream<ValueCodec> codecs() {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("jackson2", JACKSON_2);
        beans.registerSingleton("jackson3", JACKSON_3);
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
    void responseKeepsStatusHeadersAndBodyButNoCredential(ValueCodec codec) {
        List<Placed> body = List.of(new Placed(1, Instant.EPOCH));
        Supplier<ResponseEntity.BodyBuilder> created = () -> ResponseEntity.created(URI.create("/orders/1"))
                .header("Link", "first", "second")
                .header("X-Page-Token", "2");
        Type type = new ParameterizedTypeReference<ResponseEntity<List<Placed>>>() {}.getType();
        Type empty = new ParameterizedTypeReference<ResponseEntity<Void>>() {}.getType();

        assertThat(storeAndRead(
                        codec,
                        created.get()
                                .header("set-cookie", "secret")
                                .header("Authorization", "secret")
                                .header("X-Auth-Token", "secret")
                                .body(body),
                        type))
                .isEqualTo(created.get().body(body));
        assertThat(storeAndRead(codec, ResponseEntity.status(299).build(), empty))
                .isEqualTo(ResponseEntity.status(299).build());
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void undeclaredBodyKeepsItsJson(ValueCodec codec) {
        record Price(BigDecimal amount, String name) {}
        for (Type type : List.of(WILDCARD, ResponseEntity.class)) {
            assertThat(storeAndRead(codec, ResponseEntity.ok(new Price(new BigDecimal("1.10"), "é")), type))
                    .isEqualTo(ResponseEntity.ok(Map.of("amount", new BigDecimal("1.10"), "name", "é")));
            for (Object body : List.of("text", new byte[] {1, 2}, ProblemDetail.forStatus(409))) {
                assertThat(storeAndRead(codec, ResponseEntity.ok(body), type)).isEqualTo(ResponseEntity.ok(body));
            }
            assertThatThrownBy(() -> storeAndRead(codec, ResponseEntity.ok(new ByteArrayResource(new byte[1])), type))
                    .hasMessageContaining("Return a byte array");
        }
    }

    private static Object repeat(ValueCodec codec, Object body, Type type) {
        return Objects.requireNonNull(
                ((ResponseEntity<?>) storeAndRead(codec, ResponseEntity.ok(body), type)).getBody());
    }

    @JsonView(ForCustomers.class)
    public void forCustomers() {}

    @ParameterizedTest
    @MethodSource("converters")
    void undeclaredBodyShowsWhatItsViewShows(ValueCodec codec, Converter converter) throws Exception {
        Account account = new Account("ada", "late payer");
        Type viewed = StoredResponses.withViewOf(getClass().getMethod("forCustomers"), WILDCARD);
        for (Object body : List.of(account, List.of(account, account), Map.of("owner", account))) {
            Object repeated = repeat(codec, body, viewed);

            assertThat(converter.write(repeated, ForCustomers.class))
                    .isEqualTo(converter.write(body, ForCustomers.class))
                    .contains("ada")
                    .doesNotContain("late payer");
            assertThat(converter.write(repeated, null)).isEqualTo(converter.write(body, null));
        }
    }

    @ParameterizedTest
    @MethodSource("converters")
    void serviceTakesTheViewFromItsController(ValueCodec codec, Converter converter) throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE, new HandlerMethod(this, "forCustomers"));
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
        try {
            assertThat(converter.write(repeat(codec, new Account("ada", "late payer"), WILDCARD), ForCustomers.class))
                    .isEqualTo("{\"name\":\"ada\"}");
        } finally {
            RequestContextHolder.resetRequestAttributes();
        }
    }

    @ParameterizedTest
    @MethodSource("converters")
    void unexpectedViewFailsIfItCouldHideAField(ValueCodec codec, Converter converter) throws Exception {
        Object account = repeat(codec, new Account("ada", "late payer"), WILDCARD);

        assertThatThrownBy(() -> converter.write(account, ForCustomers.class))
                .hasMessageContaining("Declare the class of the body");
        assertThat(converter.write(repeat(codec, Map.of("id", 1), WILDCARD), ForCustomers.class))
                .isEqualTo("{\"id\":1}");
    }

    @ParameterizedTest
    @MethodSource("converters")
    void jsonStringDoesNotBecomePlainText(ValueCodec codec, Converter converter) throws Exception {
        for (Object body : List.of(new UUID(1, 2), DayOfWeek.MONDAY)) {
            Object repeated = repeat(codec, body, WILDCARD);

            assertThat(repeated).isNotInstanceOf(CharSequence.class);
            assertThat(converter.write(repeated, null)).isEqualTo(converter.write(body, null));
        }
    }
}

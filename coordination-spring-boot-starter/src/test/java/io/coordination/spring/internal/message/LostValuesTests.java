package io.coordination.spring.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.Droppable;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.channel.Body;
import io.coordination.journal.DurableOperation;
import io.coordination.journal.DurableOperationException;
import io.coordination.journal.DurableOperations;
import io.coordination.journal.ValueCodec;
import io.coordination.journal.internal.Parameter;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.internal.message.Deployments.Instance;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.work.internal.Verification;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Tests values that JSON would change, within one version of the application. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class LostValuesTests {

    private static final List<PayloadCodec> PAYLOAD_CODECS = libraries()
            .map(library -> library.payloadCodec(new DefaultListableBeanFactory()))
            .toList();
    private static final List<ValueCodec> VALUE_CODECS = libraries()
            .map(library -> library.valueCodec(new DefaultListableBeanFactory()))
            .toList();

    @RegisterExtension
    final Deployments deployments = new Deployments();

    private static Stream<JsonLibrary> libraries() {
        return Stream.of(JsonLibrary.JACKSON_2, JsonLibrary.JACKSON_3);
    }

    record Untyped(Map<String, Object> values) {}

    record Times(ZonedDateTime zoned, OffsetDateTime offset) {}

    record Hidden(int cents, @JsonIgnore String card) {}

    record WriteOnly(
            int cents,

            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
            String card) {}

    record Dropped(
            int cents, @Droppable @JsonIgnore @Nullable String card) {}

    record Sparse(
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> card) {}

    record Wrapper(List<Hidden> payments) {}

    record Money(int cents) {}

    static class WithoutGetter {
        public int cents = 700;

        @Nullable
        String card;

        WithoutGetter withCard() {
            card = "4";
            return this;
        }
    }

    static Stream<Object> unchangedValues() {
        return Stream.of(
                new Untyped(Map.of("long", 7L, "price", new BigDecimal("0.10"), "int", 7, "double", 0.1, "text", "7")),
                new Untyped(Map.of(
                        "ids",
                        List.of(new UUID(1, 2), Map.of("at", Instant.EPOCH)),
                        "float",
                        0.1f,
                        "day",
                        LocalDate.EPOCH)),
                new Untyped(Map.of("rows", Collections.nCopies(1_000, Map.of("id", 7L, "name", "tea")))),
                new Times(
                        ZonedDateTime.parse("2026-03-01T10:00+01:00[Europe/Berlin]"),
                        OffsetDateTime.parse("2026-03-01T10:00+05:30")));
    }

    @ParameterizedTest
    @MethodSource("unchangedValues")
    void valueKeepsItsClassesAndZones(Object value) throws Exception {
        for (PayloadCodec writer : PAYLOAD_CODECS) {
            byte[] json = writer.write(value);
            Verification verification = writer.checks().verify(value, json);
            assertThat(verification.loss()).isNull();
            for (PayloadCodec reader : PAYLOAD_CODECS) {
                assertThat(reader.checks().read(Body.of(json), value.getClass(), verification.notes()))
                        .isEqualTo(new PayloadChecks.Reading(value, null, false));
            }
        }
        List<Parameter> parameters = List.of(Parameter.unnamed(int.class), Parameter.unnamed(value.getClass()));
        for (ValueCodec writer : VALUE_CODECS) {
            String json = writer.write(List.of(1, value), Parameter.typesOf(parameters));
            String notes = writer.verify(List.of(1, value), parameters, json).notes();
            assertThat(VALUE_CODECS)
                    .allSatisfy(reader ->
                            assertThat(reader.read(json, parameters, notes)).containsExactly(1, value));
        }
    }

    static Stream<Arguments> changedValues() {
        return Stream.of(
                Arguments.of(new Hidden(700, "4"), "Hidden.card"),
                Arguments.of(new WriteOnly(700, "4"), "WriteOnly.card"),
                Arguments.of(new WithoutGetter().withCard(), "WithoutGetter.card"),
                Arguments.of(new Sparse(List.of()), null),
                Arguments.of(new Wrapper(List.of(new Hidden(700, "4"))), "Wrapper.payments[].card"),
                Arguments.of(new Dropped(700, "4"), null));
    }

    @ParameterizedTest
    @MethodSource("changedValues")
    void lostValueIsNamedUnlessItIsDroppable(Object value, @Nullable String path) throws Exception {
        List<Parameter> parameters = List.of(Parameter.unnamed(value.getClass()));
        List<String> losses = new ArrayList<>();
        for (PayloadCodec codec : PAYLOAD_CODECS) {
            losses.add(codec.checks().verify(value, codec.write(value)).loss());
        }
        VALUE_CODECS.forEach(codec -> losses.add(
                codec.verify(List.of(value), parameters, codec.write(List.of(value), List.of(value.getClass())))
                        .loss()));

        assertThat(losses)
                .map(loss -> loss == null ? null : loss.split(" ", -1)[3])
                .containsOnly(path);
    }

    @Test
    void noAdviceIsToWriteAHiddenField() throws Exception {
        WriteOnly value = new WriteOnly(700, "4");
        for (PayloadCodec codec : PAYLOAD_CODECS) {
            assertThat(codec.checks().verify(value, codec.write(value)).loss())
                    .contains("hides that field")
                    .doesNotContain("writes");
        }
        for (ValueCodec codec : VALUE_CODECS) {
            assertThat(codec.findUnwrittenValue(List.of(value))).contains("hides that field");
            assertThat(codec.findProblems(WriteOnly.class).toString())
                    .contains("hides that field")
                    .doesNotContain("Let Jackson");
        }
    }

    @Test
    void damagedNotesNeverMakeReadingFail() throws Exception {
        Object value = new Untyped(Map.of("rows", Collections.nCopies(100, 7L)));
        PayloadCodec codec = PAYLOAD_CODECS.get(1);
        byte[] json = codec.write(value);
        String notes = codec.checks().verify(value, json).notes();
        Random random = new Random(61);
        for (int i = 0; i < 2_000; i++) {
            char[] damaged =
                    notes.substring(0, 1 + random.nextInt(notes.length())).toCharArray();
            damaged[random.nextInt(damaged.length)] = (char) (' ' + random.nextInt(95));

            assertThat(codec.checks()
                            .read(Body.of(json), Untyped.class, new String(damaged))
                            .value())
                    .isInstanceOf(Untyped.class);
        }
    }

    static class Payments {

        @AtomicOperation(name = "charge", rollback = "refund", durable = true)
        public void charge(Wrapper wrapper) {}

        public void refund(Wrapper wrapper) {}

        @CausalListener(topic = "payments", name = "receipts")
        public void print(WriteOnly payment) {}
    }

    @Test
    void ignoredFieldsWarnAtStartup(CapturedOutput output) {
        deployments.start(List.of(Payments.class)).stop();
        String[] problems = {
            "The field card of " + Hidden.class.getName(),
            "The field card of " + WriteOnly.class.getName(),
            "@Droppable"
        };
        assertThat(output).contains(problems);
    }

    @Test
    void argumentIsRefusedOnlyIfItsFingerprintOrItsRollbackWouldMissAValue() {
        DurableOperations durable = deployments.start(List.of()).bean(DurableOperations.class);
        var charge = durable.define("charge", Hidden.class, Boolean.class).register();
        var load = durable.define("load", Untyped.class, Boolean.class)
                .rollback((rows, context) -> {})
                .register();

        assertThat(charge.of(new Hidden(700, null), context -> true)).isNotNull();
        assertThatThrownBy(() -> charge.of(new Hidden(700, "4"), context -> true))
                .hasMessageContaining("Hidden.card");
        assertThatThrownBy(() -> load.of(new Untyped(Map.of("price", new Money(700))), context -> true))
                .hasMessageContaining("Untyped.values[]");
    }

    @Test
    void strictTypesRefuseALossyValueBeforeAnythingHappens() {
        Instance instance = deployments.start(List.of());
        Untyped lossy = new Untyped(Map.of("price", new Hidden(700, "4")));
        DurableOperation<Untyped, Boolean> importRows = instance.bean(DurableOperations.class)
                .define("import", Untyped.class, Boolean.class)
                .rollback((rows, context) -> {})
                .register();

        assertThatExceptionOfType(MessageRefusedException.class)
                .isThrownBy(() -> instance.publish("rows", lossy))
                .withMessageContaining("Untyped.values[]");
        assertThatExceptionOfType(DurableOperationException.class)
                .isThrownBy(() -> instance.bean(AtomicOperationExecutor.class)
                        .execute(importRows.of(lossy, context -> deployments.calls.add("imported"))))
                .withMessageContaining("Untyped.values[]");
        assertThat(deployments.calls).isEmpty();
    }
}

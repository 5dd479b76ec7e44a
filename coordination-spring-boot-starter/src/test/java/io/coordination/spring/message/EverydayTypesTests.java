package io.coordination.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.channel.Body;
import io.coordination.journal.ValueCodec;
import io.coordination.journal.internal.Fingerprint;
import io.coordination.journal.internal.Parameter;
import io.coordination.spring.internal.json.Jackson2Mapper;
import io.coordination.spring.internal.json.Jackson3Mapper;
import io.coordination.spring.message.EverydayTypes.Sample;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.text.NumberFormat;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.util.function.ThrowingFunction;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Compares the codecs with plain Jackson. Arguments and results have the same codec. */
class EverydayTypesTests {

    /** @param plainCopy writes and reads a sample with the application's own mapper */
    record Setup(
            String name,
            JsonPayloads payloads,
            ValueCodec journal,
            ThrowingFunction<Sample, Object> plainCopy,
            ThrowingFunction<Object, String> plainJson) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final List<Setup> SETUPS = Stream.of(
                    both("defaults", two -> two, three -> three),
                    including(JsonInclude.Include.NON_NULL),
                    including(JsonInclude.Include.NON_EMPTY),
                    including(JsonInclude.Include.NON_DEFAULT),
                    both(
                            "snake case",
                            two -> two.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE),
                            three -> three.propertyNamingStrategy(
                                    tools.jackson.databind.PropertyNamingStrategies.SNAKE_CASE)),
                    both(
                            "date format",
                            two -> two.setDateFormat(new SimpleDateFormat("yyyy-MM-dd HH:mm"))
                                    .setTimeZone(TimeZone.getTimeZone("GMT+8")),
                            three -> three.defaultDateFormat(new SimpleDateFormat("yyyy-MM-dd HH:mm"))
                                    .defaultTimeZone(TimeZone.getTimeZone("GMT+8"))),
                    both(
                            "timestamps",
                            two -> two.enable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS),
                            three -> three.enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)))
            .flatMap(List::stream)
            .toList();

    private static List<Setup> including(JsonInclude.Include rule) {
        return both(
                rule.name(),
                two -> two.setDefaultPropertyInclusion(rule),
                three -> three.changeDefaultPropertyInclusion(any -> JsonInclude.Value.construct(rule, rule)));
    }

    private static List<Setup> both(
            String name, UnaryOperator<ObjectMapper> forTwo, UnaryOperator<JsonMapper.Builder> forThree) {
        ObjectMapper two = forTwo.apply(new ObjectMapper()
                .findAndRegisterModules()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS));
        JsonMapper three = forThree.apply(JsonMapper.builder()
                        .disable(tools.jackson.databind.DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES))
                .build();
        return List.of(
                new Setup(
                        "Jackson 2, " + name,
                        new JsonPayloads(Jackson2Mapper.of(two)),
                        new JsonValueCodec(Jackson2Mapper.of(two)),
                        sample -> two.readValue(
                                two.writerFor(two.constructType(sample.type())).writeValueAsBytes(sample.value()),
                                two.constructType(sample.type())),
                        two::writeValueAsString),
                new Setup(
                        "Jackson 3, " + name,
                        new JsonPayloads(Jackson3Mapper.of(three)),
                        new JsonValueCodec(Jackson3Mapper.of(three)),
                        sample -> three.readValue(
                                three.writerFor(three.constructType(sample.type()))
                                        .writeValueAsBytes(sample.value()),
                                three.constructType(sample.type())),
                        three::writeValueAsString));
    }

    static List<Setup> setups() {
        return SETUPS;
    }

    static List<Setup> defaults() {
        return SETUPS.subList(0, 2);
    }

    private static void refuse(String problem) {
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        }
    }

    private static Object asPayload(Setup setup, Sample sample) throws Exception {
        byte[] json = setup.payloads.write(sample.value());
        Verification verification = setup.payloads.verify(sample.value(), json);
        refuse(verification.loss());
        PayloadChecks.Reading reading = setup.payloads.read(Body.of(json), sample.type(), verification.notes());
        assertThat(reading.change()).isNull();
        return reading.value();
    }

    private static Object inJournal(Setup setup, Sample sample) {
        List<Parameter> parameters = List.of(Parameter.unnamed(sample.type()));
        setup.journal.requireReadable(sample.type());
        String json = setup.journal.write(List.of(sample.value()), List.of(sample.type()));
        Verification verification = setup.journal.verify(List.of(sample.value()), parameters, json);
        refuse(verification.loss());
        return setup.journal.read(json, parameters, verification.notes()).get(0);
    }

    /** Ignores the order, which sets and maps do not keep. */
    private static List<String> contentOf(Setup setup, Object value) {
        return Stream.of(setup.plainJson.apply(value).split("[,{}\\[\\]]"))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @MethodSource("setups")
    void whateverPlainJacksonCarriesArrivesAsWrittenOrAsItReadsIt(Setup setup) {
        SoftAssertions.assertSoftly(each -> EverydayTypes.complete()
                .forEach(sample -> each.assertThatCode(() -> {
                            List<List<String>> expected = List.of(
                                    contentOf(setup, sample.value()), contentOf(setup, setup.plainCopy.apply(sample)));
                            refuse(setup.payloads.findProblems(sample.type()).unreadable());
                            assertThat(expected)
                                    .contains(contentOf(setup, asPayload(setup, sample)))
                                    .contains(contentOf(setup, inJournal(setup, sample)));
                        })
                        .as("%s: %s", setup, sample)
                        .doesNotThrowAnyException()));
    }

    @ParameterizedTest
    @MethodSource("setups")
    void lostValueIsRefused(Setup setup) {
        assertThat(EverydayTypes.lossy()).allSatisfy(sample -> {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> asPayload(setup, sample))
                    .withMessageContaining("does not come back");
            assertThatIllegalArgumentException().isThrownBy(() -> inJournal(setup, sample));
        });
    }

    @ParameterizedTest
    @MethodSource("defaults")
    void unreadableFieldIsFoundInTheType(Setup setup) {
        assertThat(setup.payloads.findProblems(EverydayTypes.Paid.class).unreadable())
                .contains("Money", "the field amounts");
    }

    @ParameterizedTest
    @MethodSource("defaults")
    void droppedNumberDoesNotLookLikeAnotherVersion(Setup setup) throws Exception {
        EverydayTypes.Counted counted = new EverydayTypes.Counted();
        counted.views = 3;
        Sample sample = new Sample(counted, counted.getClass());

        assertThat(List.of(asPayload(setup, sample), inJournal(setup, sample)))
                .extracting("views")
                .containsOnly(0);
    }

    record Price(double euros) {
        @JsonValue
        String text() {
            return NumberFormat.getInstance(LocaleContextHolder.getLocale()).format(euros);
        }

        @JsonCreator
        static Price of(String text) {
            return new Price(NumberFormat.getInstance(LocaleContextHolder.getLocale())
                    .parse(text, new ParsePosition(0))
                    .doubleValue());
        }
    }

    @ParameterizedTest
    @MethodSource("defaults")
    void languageOfTheRequestChangesNothing(Setup setup) throws Exception {
        List<Object> values = List.of(new Price(4.25));
        List<Type> types = List.of(Price.class);
        var fingerprinter = setup.journal.fingerprinter(List.of(Parameter.unnamed(Price.class)));
        String json = setup.journal.write(values, types);
        Fingerprint withoutRequest = fingerprinter.apply(values);
        LocaleContextHolder.setLocale(json.contains(",") ? Locale.US : Locale.GERMANY);
        try {
            assertThat(setup.payloads.write(values)).asString().isEqualTo(json);
            assertThat(setup.journal.write(values, types)).isEqualTo(json);
            assertThat(setup.journal.read(json, types)).isEqualTo(values);
            assertThat(setup.journal.read(setup.plainJson.apply(values), types))
                    .as("a result of release 0.4")
                    .isEqualTo(values);
            assertThat(fingerprinter.apply(values).matchesPortable()).accepts(withoutRequest.exact());
            assertThat(withoutRequest.matchesPortable())
                    .accepts(fingerprinter.apply(values).portable())
                    .rejects(fingerprinter.apply(List.of(new Price(425))).portable());
        } finally {
            LocaleContextHolder.resetLocaleContext();
        }
    }

    @ParameterizedTest
    @MethodSource("defaults")
    void writingStopsAtTheLimit(Setup setup) throws Exception {
        List<String> terabytes = Collections.nCopies(Integer.MAX_VALUE, "x".repeat(1_000));

        assertThat(setup.payloads.writeAtMost(terabytes, 48_000)).isNull();
        assertThat(setup.journal.writeAtMost(List.of(terabytes), List.of(List.class), 64_000))
                .isNull();
        assertThat(setup.payloads.writeAtMost(List.of(1), 3)).hasSize(3);
    }

    record Box<T>(T content) {
        static final AtomicInteger READS = new AtomicInteger();

        @Override
        public T content() {
            READS.incrementAndGet();
            return content;
        }
    }

    @ParameterizedTest
    @MethodSource("defaults")
    void checkReadsEachLevelOfNestedGenericsOnlyAFewTimes(Setup setup) throws Exception {
        Object nested = 7L;
        for (int depth = 1; depth <= 40; depth++) {
            nested = new Box<>(nested);
            Box.READS.set(0);

            assertThat(setup.payloads
                            .verify(nested, setup.payloads.write(nested))
                            .loss())
                    .isNull();
            assertThat(Box.READS).hasValueLessThan(10 * depth);
        }
    }
}

package io.coordination.spring.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.DeserializationFeature;
import io.coordination.causal.PayloadCodec;
import io.coordination.channel.Body;
import io.coordination.journal.ValueCodec;
import io.coordination.journal.internal.Parameter;
import io.coordination.spring.internal.json.Jackson3Mapper;
import io.coordination.spring.internal.json.Mapper;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.ResolvableType;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/** Verifies that each Jackson version reads the output of both versions. */
@Tag("integration")
class JacksonVersionsTests {

    private static final Instant INSTANT = Instant.parse("2026-01-02T03:04:05.123456789Z");

    private static final List<PayloadCodec> PAYLOAD_CODECS =
            Stream.of(JacksonVersion.values()).map(JacksonVersion::payloadCodec).toList();
    private static final List<ValueCodec> VALUE_CODECS =
            Stream.of(JacksonVersion.values()).map(JacksonVersion::valueCodec).toList();

    static Stream<Sample> samples() {
        return Stream.of(
                sample(INSTANT),
                sample(Instant.EPOCH),
                sample(Duration.ofMillis(-90_001)),
                sample(Period.of(1, 2, 3)),
                sample(LocalDate.of(2026, 1, 2)),
                sample(LocalTime.of(10, 0)),
                sample(LocalDateTime.of(2026, 1, 2, 10, 0)),
                sample(OffsetDateTime.parse("2026-03-01T10:00Z")),
                sample(OffsetTime.parse("10:00+05:30")),
                sample(Year.of(2026)),
                sample(YearMonth.of(2026, 1)),
                sample(MonthDay.of(1, 2)),
                sample(Month.JANUARY),
                sample(Month.DECEMBER),
                sample(DayOfWeek.MONDAY),
                sample(ChronoUnit.HALF_DAYS),
                new Sample(ZoneId.of("Europe/Berlin"), ZoneId.class),
                sample(Date.from(INSTANT)),
                sample(new Timestamp(INSTANT.toEpochMilli())),
                sample(java.sql.Date.valueOf("2026-01-02")),
                sample(java.sql.Time.valueOf("10:00:00")),
                sample(Locale.GERMANY),
                sample(Locale.ROOT),
                sample(Locale.forLanguageTag("zh-Hant-TW")),
                sample(Currency.getInstance("EUR")),
                sample(URI.create("https://example.org/a?b")),
                sample(new UUID(1, 2)),
                sample(new BigDecimal("0.100000000000000000000010")),
                sample(new BigDecimal("1E+3")),
                sample(BigInteger.TEN.pow(30)),
                sample(0.1f),
                sample(1e20),
                sample('ä'),
                sample(new Content("\u0000 \ud83c\udfab /", new byte[] {0, -1})),
                sample(Status.SOLD),
                sample(Status.RENAMED),
                sample(JsonValueEnum.ONE),
                sample(EnumSet.of(Status.SOLD), Set.class, Status.class),
                sample(new EnumMap<>(Map.of(Status.SOLD, 1)), Map.class, Status.class, Integer.class),
                sample(Map.of(Month.MARCH, 1), Map.class, Month.class, Integer.class),
                sample(Map.of(INSTANT, 1), Map.class, Instant.class, Integer.class),
                sample(Map.of(Locale.GERMANY, 1), Map.class, Locale.class, Integer.class),
                sample(new Optionals(Optional.of(INSTANT), Optional.empty(), OptionalInt.of(1))),
                sample(new Empty()),
                sample(new WithoutProperties()),
                sample(new ConstructorOnlyBean("A-12", 7)),
                sample(Bean.createPopulated()),
                new Sample(new Shape.Circle(2), Shape.class),
                sample(new DeducedTypeHolder(new Deduced.Left(1), List.of(new Deduced.Right(2)))));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void payloadRoundTripsAcrossVersions(Sample sample) throws Exception {
        for (PayloadCodec writer : PAYLOAD_CODECS) {
            byte[] json = writer.write(sample.value());
            for (PayloadCodec reader : PAYLOAD_CODECS) {
                assertMatches(reader.read(json, sample.type()), sample, new String(json, UTF_8));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("samplesAndZones")
    void unchangedValueIsNotReportedAsLostOrChanged(Sample sample) throws Exception {
        List<Object> values = List.of(sample.value());
        for (ValueCodec codec : VALUE_CODECS) {
            assertThat(codec.verify(
                                    values,
                                    List.of(Parameter.unnamed(sample.type())),
                                    codec.write(values, List.of(sample.type())))
                            .loss())
                    .isNull();
        }
        for (PayloadCodec writer : PAYLOAD_CODECS) {
            byte[] json = writer.write(sample.value());
            Verification verification = writer.checks().verify(sample.value(), json);
            assertThat(verification.loss()).isNull();
            for (PayloadCodec reader : PAYLOAD_CODECS) {
                assertThat(reader.checks()
                                .read(Body.of(json), sample.type(), verification.notes())
                                .change())
                        .isNull();
            }
        }
    }

    static Stream<Sample> samplesAndZones() {
        return Stream.concat(
                samples(),
                Stream.of(
                        sample(OffsetDateTime.parse("2026-03-01T10:00+05:30")),
                        sample(ZonedDateTime.parse("2026-03-01T10:00+01:00[Europe/Berlin]"))));
    }

    @ParameterizedTest
    @MethodSource("samplesAndZones")
    void argumentRoundTripsWithTheSameFingerprint(Sample sample) {
        List<Object> values = List.of(sample.value());
        List<Type> types = List.of(sample.type());
        for (ValueCodec writer : VALUE_CODECS) {
            writer.requireReadable(sample.type());
            String json = writer.write(values, types);
            for (ValueCodec reader : VALUE_CODECS) {
                assertMatches(reader.read(json, types).get(0), sample, json);
                assertThat(reader.fingerprint(reader.read(json, types)))
                        .as(json)
                        .isEqualTo(writer.fingerprint(values));
            }
        }
    }

    private static void assertMatches(Object actual, Sample expected, String json) {
        assertThat(actual).as(json).usingRecursiveComparison().isEqualTo(expected.value());
    }

    /** Covers the mapper that Spring Boot creates with {@code spring.jackson.use-jackson2-defaults}. */
    @Test
    void jackson3WithJackson2DefaultsMatchesJackson2() throws Exception {
        record Due(Month month, Instant at, Duration within, Status status) {}
        Due due = new Due(Month.MARCH, INSTANT, Duration.ofMillis(1_500), Status.SOLD);
        Mapper mapper =
                Jackson3Mapper.of(JsonMapper.builderWithJackson2Defaults().build());
        PayloadCodec jackson3 = new JsonPayloads(mapper);
        PayloadCodec jackson2 = JacksonVersion.JACKSON_2.payloadCodec();

        assertThat(jackson2.read(jackson3.write(due), Due.class)).isEqualTo(due);
        assertThat(jackson3.read(jackson2.write(due), Due.class)).isEqualTo(due);
        assertThat(new JsonValueCodec(mapper).fingerprint(List.of(due)))
                .isEqualTo(JacksonVersion.JACKSON_2.valueCodec().fingerprint(List.of(due)));
    }

    @Test
    void calendarHasTheSameFingerprintInBothVersions() {
        Calendar calendar =
                new Calendar.Builder().setInstant(INSTANT.toEpochMilli()).build();

        assertThat(VALUE_CODECS.stream()
                        .map(valueCodec -> valueCodec.fingerprint(List.of(calendar)))
                        .distinct())
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void alternativeEnumSpellingIsRecognized(JacksonVersion version) throws Exception {
        PayloadCodec lenient = version.payloadCodec(
                mapper -> mapper.enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE),
                builder -> builder.enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE));

        for (String spelling : List.of("SOLD", "Status sold", "gone")) {
            assertThat(lenient.read(('"' + spelling + '"').getBytes(UTF_8), Status.class))
                    .isEqualTo(Status.SOLD);
        }
    }

    @Test
    void exactPropertyNameWinsOverAlternativeSpelling() throws Exception {
        for (PayloadCodec reader : PAYLOAD_CODECS) {
            assertThat(reader.read("{\"eTag\": \"second\"}".getBytes(UTF_8), SimilarNames.class))
                    .extracting("first", "second")
                    .containsExactly(null, "second");
        }
    }

    private static Sample sample(Object value) {
        return new Sample(value, value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
    }

    private static Sample sample(Object value, Class<?> container, Class<?>... arguments) {
        return new Sample(
                value, ResolvableType.forClassWithGenerics(container, arguments).getType());
    }

    record Sample(Object value, Type type) {}

    enum Status {
        @JsonEnumDefaultValue
        UNKNOWN,
        @JsonAlias("gone")
        SOLD,
        @JsonProperty("other")
        RENAMED;

        @Override
        public String toString() {
            return "Status " + name().toLowerCase(Locale.ROOT);
        }
    }

    enum JsonValueEnum {
        ONE;

        @JsonValue
        int code() {
            return 17;
        }
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Content(String text, byte[] bytes) {}

    record Optionals(Optional<Instant> present, Optional<String> absent, OptionalInt number) {}

    record Empty() {}

    static class WithoutProperties {}

    public static class ConstructorOnlyBean {
        public final String seat;
        public final int cents;

        public ConstructorOnlyBean(String seat, int cents) {
            this.seat = seat;
            this.cents = cents;
        }
    }

    static class Bean {
        private String eTag;
        private String url;

        static Bean createPopulated() {
            Bean bean = new Bean();
            bean.setETag("1");
            bean.setURL("2");
            return bean;
        }

        public String getETag() {
            return eTag;
        }

        public void setETag(String eTag) {
            this.eTag = eTag;
        }

        public String getURL() {
            return url;
        }

        public void setURL(String url) {
            this.url = url;
        }
    }

    static class SimilarNames {
        private String first;

        @JsonProperty("eTag")
        String second;

        public void setETag(String first) {
            this.first = first;
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    sealed interface Shape {
        record Circle(int radius) implements Shape {}
    }

    sealed interface Deduced {
        record Left(int left) implements Deduced {}

        record Right(int right) implements Deduced {}
    }

    record DeducedTypeHolder(
            @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION) Deduced one,
            @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION) List<Deduced> several) {}
}

package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.format.number.NumberStyleFormatter;
import org.springframework.format.support.DefaultFormattingConversionService;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class LockKeyTests {

    @Test
    void keyIsReadFromTheArguments() {
        withShop(shop -> {
            assertThat(shop.keyFromProperty(new Order(7, "open"))).isEqualTo("7");
            assertThat(shop.keyFromPositionalArguments("a", "b")).isEqualTo("b/a");
            assertThat(shop.rooted("a")).isEqualTo("rooted-a");
            assertThat(shop.keyFromBean("EU")).isEqualTo("region-EU");
            assertThat(shop.constantKey()).isEqualTo("order-1");
        });
    }

    @Test
    void keyIsTheStringFormOfTheValue() {
        UUID id = UUID.randomUUID();
        withShop(shop -> {
            assertThat(shop.any(id)).isEqualTo(id.toString());
            assertThat(shop.any(12L)).isEqualTo("12");
            assertThat(shop.any(Thread.State.NEW)).isEqualTo("NEW");
            assertThat(shop.any(Optional.of("x"))).isEqualTo("x");
            assertThat(shop.any(new Order(1, "open"))).isEqualTo("Order[id=1, state=open]");
            assertThat(shop.any("#{1+1} ${x} T(java.lang.Runtime)")).isEqualTo("#{1+1} ${x} T(java.lang.Runtime)");
        });
    }

    static Map<Supplier<Object>, String> expectedKeysByValue() {
        Instant instant = Instant.parse("2027-03-04T22:30:05.123Z");
        Map<Supplier<Object>, String> keys = new LinkedHashMap<>();
        keys.put(() -> "Straße 7", "Straße 7");
        keys.put(() -> 1_234_567L, "1234567");
        keys.put(() -> new BigInteger("1234567"), "1234567");
        keys.put(() -> 1234.5, "1234.5");
        keys.put(() -> new BigDecimal("1234.50"), "1234.5");
        keys.put(() -> new UUID(1, 2), "00000000-0000-0001-0000-000000000002");
        keys.put(() -> Thread.State.NEW, "NEW");
        keys.put(() -> Kind.INNER, "INNER");
        keys.put(() -> instant, "2027-03-04T22:30:05.123Z");
        keys.put(() -> Date.from(instant), "2027-03-04T22:30:05.123Z");
        keys.put(() -> Timestamp.from(instant.plusNanos(1)), "2027-03-04T22:30:05.123000001Z");
        keys.put(() -> GregorianCalendar.from(instant.atZone(ZoneId.systemDefault())), "2027-03-04T22:30:05.123Z");
        keys.put(() -> instant.atZone(ZoneId.systemDefault()), "2027-03-04T22:30:05.123Z");
        keys.put(() -> instant.atZone(ZoneId.systemDefault()).toOffsetDateTime(), "2027-03-04T22:30:05.123Z");
        keys.put(() -> LocalDate.of(2027, 3, 4), "2027-03-04");
        keys.put(() -> java.sql.Date.valueOf("2027-03-04"), "2027-03-04");
        keys.put(() -> LocalTime.of(10, 0, 5), "10:00:05");
        keys.put(() -> java.sql.Time.valueOf("10:00:05"), "10:00:05");
        keys.put(() -> LocalDateTime.of(2027, 3, 4, 10, 0, 5), "2027-03-04T10:00:05");
        keys.put(() -> YearMonth.of(2027, 3), "2027-03");
        keys.put(() -> Duration.ofSeconds(90), "PT1M30S");
        keys.put(() -> TimeZone.getTimeZone("Europe/Berlin"), "Europe/Berlin");
        keys.put(() -> Locale.GERMANY, "de_DE");
        keys.put(InetAddress::getLoopbackAddress, "127.0.0.1");
        keys.put(() -> Optional.of(Date.from(instant)), "2027-03-04T22:30:05.123Z");
        keys.put(() -> new Seat(3, 12), "Seat[row=3, number=12]");
        keys.put(
                () -> new Show(Date.from(instant), new Seat(3, 12)),
                "Show[begin=2027-03-04T22:30:05.123Z, seat=Seat[row=3, number=12]]");
        keys.put(() -> new Row(Set.of("c", "a", "b")), "Row[seats=[a, b, c]]");
        keys.put(() -> new CustomToString(Date.from(instant)), "custom");
        return keys;
    }

    /** Instances may have different locales and time zones, and so may two users of one instance. */
    @Test
    void keyIsIndependentOfLocaleAndTimeZone() {
        Locale originalLocale = Locale.getDefault();
        TimeZone originalZone = TimeZone.getDefault();
        try {
            for (Locale testLocale : List.of(Locale.US, Locale.GERMANY, Locale.forLanguageTag("ar-EG-u-nu-arab"))) {
                for (String zoneId : List.of("UTC", "Europe/Berlin", "Asia/Kolkata", "America/Los_Angeles")) {
                    Locale.setDefault(testLocale);
                    LocaleContextHolder.setLocale(testLocale);
                    TimeZone.setDefault(TimeZone.getTimeZone(zoneId));
                    withFormatters(shop -> expectedKeysByValue().forEach((value, key) -> {
                        assertThat(shop.any(value.get()))
                                .as(testLocale + " in " + zoneId)
                                .isEqualTo(key);
                        assertThat(shop.concatenatedKey(value.get()))
                                .as(testLocale + " in " + zoneId)
                                .isEqualTo("no " + key);
                    }));
                }
            }
        } finally {
            Locale.setDefault(originalLocale);
            LocaleContextHolder.resetLocaleContext();
            TimeZone.setDefault(originalZone);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"OPEN", "PAID"})
    void entityKeyDependsOnlyOnItsId(String state, CapturedOutput output) {
        withShop(shop -> {
            assertThat(shop.any(new Ticket(7, state))).isEqualTo("7");
            assertThat(shop.any(new Booking(8L, state))).isEqualTo("8");
            assertThat(shop.any(new Line(9, 2, state))).isEqualTo("2, 9");
            assertThat(shop.concatenatedKey(new Ticket(7, state))).isEqualTo("no 7");
            assertThatThrownBy(() -> shop.any(new Booking(null, state))).hasMessageContaining("has no id");
        });
        assertThat(output.getOut().lines().filter(line -> line.contains("Shop.any(Object)")))
                .singleElement()
                .asString()
                .contains("key = \"#value\"", "Write \"#value.id\"");
    }

    @Test
    void objectWithIdAndOtherFieldsLogsWarning(CapturedOutput output) {
        withShop(shop -> {
            assertThat(shop.any(new Seat(3, 12))).isEqualTo("Seat[row=3, number=12]");
            assertThat(output).doesNotContain("Shop.any(Object)");
            assertThat(shop.any(new Order(1, "open"))).isEqualTo("Order[id=1, state=open]");
            assertThat(output).containsOnlyOnce("Write \"#value.id\" if the id is enough");
        });
    }

    @Test
    void warningForEntityCollectionSuggestsProjection(CapturedOutput output) {
        withShop(shop -> assertThat(shop.any(List.of(new Ticket(7, "open")))).isEqualTo("7"));

        assertThat(output).containsOnlyOnce("Write \"#value.![id]\"");
    }

    @Test
    void placeholdersAreResolved() {
        LockContext.with(Shop.class, Regions.class)
                .withPropertyValues("shop.region=north")
                .run(app -> assertThat(app.getBean(Shop.class).keyFromPlaceholder(7))
                        .isEqualTo("north-7"));
    }

    @Test
    void keyIsCorrectAfterExpressionIsCompiled() {
        withShop(shop -> {
            for (int i = 0; i < 500; i++) {
                assertThat(shop.keyFromProperty(new Order(i, "open"))).isEqualTo(String.valueOf(i));
                assertThat(shop.any(i % 2 == 0 ? (Object) i : "text" + i)).isEqualTo(i % 2 == 0 ? "" + i : "text" + i);
            }
        });
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"", "  "})
    void nullOrBlankKeyIsRejected(String value) {
        withShop(shop -> assertThatThrownBy(() -> shop.any(value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"#value\"")
                .hasMessageContaining("\"shop\"")
                .hasMessageContaining("Shop.any(Object)"));
    }

    @Test
    void keyThatIsNotASingleValueIsRejected() {
        withShop(shop -> {
            assertThatThrownBy(() -> shop.any(Map.of(1, 2))).hasMessageContaining("not a single value");
            assertThatThrownBy(() -> shop.any(new byte[] {1})).hasMessageContaining("not a single value");
            assertThatThrownBy(() -> shop.any(Optional.empty())).hasMessageContaining("is null");
            assertThatThrownBy(() -> shop.any(new Object())).hasMessageContaining("does not override toString()");
        });
    }

    private static void withShop(Consumer<Shop> assertions) {
        LockContext.with(Shop.class, Regions.class).run(app -> {
            assertThat(app).hasNotFailed();
            assertions.accept(app.getBean(Shop.class));
        });
    }

    /** Simulates an application that formats numbers, dates and its own types in the user's locale. */
    private static void withFormatters(Consumer<Shop> assertions) {
        LockContext.with(Shop.class, Regions.class)
                .withInitializer(app -> {
                    var conversionService = new DefaultFormattingConversionService();
                    conversionService.addFormatterForFieldType(Number.class, new NumberStyleFormatter());
                    app.getBeanFactory().setConversionService(conversionService);
                })
                .run(app -> {
                    assertThat(app).hasNotFailed();
                    assertions.accept(app.getBean(Shop.class));
                });
    }

    record Order(int id, String state) {}

    record Seat(int row, int number) {}

    record Show(Date begin, Seat seat) {}

    record Row(Set<String> seats) {}

    record CustomToString(Date begin) {

        @Override
        public String toString() {
            return "custom";
        }
    }

    enum Kind {
        INNER {
            @Override
            public String toString() {
                return "a different label";
            }
        }
    }

    /** Represents the {@code @Id} annotation of any persistence library. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Id {}

    record Ticket(@Id long id, String state) {}

    record Line(@Id long order, @Id int number, String state) {}

    static class Booking {

        @Id
        private final @Nullable Long id;

        private final String state;

        Booking(@Nullable Long id, String state) {
            this.id = id;
            this.state = state;
        }

        public @Nullable Long getId() {
            return id;
        }

        @Override
        public String toString() {
            return id + " is " + state;
        }
    }

    static class Regions {

        @Bean
        Region region() {
            return new Region();
        }
    }

    static class Region {

        public String of(String code) {
            return "region-" + code;
        }
    }

    static class Shop {

        private final DistributedLockManager locks;

        Shop(DistributedLockManager locks) {
            this.locks = locks;
        }

        private String key() {
            return locks.current().map(Lease::resource).orElseThrow().key();
        }

        @WithLock(name = "shop", key = "#order.id")
        String keyFromProperty(Order order) {
            return key();
        }

        @WithLock(name = "shop", key = "#p1 + '/' + #a0")
        String keyFromPositionalArguments(String first, String second) {
            return key();
        }

        @WithLock(name = "shop", key = "methodName + '-' + args[0]")
        String rooted(String value) {
            return key();
        }

        @WithLock(name = "shop", key = "@region.of(#code)")
        String keyFromBean(String code) {
            return key();
        }

        @WithLock(name = "shop", key = "'order-1'")
        String constantKey() {
            return key();
        }

        @WithLock(name = "shop", key = "'${shop.region:south}-' + #id")
        String keyFromPlaceholder(int id) {
            return key();
        }

        @WithLock(name = "shop", key = "'no ' + #value")
        String concatenatedKey(Object value) {
            return key();
        }

        @WithLock(name = "shop", key = "#value")
        String any(Object value) {
            return key();
        }
    }
}

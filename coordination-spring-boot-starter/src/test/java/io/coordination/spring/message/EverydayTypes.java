package io.coordination.spring.message;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.coordination.annotation.Droppable;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.net.URI;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.springframework.context.ApplicationEvent;
import org.springframework.core.ResolvableType;
import org.springframework.util.LinkedCaseInsensitiveMap;

/** Values as applications write them. */
@SuppressWarnings({"serial", "JavaUtilDate", "ArrayRecordComponent", "UnusedVariable"})
final class EverydayTypes {

    private static final LocalDateTime NOW = LocalDateTime.parse("2026-03-01T10:15:30.123456");
    private static final Timestamp STAMP = Timestamp.valueOf(NOW);

    private EverydayTypes() {}

    record Sample(Object value, Type type) {
        @Override
        public String toString() {
            return type.getTypeName().replaceAll("[\\w.]*[.$]", "");
        }
    }

    enum Status {
        PAID,
        OPEN
    }

    record Line(String itemName, int count) {}

    record Order(long id, List<Line> lines, Status status, String note) {}

    record Envelope<T>(UUID id, T event) {}

    record Receipt(
            @JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss") LocalDateTime paidAt) {}

    record Days(@JsonFormat(pattern = "yyyy-MM-dd") List<Date> days) {}

    record Dated(Date changed) {}

    record TextId(
            @JsonFormat(shape = JsonFormat.Shape.STRING) long id) {}

    record Audit(Map<String, Object> details) {}

    record Sparse(
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> tags,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) Integer count) {}

    record Maybe(Optional<String> text, OptionalInt number) {}

    record Arrays(byte[] file, byte[] empty, int[] counts, Line[] lines) {}

    record Decimals(double ratio, float share, double unknown, BigInteger large) {}

    record Email(@JsonValue String address) {}

    record Hidden(int cents, @JsonIgnore String card) {}

    record Renamed(@JsonProperty("order_no") String number) {}

    record Partial(int count, @JsonIgnoreProperties("count") Line line) {}

    record Tree(String name, List<Tree> children) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Card.class), @JsonSubTypes.Type(Cash.class)})
    interface Payment {}

    record Card(String number) implements Payment {}

    record Cash() implements Payment {}

    record Rounded(BigDecimal amount) {
        @JsonCreator
        static Rounded parse(String text) {
            return new Rounded(new BigDecimal(text));
        }

        @JsonValue
        String format() {
            return amount.setScale(2, RoundingMode.HALF_UP).toString();
        }
    }

    public static class Price {
        private BigDecimal amount = BigDecimal.TEN;

        public BigDecimal getAmount() {
            return amount.setScale(2, RoundingMode.HALF_UP);
        }
    }

    public static class DomainEvent {
        private final UUID eventId = UUID.randomUUID();

        public UUID getEventId() {
            return eventId;
        }
    }

    public static class Shipped extends DomainEvent {
        public long order = 7;
    }

    public static class Registered extends ApplicationEvent {
        public final long user;

        public Registered(Object source, long user) {
            super(source);
            this.user = user;
        }
    }

    public static class Notice {
        private final Object lock = new Object();
        private Map<String, String> extras;

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        public Map<String, String> getExtras() {
            extras = extras == null ? new HashMap<>() : extras;
            return extras;
        }
    }

    public static class Computed {
        public int net = 100;

        public int getGross() {
            return net * 2;
        }
    }

    public static class Flat {
        @JsonUnwrapped(prefix = "first_")
        public Price price = new Price();
    }

    public static class Open {
        private final Map<String, Object> more = new HashMap<>(Map.of("status", Status.PAID));

        @JsonAnyGetter
        public Map<String, Object> more() {
            return more;
        }

        @JsonAnySetter
        public void put(String name, Object value) {
            more.put(name, value);
        }
    }

    public static class Parent {
        @JsonManagedReference
        public Set<Child> children = new HashSet<>();
    }

    public static class Child {
        public int age;

        @JsonBackReference
        public Parent parent;
    }

    @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
    public static class Ring {
        public Ring next = this;
    }

    public static class Flag {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        public String role = "admin";
    }

    public static class Counted {
        @Droppable
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public int views;
    }

    static final class Money {
        private final long cents;

        private Money(long euros, int cents) {
            this.cents = 100 * euros + cents;
        }

        private Money(int euros, int cents) {
            this((long) euros, cents);
        }
    }

    record Paid(List<Money> amounts) {}

    record Event(DomainEvent event) {}

    private static Sample of(Object value, Class<?> type, Class<?>... arguments) {
        return new Sample(
                value, ResolvableType.forClassWithGenerics(type, arguments).getType());
    }

    private static Sample of(Object value) {
        return new Sample(value, value.getClass());
    }

    private static Sample inEnvelope(Object value, Class<?> type) {
        return of(new Envelope<>(new UUID(1, 2), value), Envelope.class, type);
    }

    /** No field of these vanishes in JSON. */
    static Stream<Sample> complete() {
        Line line = new Line("tea", 2);
        Map<String, Object> row = new LinkedCaseInsensitiveMap<>();
        row.putAll(Map.of(
                "ID",
                7L,
                "price",
                new BigDecimal("1.50"),
                "changed",
                STAMP,
                "day",
                java.sql.Date.valueOf("2026-03-01"),
                "text",
                ""));
        row.put("missing", null);
        Parent parent = new Parent();
        for (int age = 1; age < 20; age++) {
            Child child = new Child();
            child.age = age;
            child.parent = parent;
            parent.children.add(child);
        }
        return Stream.concat(
                Stream.of(
                                line,
                                new Order(1, List.of(line), Status.OPEN, "rush"),
                                new Order(0, List.of(), null, ""),
                                new Receipt(NOW),
                                new Days(List.of(STAMP)),
                                new Dated(STAMP),
                                new TextId(7),
                                new Audit(row),
                                new Audit(Map.of(
                                        "status", Status.PAID, "link", URI.create("urn:a"), "tags", Set.of("a", "b"))),
                                new Sparse(List.of(), 0),
                                new Maybe(Optional.of("a"), OptionalInt.of(1)),
                                new Maybe(Optional.empty(), OptionalInt.empty()),
                                new Arrays(new byte[] {1}, new byte[0], new int[] {2}, new Line[] {line}),
                                new Decimals(0.1, 0.1f, Double.NaN, BigInteger.TEN.pow(30)),
                                new Email("a@example.com"),
                                new Hidden(700, null),
                                new Renamed("1"),
                                new Tree("a", List.of(new Tree("b", List.of()))),
                                new Card("1"),
                                new Cash(),
                                new Rounded(new BigDecimal("1.005")),
                                new Price(),
                                new Shipped(),
                                new Registered("users", 7),
                                new Notice(),
                                new Computed(),
                                new Flat(),
                                new Open(),
                                parent,
                                new Ring(),
                                Status.PAID,
                                7L)
                        .map(EverydayTypes::of),
                Stream.of(
                        of(row, Map.class, String.class, Object.class),
                        of(List.of(line), List.class, Line.class),
                        of(List.of(new Card("1"), new Cash()), List.class, Payment.class),
                        of(Set.of(new Receipt(NOW), new Receipt(NOW.plusDays(1))), Set.class, Receipt.class),
                        of(Map.of(7L, line), Map.class, Long.class, Line.class),
                        of(Map.of(Status.PAID, 1), Map.class, Status.class, Integer.class),
                        of(List.of(Status.values()), List.class, Status.class),
                        inEnvelope(new Card("1"), Payment.class),
                        inEnvelope(new Shipped(), Shipped.class),
                        inEnvelope(new Audit(row), Audit.class),
                        inEnvelope(STAMP, Timestamp.class),
                        inEnvelope(STAMP.toInstant(), Instant.class),
                        inEnvelope(NOW.atOffset(ZoneOffset.ofHours(2)), OffsetDateTime.class),
                        inEnvelope(GregorianCalendar.from(NOW.atZone(ZoneId.of("Asia/Tokyo"))), Calendar.class),
                        inEnvelope(YearMonth.of(2026, 3), YearMonth.class),
                        inEnvelope(Period.ofDays(3), Period.class),
                        inEnvelope(Duration.ofMillis(1500), Duration.class),
                        inEnvelope(Currency.getInstance("EUR"), Currency.class),
                        inEnvelope(Locale.GERMANY, Locale.class),
                        inEnvelope(new AtomicLong(7), AtomicLong.class)));
    }

    /** Plain Jackson loses a value of each of these. */
    static Stream<Sample> lossy() {
        Flag flag = new Flag();
        flag.role = "";
        Hidden hidden = new Hidden(700, "4");
        return Stream.concat(
                Stream.of(
                                hidden,
                                flag,
                                new Paid(List.of(new Money(700, 2))),
                                new Event(new Shipped()),
                                new Partial(1, new Line("tea", 1)),
                                new Audit(Map.of("payment", hidden)))
                        .map(EverydayTypes::of),
                Stream.of(inEnvelope(hidden, Hidden.class), of(Set.of(hidden), Set.class, Hidden.class)));
    }
}

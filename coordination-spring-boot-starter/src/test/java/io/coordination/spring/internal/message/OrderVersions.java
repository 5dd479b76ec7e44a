package io.coordination.spring.internal.message;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.coordination.causal.MessageType;
import java.beans.ConstructorProperties;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes to the class {@code Order}, each with what the other version must make of it. */
final class OrderVersions {

    private OrderVersions() {}

    /** The outcome that the work is stuck, for a reason that contains these words. */
    record Stuck(List<String> words) {
        Stuck(String... words) {
            this(List.of(words));
        }
    }

    /**
     * A value that one version stores.
     *
     * @param reader the class of the version that reads it
     * @param expected the value that is read, or {@link Stuck}
     */
    record Change(String name, Object stored, Class<?> reader, Object expected) {

        @Override
        public String toString() {
            return name;
        }
    }

    enum Status {
        PAID
    }

    record Line(String item) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    interface Payment {}

    record Card(int number) implements Payment {}

    /** Has a name, because an application that contains two versions would otherwise take them for different messages. */
    @MessageType("Order")
    record Order(int cents, Status status, List<Line> lines, Payment payment) {}

    private static final Status PAID = Status.PAID;
    private static final List<Line> TEA = List.of(new Line("tea"));
    private static final Card CARD = new Card(4);
    private static final Order ORDER = new Order(700, PAID, TEA, CARD);

    interface Moved {
        record Order(Payment payment, List<Line> lines, Status status, int cents) {}
    }

    interface Added {
        record Order(
                int cents,
                Status status,
                List<Line> lines,
                Payment payment,
                @Nullable String note,
                int coupons) {}
    }

    interface Renamed {
        record Order(int amount, Status status, List<Line> lines, Payment payment) {}
    }

    interface RenamedLeniently {
        @JsonIgnoreProperties(ignoreUnknown = true)
        record Order(int amount, Status status, List<Line> lines, Payment payment) {}
    }

    interface Aliased {
        record Order(@JsonAlias("cents") int amount, Status status, List<Line> lines, Payment payment) {}
    }

    interface Replaced {
        @JsonIgnoreProperties("cents")
        record Order(@Nullable String note, Status status, List<Line> lines, Payment payment) {}
    }

    interface RenamedInList {
        record Line(String product) {}

        record Order(int cents, Status status, List<Line> lines, Payment payment) {}
    }

    interface Nested {
        record Price(int cents) {}

        record Order(Price price, Status status, List<Line> lines, Payment payment) {}
    }

    interface Widened {
        record Order(@Nullable BigDecimal cents, Status status, List<Line> lines, Payment payment) {}
    }

    interface AsText {
        record Order(String cents, Status status, List<Line> lines, Payment payment) {}
    }

    interface NewConstant {
        enum Status {
            PAID,
            REFUNDED
        }

        record Order(int cents, Status status, List<Line> lines, Payment payment) {}
    }

    interface NewSubtype {
        @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
        @JsonSubTypes({
            @JsonSubTypes.Type(value = Card.class, name = "card"),
            @JsonSubTypes.Type(value = Cash.class, name = "cash")
        })
        interface Payment {}

        record Card(int number) implements Payment {}

        record Cash(int coins) implements Payment {}

        record Order(int cents, Status status, List<Line> lines, Payment payment) {}
    }

    /** The style of Lombok's {@code @Data}. */
    interface Mutable {
        @MessageType("Order")
        final class Order {
            private int cents;

            public int getCents() {
                return cents;
            }

            public void setCents(int cents) {
                this.cents = cents;
            }
        }
    }

    /** The style of Lombok's {@code @Value}. */
    interface Immutable {
        @MessageType("Order")
        final class Order {
            private final int cents;

            @ConstructorProperties("cents")
            Order(int cents) {
                this.cents = cents;
            }

            public int getCents() {
                return cents;
            }
        }
    }

    /** The style of Lombok's {@code @Jacksonized @Builder}, with a renamed field. */
    interface Built {
        @com.fasterxml.jackson.databind.annotation.JsonDeserialize(builder = Builder.class)
        @tools.jackson.databind.annotation.JsonDeserialize(builder = Builder.class)
        @MessageType("Order")
        final class Order {
            private final int amount;

            Order(int amount) {
                this.amount = amount;
            }

            public int getAmount() {
                return amount;
            }
        }

        final class Builder {
            private int amount;

            public Builder withAmount(int value) {
                amount = value;
                return this;
            }

            public Order build() {
                return new Order(amount);
            }
        }
    }

    static List<Change> all() {
        Mutable.Order mutable = new Mutable.Order();
        mutable.setCents(700);
        Stuck renamed = new Stuck("cents", "amount", "@JsonAlias");
        List<Change> changes = new ArrayList<>();
        BothWays add = (name, before, after, expectedAfter, expectedBefore) -> {
            changes.add(new Change(
                    name + ", update", before, after.getClass(), expectedAfter == null ? after : expectedAfter));
            changes.add(new Change(
                    name + ", downgrade", after, before.getClass(), expectedBefore == null ? before : expectedBefore));
        };
        Widened.Order widened = new Widened.Order(new BigDecimal(700), PAID, TEA, CARD);
        add.change("class moved and fields reordered", ORDER, new Moved.Order(CARD, TEA, PAID, 700), null, null);
        add.change(
                "fields added",
                ORDER,
                new Added.Order(700, PAID, TEA, CARD, "gift", 2),
                new Added.Order(700, PAID, TEA, CARD, null, 0),
                null);
        add.change("field renamed", ORDER, new Renamed.Order(700, PAID, TEA, CARD), renamed, renamed);
        add.change(
                "field renamed despite ignoreUnknown",
                ORDER,
                new RenamedLeniently.Order(700, PAID, TEA, CARD),
                renamed,
                renamed);
        add.change("field renamed with an alias", ORDER, new Aliased.Order(700, PAID, TEA, CARD), null, renamed);
        add.change(
                "field replaced on purpose",
                ORDER,
                new Replaced.Order("gift", PAID, TEA, CARD),
                new Replaced.Order(null, PAID, TEA, CARD),
                new Stuck("note", "cents"));
        add.change(
                "field of an element renamed",
                ORDER,
                new RenamedInList.Order(700, PAID, List.of(new RenamedInList.Line("tea")), CARD),
                new Stuck("lines.item"),
                new Stuck("lines.product"));
        add.change(
                "field moved into an object",
                ORDER,
                new Nested.Order(new Nested.Price(700), PAID, TEA, CARD),
                new Stuck("cents"),
                new Stuck("price"));
        add.change("number widened", ORDER, widened, null, null);
        add.change(
                "fraction added",
                ORDER,
                new Widened.Order(new BigDecimal("700.5"), PAID, TEA, CARD),
                widened,
                new Stuck("cents"));
        add.change(
                "range exceeded",
                ORDER,
                new Widened.Order(BigDecimal.TEN.pow(10), PAID, TEA, CARD),
                widened,
                new Stuck("cents"));
        add.change(
                "number made nullable", ORDER, new Widened.Order(null, PAID, TEA, CARD), widened, new Stuck("cents"));
        add.change(
                "number turned into text",
                ORDER,
                new AsText.Order("seven", PAID, TEA, CARD),
                new AsText.Order("700", PAID, TEA, CARD),
                new Stuck("cents"));
        add.change(
                "enum constant added",
                ORDER,
                new NewConstant.Order(700, NewConstant.Status.REFUNDED, TEA, CARD),
                new NewConstant.Order(700, NewConstant.Status.PAID, TEA, CARD),
                new Stuck("status"));
        add.change(
                "subtype added",
                ORDER,
                new NewSubtype.Order(700, PAID, TEA, new NewSubtype.Cash(3)),
                new NewSubtype.Order(700, PAID, TEA, new NewSubtype.Card(4)),
                new Stuck("payment"));
        add.change("setters replaced by a constructor", mutable, new Immutable.Order(700), null, null);
        add.change("field with a setter renamed", mutable, new Built.Order(700), renamed, renamed);
        add.change("field of a constructor renamed", new Immutable.Order(700), new Built.Order(700), renamed, renamed);
        return changes;
    }

    @FunctionalInterface
    private interface BothWays {

        /** Null as an expected outcome stands for the value of that version. */
        void change(
                String name,
                Object before,
                Object after,
                @Nullable Object expectedAfter,
                @Nullable Object expectedBefore);
    }
}

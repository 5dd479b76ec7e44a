package io.coordination.stack.shop;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Duration;
import java.time.Instant;
import java.time.Month;
import java.util.Optional;

/** A test payload with values that Jackson 2 and 3 treat differently by default. */
public record Order(
        String id,
        int totalCents,
        Instant placedAt,
        Duration validFor,
        Month season,
        Delivery delivery,
        Optional<String> note,
        Checked<Payment> payment) {

    static Order withId(String id) {
        return new Order(
                id,
                1_500,
                Instant.parse("2026-01-02T03:04:05.123456789Z"),
                Duration.ofMillis(90_500),
                Month.MARCH,
                Delivery.MAIL,
                Optional.of("grün"),
                new Checked<>(new Payment.Card("17")));
    }

    /** Returns the id if the order arrived unchanged, and otherwise all its values. */
    String summary() {
        return equals(withId(id)) ? id : toString();
    }

    enum Delivery {
        MAIL;

        @Override
        public String toString() {
            return "by mail";
        }
    }

    record Checked<T>(T value) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    sealed interface Payment {
        record Card(String number) implements Payment {}
    }
}

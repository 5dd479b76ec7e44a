package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.RowSnapshot.FIFTY_YEARS;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import java.math.BigDecimal;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;

/** A sample of finished operations whose results are responses, with a typed body and with each kind of untyped body. */
final class ResponsesSample {

    private static final URI LOCATION = URI.create("/receipts/7");
    private static final Receipt RECEIPT = new Receipt("Zoë '界'", new BigDecimal("12.50"));
    private static final byte[] TICKET = {0, -1, 7};

    record Receipt(String payer, BigDecimal amount) {}

    private ResponsesSample() {}

    static void leaveBehind(Product product) {
        try (ConfigurableApplicationContext application = start(product, Checkout.class)) {
            Checkout checkout = application.getBean(Checkout.class);
            checkout.pay("typed");
            List.of("object", "problem", "bytes").forEach(checkout::order);
        }
        // The results are retained
        new JdbcTemplate(product.database())
                .update(
                        "update coordination_operation set due_at = due_at + ? where name like 'checkout-%'",
                        FIFTY_YEARS);
    }

    static void assertRepeated(Product product) {
        try (ConfigurableApplicationContext application = start(product, ClosedCheckout.class)) {
            ClosedCheckout checkout = application.getBean(ClosedCheckout.class);

            ResponseEntity<Receipt> typed = checkout.pay("typed");
            assertThat(typed.getStatusCode()).isEqualTo(HttpStatus.CREATED);
            assertThat(typed.getHeaders().getLocation()).isEqualTo(LOCATION);
            assertThat(typed.getHeaders().get("Link")).containsExactly("</orders/7>", "</tickets/7>");
            assertThat(typed.getBody()).isEqualTo(RECEIPT);

            ResponseEntity<?> untyped = checkout.order("object");
            assertThat(untyped.getStatusCode()).isEqualTo(HttpStatus.ACCEPTED);
            assertThat(toJson(untyped.getBody())).isEqualTo(toJson(RECEIPT));
            assertThat(checkout.order("problem")).isEqualTo(soldOut());
            assertThat(checkout.order("bytes").getBody()).isEqualTo(TICKET);
        }
    }

    private static String toJson(@Nullable Object body) {
        return JsonMapper.shared().writeValueAsString(body);
    }

    private static ResponseEntity<?> soldOut() {
        return ResponseEntity.status(HttpStatus.CONFLICT)
                .body(ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "Sold out"));
    }

    private static ConfigurableApplicationContext start(Product product, Class<?> checkout) {
        return Application.start(product, "responses", List.of(checkout));
    }

    static class Checkout {

        @AtomicOperation(name = "checkout-pay", id = "#order", rollback = "cancel", durable = true)
        public ResponseEntity<Receipt> pay(String order) {
            return ResponseEntity.created(LOCATION)
                    .header("Link", "</orders/7>", "</tickets/7>")
                    .body(RECEIPT);
        }

        @AtomicOperation(name = "checkout-order", id = "#order", rollback = "cancel", durable = true)
        public ResponseEntity<?> order(String order) {
            return switch (order) {
                case "problem" -> soldOut();
                case "bytes" -> ResponseEntity.ok(TICKET);
                default -> ResponseEntity.accepted().body(RECEIPT);
            };
        }

        public void cancel(String order) {}
    }

    /** Only a stored result can answer its calls. */
    static class ClosedCheckout {

        @AtomicOperation(name = "checkout-pay", id = "#order", rollback = "cancel", durable = true)
        public ResponseEntity<Receipt> pay(String order) {
            throw new IllegalStateException("The response for " + order + " was not found");
        }

        @AtomicOperation(name = "checkout-order", id = "#order", rollback = "cancel", durable = true)
        public ResponseEntity<?> order(String order) {
            throw new IllegalStateException("The response for " + order + " was not found");
        }

        public void cancel(String order) {}
    }
}

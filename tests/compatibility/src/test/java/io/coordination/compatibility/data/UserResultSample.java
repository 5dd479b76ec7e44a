package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.RowSnapshot.FIFTY_YEARS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.stereotype.Controller;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** A sample of a controller's finished operation, whose result belongs to one user. */
final class UserResultSample {

    private static final String USER = "Zoë '界'";

    private UserResultSample() {}

    static void pay(Product product) {
        try (ConfigurableApplicationContext application = start(product)) {
            asUser(USER, () -> application.getBean(Till.class).pay("7"));
        }
        // The result is retained
        new JdbcTemplate(product.database())
                .update("update coordination_operation set due_at = due_at + ? where name = 'till-pay'", FIFTY_YEARS);
    }

    static void assertOnlyItsUserGetsIt(Product product) {
        try (ConfigurableApplicationContext application = start(product, "--till.receipt=second")) {
            Till till = application.getBean(Till.class);

            assertThat(asUser(USER, () -> till.pay("7"))).isEqualTo("first");
            assertThatThrownBy(() -> asUser("other", () -> till.pay("7"))).hasMessageContaining("another user");
        }
    }

    private static String asUser(String user, Supplier<String> call) {
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setUserPrincipal(() -> user);
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
        try {
            return call.get();
        } finally {
            RequestContextHolder.resetRequestAttributes();
        }
    }

    private static ConfigurableApplicationContext start(Product product, String... arguments) {
        return Application.start(product, "users", List.of(Till.class), arguments);
    }

    @Controller
    static class Till {

        private final String receipt;

        Till(@Value("${till.receipt:first}") String receipt) {
            this.receipt = receipt;
        }

        @AtomicOperation(name = "till-pay", id = "#order", rollback = "cancel", durable = true)
        public String pay(String order) {
            return receipt;
        }

        public void cancel(String order) {}
    }
}

package io.coordination.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.docs.ExampleFixture.Order;
import io.coordination.docs.ExampleFixture.Receipt;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.Principal;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** Tests the manual's example for the {@code Idempotency-Key} header. */
@Tag("integration")
class IdempotencyKeyTests {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Orders.class, Checkout.class})
    static class Application {

        @Bean
        Filter userFromHeader() {
            return (request, response, chain) -> chain.doFilter(
                    new HttpServletRequestWrapper((HttpServletRequest) request) {
                        @Override
                        public Principal getUserPrincipal() {
                            return () -> getHeader("User");
                        }
                    },
                    response);
        }
    }

    static class Checkout {
        private final AtomicLong charges = new AtomicLong();

        @AtomicOperation(name = "charge", id = "#key", durable = true)
        public Receipt charge(String key, Order order) {
            return new Receipt(charges.incrementAndGet());
        }
    }

    @RestController
    static class Orders {
        private final Checkout checkout;

        Orders(Checkout checkout) {
            this.checkout = checkout;
        }

        @PostMapping("/orders")
        Receipt order(@RequestHeader("Idempotency-Key") UUID key, @RequestBody Order order, Principal user) {
            return checkout.charge(user.getName() + "/" + key, order); // has id = "#key" and durable = true
        }
    }

    @Test
    void repeatedRequestReturnsTheFirstResponse() throws Exception {
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                .run("--server.address=127.0.0.1", "--server.port=0", "--coordination.store=local")) {
            URI orders = URI.create(
                    "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port") + "/orders");
            assertThat(post(orders, "a", 1).body()).isEqualTo("{\"order\":1}");
            assertThat(post(orders, "a", 1).body()).isEqualTo("{\"order\":1}");
            assertThat(post(orders, "a", 2).statusCode()).isEqualTo(422);
            assertThat(post(orders, "b", 1).body()).isEqualTo("{\"order\":2}");
        }
    }

    private static HttpResponse<String> post(URI orders, String user, long order) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(orders)
                .headers("Content-Type", "application/json", "User", user, "Idempotency-Key", new UUID(1, 1).toString())
                .POST(HttpRequest.BodyPublishers.ofString("{\"id\":" + order + ",\"customer\":\"c\"}"))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }
}

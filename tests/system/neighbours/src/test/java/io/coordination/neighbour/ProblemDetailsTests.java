package io.coordination.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Tests the responses to refused requests, on Tomcat and on Netty. */
class ProblemDetailsTests {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Orders.class, Handling.class, CatchAll.class})
    static class Shop {

        @Bean
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
        SecurityWebFilterChain reactiveSecurity(ServerHttpSecurity http) {
            return http.authorizeExchange(exchanges -> exchanges.anyExchange().permitAll())
                    .build();
        }

        @Bean
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
        SecurityFilterChain servletSecurity(HttpSecurity http) {
            return http.authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                    .build();
        }
    }

    @RestController
    static class Orders {

        @GetMapping("/busy")
        @WithLock(name = "secret-order", waitAtMost = "0s")
        public Mono<String> busy() {
            return Mono.just("shipped");
        }

        @GetMapping("/future")
        @WithLock(name = "secret-order", waitAtMost = "0s")
        public CompletableFuture<String> future() {
            return CompletableFuture.completedFuture("shipped");
        }

        @GetMapping("/queue")
        @AtomicOperation(name = "secret-operation")
        public String queue() {
            return "shipped";
        }

        @GetMapping("/bug")
        public String bug() {
            throw new IllegalStateException("A bug");
        }
    }

    @RestController
    static class Handling {

        @GetMapping("/handled")
        @WithLock(name = "secret-order", waitAtMost = "0s")
        public Mono<String> handled() {
            return Mono.just("shipped");
        }

        @ExceptionHandler
        public ResponseEntity<String> onFailure(LockNotAcquiredException failure) {
            return ResponseEntity.status(423).body(failure.getMessage());
        }
    }

    @RestController
    static class CatchAll {

        @GetMapping("/any/busy")
        @WithLock(name = "secret-order", waitAtMost = "0s")
        public Mono<String> busy() {
            return Mono.just("shipped");
        }

        @GetMapping("/any/queue")
        @AtomicOperation(name = "secret-operation")
        public Mono<String> queue() {
            return Mono.just("shipped");
        }

        @ExceptionHandler
        public ResponseEntity<ProblemDetail> onFailure(Exception failure) {
            ErrorResponse response = (ErrorResponse) failure;
            response.getBody().setDetail("Caught: " + failure.getMessage());
            return ResponseEntity.of(response.getBody())
                    .headers(response.getHeaders())
                    .build();
        }
    }

    private static ConfigurableApplicationContext start(WebApplicationType type, String... arguments)
            throws InterruptedException {
        ConfigurableApplicationContext shop = new SpringApplicationBuilder(Shop.class)
                .web(type)
                .properties("server.port=0", "coordination.store=local")
                .properties("spring.lifecycle.timeout-per-shutdown-phase=100ms")
                .run(arguments);
        shop.getBean(DistributedLockManager.class).acquire(Resource.named("secret-order"));
        shop.getBean(AtomicOperationExecutor.class).close();
        return shop;
    }

    private static HttpResponse<String> get(ApplicationContext shop, String path) throws Exception {
        URI uri = URI.create("http://localhost:" + shop.getEnvironment().getProperty("local.server.port") + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void assertProblem(HttpResponse<String> response, int status) {
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(response.headers().firstValueAsLong("Retry-After").orElseThrow())
                .isPositive();
        assertThat(JsonMapper.shared().readTree(response.body()).get("status").asInt())
                .isEqualTo(status);
        assertThat(response.body()).doesNotContain("secret");
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    @ExtendWith(OutputCaptureExtension.class)
    void refusalBecomesAProblemDetailUnlessTheApplicationHandlesIt(WebApplicationType type, CapturedOutput output)
            throws Exception {
        try (ConfigurableApplicationContext shop = start(type)) {
            assertProblem(get(shop, "/busy"), 409);
            assertProblem(get(shop, "/future"), 409);
            assertProblem(get(shop, "/queue"), 503);
            assertThat(output).doesNotContain("gets the status 409", "Raise wait-at-most");
            assertThat(get(shop, "/handled").statusCode()).isEqualTo(423);
            assertThat(get(shop, "/handled").body()).contains("secret-order");
            assertProblem(get(shop, "/any/busy"), 409);
            assertProblem(get(shop, "/any/queue"), 503);
            assertThat(get(shop, "/any/busy").body()).contains("Caught: Another request");
            assertThat(get(shop, "/bug").statusCode()).isEqualTo(500);
        }
    }

    @Test
    void propertyRestoresStatus500() throws Exception {
        try (ConfigurableApplicationContext shop =
                start(WebApplicationType.SERVLET, "--coordination.problem-details=false")) {
            assertThat(get(shop, "/busy").statusCode()).isEqualTo(500);
        }
    }
}

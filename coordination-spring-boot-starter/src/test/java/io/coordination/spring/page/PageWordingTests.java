package io.coordination.spring.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Tests what the dashboard and the health details say about situations that are easy to misread. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class PageWordingTests {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Checkout.class)
    static class Application {}

    static class Checkout {
        @AtomicOperation(name = "charge", id = "#key", durable = true)
        public void charge(String key) {}
    }

    private static ConfigurableApplicationContext start() {
        return new SpringApplicationBuilder(Application.class)
                .run(
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--management.endpoint.health.show-details=always",
                        "--management.endpoints.web.exposure.include=health,coordinationpage");
    }

    private static String get(ApplicationContext app, String endpoint) throws Exception {
        URI address = URI.create(
                "http://127.0.0.1:" + app.getEnvironment().getProperty("local.server.port") + "/actuator/" + endpoint);
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(address)
                                .header("Accept", "application/json")
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void repeatedCallsAndAsynchronousWaitersAreNamedAsSuch() throws Exception {
        try (ConfigurableApplicationContext app = start()) {
            app.getBean(Checkout.class).charge("piano");
            app.getBean(Checkout.class).charge("piano");
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            Resource piano = Resource.named("piano");
            locks.run(piano, lease -> {
                Object unused =
                        locks.acquireAsync(piano, locks.optionsFor(piano)).thenAccept(Lease::close);
                await().untilAsserted(() -> assertThat(get(app, "coordinationpage?search=piano"))
                        .containsOnlyOnce("\"succeeded\"")
                        .containsOnlyOnce("\"repeated\"")
                        .contains("asynchronous"));
            });
        }
    }
}

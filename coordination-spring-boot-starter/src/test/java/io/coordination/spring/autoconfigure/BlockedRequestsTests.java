package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Verifies that instances keep voting and renewing while all their request threads are blocked, because links have
 * their own port and threads.
 */
@Tag("system")
class BlockedRequestsTests {

    private static final int REQUESTS = 8;

    private final Instances instances = new Instances(
            Application.class,
            WebApplicationType.SERVLET,
            "--server.tomcat.threads.max=4",
            "--spring.lifecycle.timeout-per-shutdown-phase=5s");
    private final HttpClient httpClient = HttpClient.newHttpClient();

    @AfterEach
    void stopAll() {
        Application.releaseLatch.countDown();
        instances.close();
    }

    @Test
    void leasesAreAcquiredAndRenewedWhileBlocked() throws Exception {
        Application.releaseLatch = new CountDownLatch(1);
        instances.startAll();
        List<CompletableFuture<HttpResponse<String>>> requests = new ArrayList<>();
        for (String node : Instances.VOTERS) {
            for (int i = 0; i < REQUESTS; i++) {
                requests.add(httpClient.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://localhost:" + webPort(node) + "/block"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString()));
            }
        }
        Awaitility.await("all request threads are blocked")
                .atMost(Duration.ofSeconds(60))
                .until(() -> Application.blockedRequests.get() == 3 * 4);
        AtomicInteger lostLeases = new AtomicInteger();

        try (Lease held = instances.locks("box-a").acquire(Resource.named("held"))) {
            held.onLost(loss -> lostLeases.incrementAndGet());
            AtomicReference<Duration> remaining = new AtomicReference<>(held.remaining());
            Awaitility.await("a renewal")
                    .pollInSameThread()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> {
                        for (String node : Instances.VOTERS) {
                            try (Lease lease = instances.locks(node).acquire(Resource.named("busy"))) {
                                lease.ensureHeld();
                            }
                        }
                        held.ensureHeld();
                        // Only a renewal increases the remaining time
                        return remaining.getAndSet(held.remaining()).compareTo(remaining.get()) < 0;
                    });
            assertThat(held.state()).isEqualTo(LeaseState.HELD);
        }
        assertThat(lostLeases).hasValue(0);
        assertThat(Application.blockedRequests).as("requests are still blocked").hasValue(3 * 4);
        assertThat(requests).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void linksAndWebServerUseSeparatePorts() throws Exception {
        Application.releaseLatch = new CountDownLatch(0);
        instances.start("box-a");

        assertThat(fetchStatus(webPort("box-a"), "/coordination")).isEqualTo(404);
        assertThat(fetchStatus(webPort("box-a"), "/block")).isEqualTo(200);
        assertThat(fetchStatus(instances.port("box-a"), "/block")).isEqualTo(404);
        assertThat(fetchStatus(instances.port("box-a"), "/")).isEqualTo(404);
    }

    private int fetchStatus(int port, String path) throws Exception {
        return httpClient
                .send(
                        HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private int webPort(String node) {
        var server = ((WebServerApplicationContext) instances.instance(node)).getWebServer();
        assertThat(server).isNotNull();
        return server.getPort();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration(excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
    static class Application {

        static volatile CountDownLatch releaseLatch = new CountDownLatch(0);
        static final AtomicInteger blockedRequests = new AtomicInteger();

        @Bean
        BlockingController blocking() {
            return new BlockingController();
        }
    }

    @RestController
    static class BlockingController {

        @GetMapping("/block")
        String block() throws InterruptedException {
            Application.blockedRequests.incrementAndGet();
            Application.releaseLatch.await();
            Application.blockedRequests.decrementAndGet();
            return "done";
        }
    }
}

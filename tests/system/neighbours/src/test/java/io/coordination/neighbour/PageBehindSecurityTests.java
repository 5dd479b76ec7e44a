package io.coordination.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@ExtendWith(OutputCaptureExtension.class)
class PageBehindSecurityTests {
    private static final String EXPOSE_PAGE = "--management.endpoints.web.exposure.include=coordinationpage";
    private final HttpClient httpClient =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    private URI pageUri;

    private ConfigurableApplicationContext start(String... arguments) {
        var app = new SpringApplicationBuilder(Cluster.Plain.class)
                .properties(
                        "server.port=0",
                        "coordination.store=local",
                        "spring.security.user.name=ada",
                        "spring.security.user.password=test")
                .run(arguments);
        pageUri = URI.create("http://127.0.0.1:" + app.getEnvironment().getProperty("local.server.port")
                + "/actuator/coordinationpage");
        return app;
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return httpClient.send(
                request.uri(pageUri)
                        .header(
                                "Authorization",
                                "Basic "
                                        + Base64.getEncoder()
                                                .encodeToString("ada:test".getBytes(StandardCharsets.UTF_8)))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private String get(String mediaType) throws Exception {
        return send(HttpRequest.newBuilder().header("Accept", mediaType)).body();
    }

    private HttpResponse<String> post(String json) throws Exception {
        String[] csrf = get("text/html")
                .replaceFirst("(?s).*id=\"csrf\" content=\"([^\"]*).*", "$1")
                .split(" ");
        return send(HttpRequest.newBuilder()
                .headers(csrf)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    @Test
    void actionRequiresItsTokenAndIsLoggedWithUser(CapturedOutput output) throws Exception {
        try (var app = start(EXPOSE_PAGE, "--coordination.page.actions=true")) {
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            Lease lease = locks.acquire(Resource.named("order"));
            JsonNode action = new JsonMapper().readTree(get("application/json")).at("/locks/0/action");
            assertThat(post(action.toString().replace(action.get("token").asString(), "guessed"))
                            .body())
                    .contains("Refused");
            lease.ensureHeld();
            post(action.toString());
            assertThat(lease.state()).isEqualTo(LeaseState.LOST);
            assertThat(output).contains("ada requested release of order");
            try (Lease next = locks.acquire(Resource.named("order"))) {
                assertThat(post(action.toString()).body()).contains("has already ended");
                next.ensureHeld();
            }
        }
    }

    @Test
    void actionsAreOffByDefault() throws Exception {
        try (var app = start(EXPOSE_PAGE);
                Lease lease = app.getBean(DistributedLockManager.class).acquire(Resource.named("order"))) {
            assertThat(get("application/json"))
                    .contains(lease.token().toString())
                    .doesNotContain("release");
            assertThat(post("{\"action\":\"release\",\"node\":\"a\",\"target\":\"b\",\"token\":\"c\"}")
                            .statusCode())
                    .isEqualTo(400);
        }
    }

    @Test
    void pageIsNotExposedByDefault() {
        try (var app = start()) {
            assertThat(app.containsBean("coordinationPageEndpoint")).isFalse();
        }
    }

    @Test
    void pageWorksOnReactiveServer() throws Exception {
        try (var app = start(EXPOSE_PAGE, "--spring.main.web-application-type=reactive")) {
            assertThat(app.getClass().getName()).contains("Reactive");
            assertThat(get("text/html")).startsWith("<!doctype html>").hasSizeLessThan(100_000);
            assertThat(get("application/json")).contains("askedAt");
        }
    }
}

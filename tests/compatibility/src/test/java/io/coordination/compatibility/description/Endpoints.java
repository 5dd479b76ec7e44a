package io.coordination.compatibility.description;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.actuate.endpoint.annotation.AbstractDiscoveredOperation;
import org.springframework.boot.actuate.endpoint.invoke.reflect.OperationMethod;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Describes the Actuator endpoints and the health indicator: their parameters and their HTTP responses. */
final class Endpoints {

    private static final Resource TURNSTILE = Resource.named("turnstile");

    private final WebEndpointsSupplier endpoints;
    private final DistributedLockManager locks;
    private final RestClient restClient;

    Endpoints(ApplicationContext application) {
        endpoints = application.getBean(WebEndpointsSupplier.class);
        locks = application.getBean(DistributedLockManager.class);
        restClient = RestClient.create(
                "http://localhost:" + application.getEnvironment().getProperty("local.server.port") + "/actuator");
    }

    Stream<Fact> facts() {
        return Stream.of(
                        parameters(),
                        Json.fields("endpoint coordination", get("/coordination")),
                        Json.fields("endpoint coordinationpage", fetchPage()),
                        Json.fields("endpoint coordinationpage", search("12")),
                        Json.fields("health indicator coordination", get("/health/coordination")))
                .flatMap(facts -> facts);
    }

    /** Invokes an action on each endpoint that supports actions. */
    Stream<Fact> actions() throws InterruptedException {
        JsonNode retryRollback = fetchPage()
                .path("problems")
                .valueStream()
                .map(problem -> problem.path("action"))
                .filter(action -> action.path("action").asString("").equals("undo-again"))
                .findFirst()
                .orElse(JsonMapper.shared().createObjectNode());
        return Stream.of(
                        Json.fields("endpoint lockrelease", forceRelease()),
                        Json.fields("endpoint coordinationpage", post("/coordinationpage", retryRollback)),
                        Json.fields("endpoint deadletters", post("/deadletters", Map.of("subscriber", "board"))))
                .flatMap(facts -> facts);
    }

    private JsonNode fetchPage() {
        return fetchJson(restClient.get().uri("/coordinationpage?job=reminders").accept(MediaType.APPLICATION_JSON));
    }

    private JsonNode search(String text) {
        return fetchJson(
                restClient.get().uri("/coordinationpage?search=" + text).accept(MediaType.APPLICATION_JSON));
    }

    JsonNode get(String path) {
        return fetchJson(restClient.get().uri(path));
    }

    JsonNode delete(String path) {
        return fetchJson(restClient.delete().uri(path));
    }

    JsonNode post(String path, Object body) {
        return fetchJson(restClient
                .post()
                .uri(path)
                .contentType(MediaType.APPLICATION_JSON)
                .body(body));
    }

    private Stream<Fact> parameters() {
        return endpoints.getEndpoints().stream()
                .flatMap(endpoint -> endpoint.getOperations().stream()
                        .flatMap(operation -> parameters("endpoint " + endpoint.getEndpointId(), operation)));
    }

    private static Stream<Fact> parameters(String subject, WebOperation operation) {
        String verb = operation.getRequestPredicate().getHttpMethod().name();
        OperationMethod method = ((AbstractDiscoveredOperation) operation).getOperationMethod();
        return method.getMethod().getDeclaringClass().getName().startsWith("io.coordination.")
                ? method.getParameters().stream()
                        .filter(parameter -> BeanUtils.isSimpleValueType(parameter.getType()))
                        .map(parameter -> new Fact(
                                subject,
                                verb + " parameter " + parameter.getName(),
                                parameter.getType().getSimpleName()))
                : Stream.empty();
    }

    private JsonNode forceRelease() throws InterruptedException {
        try (Lease lease = locks.acquire(TURNSTILE)) {
            return post("/lockrelease", Map.of("name", lease.resource().name()));
        }
    }

    /**
     * Sends the request and parses the response body, regardless of the status. An error response also has a body, but
     * it lacks the expected fields.
     */
    private static JsonNode fetchJson(RestClient.RequestHeadersSpec<?> request) {
        return request.exchange((sent, response) -> JsonMapper.shared().readTree(response.getBody()));
    }
}

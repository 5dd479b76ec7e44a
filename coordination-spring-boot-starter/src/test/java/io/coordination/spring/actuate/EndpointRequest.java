package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls Actuator endpoints over HTTP, as an operator would. */
final class EndpointRequest {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private EndpointRequest() {}

    static JsonNode post(int port, String endpoint, String body) throws Exception {
        return readJson(send(port, "POST", endpoint, body));
    }

    static HttpResponse<String> send(int port, String method, String endpoint, String body) throws Exception {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/actuator/" + endpoint))
                        .header("Content-Type", "application/json")
                        .header("Accept", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    static JsonNode readJson(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }
}

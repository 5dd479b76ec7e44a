package io.coordination.sample.instance;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.http.HttpStatus;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * An HTTP client for the instances, including this one. An unreachable instance delays the result by at most the
 * timeout.
 */
@Component
public class InstancesClient implements DisposableBean {

    private final Instances instances;
    private final JsonMapper jsonMapper;
    private final ExecutorService executor =
            Executors.newFixedThreadPool(2, new CustomizableThreadFactory("instances-client-"));
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(executor)
            .build();

    InstancesClient(Instances instances, JsonMapper jsonMapper) {
        this.instances = instances;
        this.jsonMapper = jsonMapper;
    }

    /**
     * Sends a GET request to all instances, and returns the bodies by instance name. Omits instances that do not
     * respond with 200.
     */
    public <T> CompletableFuture<Map<String, T>> getFromAll(String pathAndQuery, Class<T> type) {
        Map<String, CompletableFuture<HttpResponse<String>>> responses = new TreeMap<>();
        instances.addresses().keySet().forEach(instance -> responses.put(instance, get(instance, pathAndQuery)));
        return CompletableFuture.allOf(responses.values().toArray(CompletableFuture<?>[]::new))
                .handle((ignored, failure) -> {
                    Map<String, T> bodies = new TreeMap<>();
                    responses.forEach((instance, response) -> {
                        if (!response.isCompletedExceptionally()
                                && response.join().statusCode() == 200) {
                            bodies.put(instance, read(response.join(), type));
                        }
                    });
                    return bodies;
                });
    }

    /** Posts JSON to one instance, and waits for its response. A failure becomes the status 502. */
    public void post(String instance, String pathAndQuery, Object body) {
        try {
            postAsync(instance, pathAndQuery, body).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ResponseStatusException failure ? failure : e;
        }
    }

    public CompletableFuture<?> postAsync(String instance, String pathAndQuery, Object body) {
        var request = HttpRequest.newBuilder(instances.address(instance, pathAndQuery))
                .timeout(instances.timeout())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(jsonMapper.writeValueAsString(body)))
                .build();
        return send(request).handle((response, failure) -> {
            if (failure != null || response.statusCode() != 200) {
                throw new ResponseStatusException(
                        HttpStatus.BAD_GATEWAY,
                        "The request to " + instance + " failed. Check that all instances are running.");
            }
            return response;
        });
    }

    /** Sends a request to one instance. The future fails if that instance does not respond. */
    public CompletableFuture<HttpResponse<String>> send(HttpRequest request) {
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void destroy() throws InterruptedException {
        executor.shutdownNow();
        executor.awaitTermination(1, TimeUnit.SECONDS);
    }

    private CompletableFuture<HttpResponse<String>> get(String instance, String pathAndQuery) {
        var request = HttpRequest.newBuilder(instances.address(instance, pathAndQuery))
                .timeout(instances.timeout())
                .build();
        return send(request);
    }

    private <T> T read(HttpResponse<String> response, Class<T> type) {
        try {
            return jsonMapper.readValue(response.body(), type);
        } catch (JacksonException e) {
            throw new IllegalStateException(
                    response.uri() + " sent an unexpected response. Check whether another program uses this port.", e);
        }
    }
}

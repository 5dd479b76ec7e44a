package io.coordination.sample.page.browser;

import java.util.List;
import java.util.logging.Level;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Collects browser errors: console warnings and errors, uncaught exceptions and failed requests. */
record BrowserLog(ChromeDriver driver) {

    private static final JsonMapper JSON = new JsonMapper();

    /** Returns and clears the errors since the last call. It also clears the recorded requests. */
    List<String> drainErrors() {
        Stream<String> console = entries(LogType.BROWSER)
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage);
        return Stream.concat(console, drainRequests().filter(Request::hasFailed).map(Request::toString))
                .distinct()
                .toList();
    }

    /** Returns and clears the requests that have completed or failed since the last call. */
    Stream<Request> drainRequests() {
        return entries(LogType.PERFORMANCE)
                .map(entry -> JSON.readTree(entry.getMessage()).path("message"))
                .flatMap(BrowserLog::parseRequest);
    }

    private Stream<LogEntry> entries(String type) {
        return driver.manage().logs().get(type).getAll().stream();
    }

    /**
     * Converts a performance log message to a request, if it describes one. A request that is cancelled by leaving the
     * page does not count as failed.
     */
    private static Stream<Request> parseRequest(JsonNode message) {
        JsonNode params = message.path("params");
        return switch (message.path("method").asString()) {
            case "Network.responseReceived" -> {
                JsonNode response = params.path("response");
                yield Stream.of(new Request(
                        response.path("url").asString(), response.path("status").asInt(), ""));
            }
            case "Network.loadingFailed" ->
                params.path("canceled").asBoolean() ? Stream.empty() : Stream.of(new Request("", 0, failure(params)));
            default -> Stream.empty();
        };
    }

    private static String failure(JsonNode params) {
        return Stream.of("type", "errorText", "blockedReason")
                .map(name -> params.path(name).asString(""))
                .collect(Collectors.joining(" "));
    }

    /** A completed request. Without a response, the status is 0 and {@code failure} has the reason. */
    record Request(String url, int status, String failure) {

        boolean hasFailed() {
            return status == 0 || status >= 400;
        }
    }
}

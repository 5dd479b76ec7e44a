package io.coordination.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;

/** HTTP calls between the processes of a test. A request is a list of arguments, and the response is a string. */
final class Http {

    private static final String HOST = "127.0.0.1";
    private static final int THREADS = 200;
    private static final int OK = 200;
    private static final int INTERNAL_SERVER_ERROR = 500;
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    interface Handler {
        String respond(List<String> arguments) throws InterruptedException;
    }

    private Http() {}

    static void serve(int port, Handler handler) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        HttpServer server = HttpServer.create(new InetSocketAddress(HOST, port), THREADS);
        server.setExecutor(Executors.newFixedThreadPool(THREADS));
        server.createContext("/", exchange -> respond(exchange, handler));
        server.start();
    }

    /**
     * Sends a request and returns the response.
     *
     * @throws UncheckedIOException if the call fails at either end or times out
     */
    static String call(int port, Duration timeout, String... arguments) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + port + "/"))
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.ofString(String.join("\n", arguments)))
                .build();
        try {
            HttpResponse<String> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != OK) {
                throw new IOException(response.body());
            }
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void respond(HttpExchange exchange, Handler handler) throws IOException {
        try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            try {
                send(exchange, OK, handler.respond(request.lines().toList()));
            } catch (RuntimeException | InterruptedException e) {
                send(exchange, INTERNAL_SERVER_ERROR, e.toString());
            }
        }
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }
}

package io.coordination.sample.rush;

import io.coordination.sample.instance.Instances;
import io.coordination.sample.rush.Attempt.Outcome;
import io.coordination.sample.show.Seat;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.stereotype.Component;

/** Simulates buyers, who send HTTP requests to all instances. All requests for one seat are sent concurrently. */
@Component
class BuyerSimulator implements DisposableBean {

    /**
     * With two seats at a time, there are 64 concurrent requests. A web server has more threads than that, so the page
     * stays responsive.
     */
    private static final int CONCURRENT_SEATS = 2;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Instances instances;
    private final ExecutorService executor = Executors.newFixedThreadPool(2, new CustomizableThreadFactory("crowd-"));
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(executor)
            .build();

    BuyerSimulator(Instances instances) {
        this.instances = instances;
    }

    /** Spreads the requests evenly over the given instances, and completes when all have ended. */
    CompletableFuture<List<Attempt>> send(RushKind kind, List<ContestedSeat> seats, List<String> targets) {
        var remainingSeats = new ConcurrentLinkedQueue<>(seats);
        var attempts = new ConcurrentLinkedQueue<Attempt>();
        var workers = Stream.generate(() -> requestNextSeat(kind, remainingSeats, targets, attempts))
                .limit(CONCURRENT_SEATS)
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(workers).thenApply(requests -> List.copyOf(attempts));
    }

    @Override
    public void destroy() throws InterruptedException {
        executor.shutdownNow();
        executor.awaitTermination(1, TimeUnit.SECONDS);
    }

    private CompletableFuture<@Nullable Void> requestNextSeat(
            RushKind kind, Queue<ContestedSeat> seats, List<String> targets, Queue<Attempt> attempts) {
        ContestedSeat next = seats.poll();
        if (next == null) {
            return CompletableFuture.completedFuture(null);
        }
        List<String> buyers = next.buyers();
        var requests = IntStream.range(0, buyers.size())
                .mapToObj(i -> requestSeat(kind, targets.get(i % targets.size()), buyers.get(i), next.seat())
                        .thenAccept(attempts::add))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(requests)
                .thenCompose(ignored -> requestNextSeat(kind, seats, targets, attempts));
    }

    private CompletableFuture<Attempt> requestSeat(RushKind kind, String instance, String buyer, Seat seat) {
        String path = kind.path(seat.id()) + "?buyer=" + URLEncoder.encode(buyer, StandardCharsets.UTF_8);
        var request = HttpRequest.newBuilder(instances.address(instance, path))
                .POST(HttpRequest.BodyPublishers.noBody())
                .timeout(TIMEOUT)
                .build();
        long start = System.nanoTime();
        return client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .handle((response, failure) -> new Attempt(
                        instance,
                        buyer,
                        response == null ? Outcome.FAILED : toOutcome(response.statusCode()),
                        Duration.ofNanos(System.nanoTime() - start)));
    }

    private static Outcome toOutcome(int status) {
        return switch (status) {
            case 200 -> Outcome.SOLD;
            case 409 -> Outcome.TAKEN;
            default -> Outcome.FAILED;
        };
    }
}

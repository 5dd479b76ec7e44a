package io.coordination.sample.evening;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Sends concurrent purchases to all instances, and records the responses. Thread-safe. */
final class Buyers implements AutoCloseable {

    private static final int BUYERS_PER_INSTANCE = 3;
    private static final List<String> FAULTS = List.of("NONE", "NONE", "NONE", "CARD_DECLINED", "OUT_OF_PAPER");

    private final BoxOfficeProcesses boxes;
    private final Supplier<Long> seats;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** For each request key with a definite response, whether the seat was sold. */
    private final Map<String, Boolean> outcomes = new ConcurrentHashMap<>();

    private final AtomicInteger sold = new AtomicInteger();
    private final AtomicInteger unanswered = new AtomicInteger();

    /**
     * Creates the buyers.
     *
     * @param seats supplies the seat of the next purchase
     */
    Buyers(BoxOfficeProcesses boxes, Supplier<Long> seats) {
        this.boxes = boxes;
        this.seats = seats;
    }

    void start() {
        for (String box : BoxOfficeProcesses.NODE_IDS) {
            for (int i = 0; i < BUYERS_PER_INSTANCE; i++) {
                Random random = new Random(box.hashCode() + i);
                threads.execute(() -> buyUntilClosed(box, random));
            }
        }
    }

    private void buyUntilClosed(String box, Random random) {
        try {
            while (!closed.await(random.nextInt(100), TimeUnit.MILLISECONDS)) {
                buy(box, seats.get(), FAULTS.get(random.nextInt(FAULTS.size())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the seat was sold to this buyer. */
    boolean buy(String box, long seat, String fault) throws InterruptedException {
        return buy(box, seat, fault, UUID.randomUUID().toString());
    }

    boolean buy(String box, long seat, String fault, String key) throws InterruptedException {
        URI uri = boxes.address(box).resolve("/api/seats/" + seat + "/purchase?buyer=ada&fault=" + fault);
        try {
            HttpResponse<Void> response = http.send(
                    HttpRequest.newBuilder(uri)
                            .header("Idempotency-Key", key)
                            .timeout(Duration.ofSeconds(30))
                            .POST(HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
            recordOutcome(key, response.statusCode());
            return response.statusCode() == 200;
        } catch (IOException noResponse) {
            unanswered.incrementAndGet();
            return false;
        }
    }

    private void recordOutcome(String key, int status) {
        if (status == 200) {
            sold.incrementAndGet();
            outcomes.put(key, true);
        } else if (status == 402 || status == 409) {
            outcomes.put(key, false);
        }
    }

    int sold() {
        return sold.get();
    }

    Map<String, Boolean> outcomes() {
        return outcomes;
    }

    @Override
    public String toString() {
        return sold + " sold, " + (outcomes.size() - sold.get()) + " refused, " + unanswered + " without a response";
    }

    /** Stops the buyers, and waits for their pending requests. */
    @Override
    public void close() {
        closed.countDown();
        threads.shutdown();
        try {
            if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("Buyers are still waiting for a response.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

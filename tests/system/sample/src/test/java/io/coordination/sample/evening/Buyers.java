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

    private final BoxOfficeProcesses processes;
    private final Supplier<Long> seatSupplier;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** For each request key with a definite response, whether the seat was sold. */
    private final Map<String, Boolean> outcomes = new ConcurrentHashMap<>();

    private final AtomicInteger soldCount = new AtomicInteger();
    private final AtomicInteger unansweredCount = new AtomicInteger();

    /**
     * Creates the buyers.
     *
     * @param seatSupplier supplies the seat of the next purchase
     */
    Buyers(BoxOfficeProcesses processes, Supplier<Long> seatSupplier) {
        this.processes = processes;
        this.seatSupplier = seatSupplier;
    }

    void start() {
        for (String nodeId : BoxOfficeProcesses.NODE_IDS) {
            for (int i = 0; i < BUYERS_PER_INSTANCE; i++) {
                Random random = new Random(nodeId.hashCode() + i);
                executor.execute(() -> buyUntilClosed(nodeId, random));
            }
        }
    }

    private void buyUntilClosed(String nodeId, Random random) {
        try {
            while (!closed.await(random.nextInt(100), TimeUnit.MILLISECONDS)) {
                buy(nodeId, seatSupplier.get(), FAULTS.get(random.nextInt(FAULTS.size())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the seat was sold to this buyer. */
    boolean buy(String nodeId, long seat, String fault) throws InterruptedException {
        return buy(nodeId, seat, fault, UUID.randomUUID().toString());
    }

    boolean buy(String nodeId, long seat, String fault, String key) throws InterruptedException {
        URI uri = processes.address(nodeId).resolve("/api/seats/" + seat + "/purchase?buyer=ada&fault=" + fault);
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
            unansweredCount.incrementAndGet();
            return false;
        }
    }

    private void recordOutcome(String key, int status) {
        if (status == 200) {
            soldCount.incrementAndGet();
            outcomes.put(key, true);
        } else if (status == 402 || status == 409) {
            outcomes.put(key, false);
        }
    }

    int soldCount() {
        return soldCount.get();
    }

    Map<String, Boolean> outcomes() {
        return outcomes;
    }

    @Override
    public String toString() {
        return soldCount + " sold, " + (outcomes.size() - soldCount.get()) + " refused, " + unansweredCount
                + " without a response";
    }

    /** Stops the buyers, and waits for their pending requests. */
    @Override
    public void close() {
        closed.countDown();
        executor.shutdown();
        try {
            if (!executor.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("Buyers are still waiting for a response.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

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

/** People who want seats, at all instances at once, and what they were told. Safe for any thread. */
final class Buyers implements AutoCloseable {

    private static final int AT_EACH = 3;
    private static final List<String> TROUBLES = List.of("NONE", "NONE", "NONE", "CARD_DECLINED", "OUT_OF_PAPER");

    private final Boxes boxes;
    private final Supplier<Long> seats;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** The keys of the requests whose buyer was told for sure whether the seat is theirs. */
    private final Map<String, Boolean> promises = new ConcurrentHashMap<>();

    private final AtomicInteger sold = new AtomicInteger();
    private final AtomicInteger unanswered = new AtomicInteger();

    /** @param seats one that somebody may want next */
    Buyers(Boxes boxes, Supplier<Long> seats) {
        this.boxes = boxes;
        this.seats = seats;
    }

    void come() {
        for (String box : Boxes.ALL) {
            for (int i = 0; i < AT_EACH; i++) {
                Random random = new Random(box.hashCode() + i);
                threads.execute(() -> queue(box, random));
            }
        }
    }

    private void queue(String box, Random random) {
        try {
            while (!closed.await(random.nextInt(100), TimeUnit.MILLISECONDS)) {
                buy(box, seats.get(), TROUBLES.get(random.nextInt(TROUBLES.size())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Says whether the seat was sold to this buyer. */
    boolean buy(String box, long seat, String trouble) throws InterruptedException {
        return buy(box, seat, trouble, UUID.randomUUID().toString());
    }

    boolean buy(String box, long seat, String trouble, String key) throws InterruptedException {
        URI uri = boxes.address(box).resolve("/api/seats/" + seat + "/purchase?buyer=ada&trouble=" + trouble);
        try {
            HttpResponse<Void> answer = http.send(
                    HttpRequest.newBuilder(uri)
                            .header("Idempotency-Key", key)
                            .timeout(Duration.ofSeconds(30))
                            .POST(HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
            heard(key, answer.statusCode());
            return answer.statusCode() == 200;
        } catch (IOException nobodyAnswers) {
            unanswered.incrementAndGet();
            return false;
        }
    }

    private void heard(String key, int status) {
        if (status == 200) {
            sold.incrementAndGet();
            promises.put(key, true);
        } else if (status == 402 || status == 409) {
            promises.put(key, false);
        }
    }

    int sold() {
        return sold.get();
    }

    Map<String, Boolean> promises() {
        return promises;
    }

    @Override
    public String toString() {
        return sold + " told yes, " + (promises.size() - sold.get()) + " told no, " + unanswered + " not answered";
    }

    /** They go home, each with an answer. */
    @Override
    public void close() {
        closed.countDown();
        threads.shutdown();
        try {
            if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("Buyers still wait for an answer.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

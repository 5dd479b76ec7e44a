package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.process.TicketInstance.PurchaseMode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that buy tickets. After a failure, and sometimes after a success, a client repeats its order on the next
 * instance.
 */
final class Buyers implements AutoCloseable {

    /**
     * The number of clients per instance and kind of purchase. Together they need more connections than the instance's
     * pool has.
     */
    private static final int CLIENTS_PER_INSTANCE = 10;

    private static final int HOT_SEATS = 4;
    private static final int MAX_ATTEMPTS = 4;
    private static final int REPEAT_SUCCESS_ONE_IN = 10;
    private static final int MAX_PAUSE_MILLIS = 600;
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /** A response that confirms a successful purchase. */
    record Confirmation(String order, String payment) {}

    private final List<Integer> ports;
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final AtomicInteger orderCount = new AtomicInteger();
    private final Queue<Confirmation> confirmations = new ConcurrentLinkedQueue<>();

    Buyers(List<Integer> ports) {
        this.ports = ports;
    }

    void start(long seed) {
        Random seeds = new Random(seed);
        for (int client = 0; client < CLIENTS_PER_INSTANCE * ports.size(); client++) {
            int instance = client % ports.size();
            for (PurchaseMode mode : PurchaseMode.values()) {
                Random random = new Random(seeds.nextLong());
                executor.execute(() -> buyUntilStopped(mode, instance, random));
            }
        }
    }

    /** Stops the clients. The instances may still be processing requests afterwards. */
    void stop() throws InterruptedException {
        close();
        assertThat(executor.awaitTermination(1, TimeUnit.MINUTES))
                .as("the clients have stopped")
                .isTrue();
    }

    int orderCount() {
        return orderCount.get();
    }

    List<Confirmation> confirmations() {
        return List.copyOf(confirmations);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private void buyUntilStopped(PurchaseMode mode, int instance, Random random) {
        try {
            while (!executor.isShutdown()) {
                buy(mode, instance, random);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void buy(PurchaseMode mode, int firstInstance, Random random) throws InterruptedException {
        String order = mode + "-" + orderCount.incrementAndGet();
        String seat = mode == PurchaseMode.WITH_LOCK ? "seat-" + random.nextInt(HOT_SEATS) : "any";
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Thread.sleep(random.nextInt(MAX_PAUSE_MILLIS));
            int port = ports.get((firstInstance + attempt) % ports.size());
            if (tryPurchase(port, mode, order, seat) && random.nextInt(REPEAT_SUCCESS_ONE_IN) > 0) {
                return;
            }
        }
    }

    private boolean tryPurchase(int port, PurchaseMode mode, String order, String seat) throws InterruptedException {
        try {
            confirmations.add(new Confirmation(order, Http.call(port, TIMEOUT, mode.name(), order, seat)));
            return true;
        } catch (UncheckedIOException failure) {
            // The instance has logged the failure, or is affected by an injected fault
            return false;
        }
    }
}

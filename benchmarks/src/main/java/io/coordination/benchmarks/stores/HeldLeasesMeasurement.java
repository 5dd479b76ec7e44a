package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/** Counts the leases that one instance loses while it holds a very large number of them. */
final class HeldLeasesMeasurement implements Measurement {

    private static final int BATCH_SIZE = 1_000;

    private final Servers servers;
    private final Set<Store> stores;
    private final int count;
    private final Duration holdTime;
    private final Duration leaseTime;

    /**
     * An iteration shorter than a second scales down the lease count and the durations by the same factor, so that the
     * renewal rate stays the same.
     */
    HeldLeasesMeasurement(Servers servers, Set<Store> stores, Duration iteration) {
        int millis = (int) Math.min(iteration.toMillis(), 1_000);
        this.servers = servers;
        this.stores = stores;
        this.count = 100 * millis;
        this.holdTime = Duration.ofMillis(35L * millis);
        // The default lease of v2
        this.leaseTime = Duration.ofMillis(10L * millis);
    }

    private record Result(int granted, double secondsToAcquire, long lost) {}

    @Override
    public void addTo(ResultPage page, GoalTable goals) throws Exception {
        List<List<String>> rows = new ArrayList<>();
        for (Store store : stores) {
            Result result = measure(store);
            System.out.println("Held leases, " + store.label() + ": " + result);
            rows.add(List.of(
                    store.label(),
                    formatCount(result.granted()),
                    Spread.formatNumber(result.secondsToAcquire()),
                    formatCount(result.lost())));
            double missing = count - result.granted() + result.lost();
            goals.addUpperBound(
                    "Held leases, " + store.label() + ": lost or not granted", 0, Spread.of(List.of(missing)));
        }
        page.addTable(
                "One instance holds " + formatCount(count) + " leases",
                List.of("", "granted", "seconds to acquire", "lost"),
                rows);
        page.addParagraph("The instance requests " + formatCount(BATCH_SIZE)
                + " leases at a time, and stops if one is refused. It then holds all of them for "
                + Spread.formatNumber(holdTime.toMillis() / 1e3) + " s. Each lease lasts "
                + Spread.formatNumber(leaseTime.toMillis() / 1e3)
                + " s without a renewal. This is measured once.");
    }

    private Result measure(Store store) throws Exception {
        try (Instances instances = new Instances()) {
            DistributedLockManager locks = instances
                    .start(servers.properties(store, Servers.DEFAULT_DELAY))
                    .locks();
            long start = System.nanoTime();
            List<Lease> leases = acquire(locks);
            double seconds = (System.nanoTime() - start) / 1e9;
            Thread.sleep(holdTime.toMillis());
            long lost = leases.stream()
                    .filter(lease -> lease.state() == LeaseState.LOST)
                    .count();
            return new Result(leases.size(), seconds, lost);
        }
    }

    private List<Lease> acquire(DistributedLockManager locks) {
        LockOptions options =
                locks.optionsFor(Resource.named("held")).withLease(leaseTime).withMaximumHold(Duration.ofDays(1));
        List<Lease> leases = new ArrayList<>();
        for (int first = 0; first < count; first += BATCH_SIZE) {
            List<CompletableFuture<Lease>> batch = IntStream.range(first, Math.min(first + BATCH_SIZE, count))
                    .mapToObj(number -> locks.acquireAsync(Resource.of("held", Integer.toString(number)), options))
                    .toList();
            CompletionException refusal = null;
            for (CompletableFuture<Lease> request : batch) {
                try {
                    leases.add(request.join());
                } catch (CompletionException e) {
                    refusal = e;
                }
            }
            if (refusal != null) {
                System.err.println("A lease was refused, so no more are requested: " + refusal.getCause());
                break;
            }
        }
        return leases;
    }

    private static String formatCount(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}

package io.coordination.evening;

import io.coordination.ProcessId;
import io.coordination.channel.SimulatedLinks;
import io.coordination.evening.Purchase.RefusedException;
import io.coordination.peer.PeerGroup;
import io.coordination.state.MemoryStateStore;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an evening at a box office. Three processes that use every feature of this library sell seats from one
 * database while they are killed, paused and partitioned. The faults then end, and the sales, payments and
 * notifications must be consistent. The run is deterministic for a given seed.
 */
final class BoxOfficeSimulation {

    static final PeerGroup GROUP =
            new PeerGroup(List.of("a", "b", "c"), Duration.ofSeconds(2), Duration.ofSeconds(1), false);

    private static final int STEPS = 80;
    private static final int SEATS = 12;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int MAX_TRACE_LINES = 80;

    final Map<String, Long> counts = new TreeMap<>();
    final SplittableRandom random;
    final VirtualTime time = new VirtualTime();
    final SimulatedLinks links;
    final Theatre theatre;
    final MemoryStateStore states = new MemoryStateStore();

    private final long seed;
    private final Map<String, BoxOfficeInstance> running = new TreeMap<>();
    private final Map<String, Long> incarnations = new HashMap<>();
    private final Map<String, Boolean> reportedOutcomes = new HashMap<>();
    private final Set<String> published = new HashSet<>();
    private final ArrayDeque<String> trace = new ArrayDeque<>();
    private final List<String> problems = new ArrayList<>();
    private boolean isHealed;

    BoxOfficeSimulation(long seed, boolean isFencingEnabled) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        double faultRate = random.nextDouble() * random.nextInt(2);
        this.links = new SimulatedLinks(time, random.split(), 0.1 * faultRate, 0.1 * faultRate, 0);
        this.theatre = new Theatre(isFencingEnabled);
    }

    void run() {
        GROUP.voters().forEach(this::start);
        advance(5_000);
        for (int step = 0; step < STEPS; step++) {
            injectFault();
            // Higher seat numbers are sold in later steps
            randomInstance().buy(Math.min(SEATS - 1, step * SEATS / STEPS + random.nextInt(2)));
            advance(random.nextInt(8) == 0 ? random.nextInt(6_000) : random.nextInt(400));
        }
        heal();
        sellOut();
        verifyConsistency();
    }

    private void injectFault() {
        String node = GROUP.voters().get(random.nextInt(3));
        String other = GROUP.voters().get(random.nextInt(3));
        BoxOfficeInstance boxOffice = running.get(node);
        int roll = random.nextInt(100);
        if (boxOffice == null) {
            if (roll < 30) {
                start(node);
            }
        } else if (roll < 5) {
            count("kills");
            log(boxOffice.self + " is killed");
            boxOffice.time.kill();
            links.leave(boxOffice.endpoint);
            running.remove(node);
        } else if (roll < 15) {
            long millis = random.nextInt(10_000);
            count("pauses");
            log(boxOffice.self + " is paused for " + millis + " ms");
            boxOffice.time.pause(millis * NANOS_PER_MILLI);
        } else if (roll < 25) {
            count("cuts");
            links.cut(node, other);
        } else if (roll < 45) {
            links.restore(node, other);
        }
    }

    private void start(String node) {
        BoxOfficeInstance boxOffice =
                new BoxOfficeInstance(new ProcessId(node, incarnations.merge(node, 1L, Long::sum)), this);
        log(boxOffice.self + " starts");
        running.put(node, boxOffice);
        links.connect(boxOffice.endpoint);
        boxOffice.start();
    }

    private BoxOfficeInstance randomInstance() {
        List<BoxOfficeInstance> instances = List.copyOf(running.values());
        if (instances.isEmpty()) {
            start("a");
            return randomInstance();
        }
        return instances.get(random.nextInt(instances.size()));
    }

    private void heal() {
        log("heals");
        links.heal();
        isHealed = true;
        GROUP.voters().stream().filter(node -> !running.containsKey(node)).forEach(this::start);
        // Allow time for paused processes to resume, leases and reservations to expire, and a leader to be elected
        advance(40_000);
        published.clear();
    }

    private void sellOut() {
        for (int round = 0; round < 4; round++) {
            for (int seat = 0; seat < SEATS; seat++) {
                randomInstance().buy(seat);
                advance(200);
            }
            advance(10_000);
        }
    }

    /** Verifies that the sales, payments, reported outcomes and notifications are consistent at the end. */
    private void verifyConsistency() {
        Map<String, Integer> seatsByOrder = new HashMap<>();
        for (int seat = 0; seat < SEATS; seat++) {
            List<String> tickets = theatre.tickets(seat);
            if (tickets.size() != 1) {
                reportProblem("seat " + seat + " is sold to " + tickets + ", although it was requested repeatedly");
            }
            for (String order : tickets) {
                seatsByOrder.put(order, seat);
            }
        }
        BoxOfficeInstance instance = randomInstance();
        theatre.payments().forEach((order, cents) -> {
            OrderState state = instance.state(order);
            if (cents != (seatsByOrder.containsKey(order) ? Theatre.PRICE : 0)
                    || (state == OrderState.ISSUED) != seatsByOrder.containsKey(order)) {
                reportProblem(order + " has paid " + cents + ", is " + state + ", and has the seat "
                        + seatsByOrder.get(order));
            }
        });
        reportedOutcomes.forEach((order, isSold) -> {
            if (isSold != seatsByOrder.containsKey(order)) {
                reportProblem(
                        "the buyer of " + order + " was wrongly notified of " + (isSold ? "a sale" : "a refusal"));
            }
        });
        for (BoxOfficeInstance boxOffice : running.values()) {
            if (!boxOffice.receivedSales.containsAll(published)) {
                reportProblem(boxOffice.self + " received " + boxOffice.receivedSales
                        + ", which does not include all of " + published + ": " + boxOffice.describeMessageStatus());
            }
            if (!boxOffice.isIdle()) {
                reportProblem(boxOffice.self + " still holds a lock or runs an operation");
            }
        }
        if (!problems.isEmpty()) {
            throw createViolation(problems.get(0));
        }
    }

    private void advance(long millis) {
        for (long remaining = millis; remaining > 0; remaining -= 100) {
            time.advance(Duration.ofMillis(Math.min(remaining, 100)));
            for (int seat = 0; seat < SEATS; seat++) {
                if (theatre.tickets(seat).size() > 1) {
                    reportProblem("seat " + seat + " is sold twice: " + theatre.tickets(seat));
                }
            }
            if (!problems.isEmpty()) {
                throw createViolation(problems.get(0));
            }
        }
    }

    // ---- callbacks for the instances

    /**
     * Sends work to the database, which runs it regardless of what happens to the process. The process receives the
     * result when it next runs.
     */
    void runTransaction(
            BoxOfficeInstance boxOffice, Runnable work, Consumer<? super @Nullable RuntimeException> reply) {
        // During the faults, a transaction may take longer than a lease
        int slowMillis = isHealed ? 1_500 : 8_000;
        long latency = NANOS_PER_MILLI * (1 + random.nextInt(random.nextInt(10) == 0 ? slowMillis : 20));
        time.at(time.now().nanos() + latency, () -> {
            RuntimeException[] failure = {null};
            try {
                work.run();
            } catch (RuntimeException exception) {
                failure[0] = exception;
            }
            boxOffice.time.execute(() -> reply.accept(failure[0]));
        });
    }

    /** Records the outcome reported to the buyer: sold, refused or unknown. */
    void recordOutcome(String order, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        String outcome = cause == null ? "sold" : cause.getClass().getSimpleName();
        if (!(cause instanceof RefusedException)) {
            log(order + ": " + outcome);
        }
        count(outcome);
        if (cause == null || cause instanceof RefusedException) {
            reportedOutcomes.put(order, cause == null);
        }
    }

    void recordPublished(String order) {
        published.add(order);
    }

    void reportProblem(String message) {
        problems.add(message);
    }

    void count(String event) {
        counts.merge(event, 1L, Long::sum);
    }

    void log(String message) {
        trace.add(time.now().nanos() / NANOS_PER_MILLI + " ms: " + message);
        if (trace.size() > MAX_TRACE_LINES) {
            trace.remove();
        }
    }

    private AssertionError createViolation(String message) {
        return new AssertionError("Seed " + seed + ": " + message + "\n" + String.join("\n", trace));
    }
}

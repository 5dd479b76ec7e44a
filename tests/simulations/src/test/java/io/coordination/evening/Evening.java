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
final class Evening {

    static final PeerGroup GROUP =
            new PeerGroup(List.of("a", "b", "c"), Duration.ofSeconds(2), Duration.ofSeconds(1), false);

    private static final int STEPS = 80;
    private static final int SEATS = 12;
    private static final long MILLIS = 1_000_000;
    private static final int TRACE = 80;

    final Map<String, Long> counts = new TreeMap<>();
    final SplittableRandom random;
    final VirtualTime time = new VirtualTime();
    final SimulatedLinks links;
    final Theatre theatre;
    final MemoryStateStore states = new MemoryStateStore();

    private final long seed;
    private final Map<String, Box> running = new TreeMap<>();
    private final Map<String, Long> incarnations = new HashMap<>();
    private final Map<String, Boolean> promises = new HashMap<>();
    private final Set<String> published = new HashSet<>();
    private final ArrayDeque<String> trace = new ArrayDeque<>();
    private final List<String> problems = new ArrayList<>();

    Evening(long seed, boolean isGuarded) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        double harshness = random.nextDouble() * random.nextInt(2);
        this.links = new SimulatedLinks(time, random.split(), 0.1 * harshness, 0.1 * harshness, 0);
        this.theatre = new Theatre(isGuarded);
    }

    void run() {
        GROUP.voters().forEach(this::start);
        pass(5_000);
        for (int step = 0; step < STEPS; step++) {
            fault();
            // Higher seat numbers are sold in later steps
            anyone().buy(Math.min(SEATS - 1, step * SEATS / STEPS + random.nextInt(2)));
            pass(random.nextInt(8) == 0 ? random.nextInt(6_000) : random.nextInt(400));
        }
        heal();
        sellOut();
        compare();
    }

    private void fault() {
        String node = GROUP.voters().get(random.nextInt(3));
        String other = GROUP.voters().get(random.nextInt(3));
        Box box = running.get(node);
        int dice = random.nextInt(100);
        if (box == null) {
            if (dice < 30) {
                start(node);
            }
        } else if (dice < 5) {
            count("kills");
            say(box.self + " is killed");
            box.time.end();
            links.leave(box.end);
            running.remove(node);
        } else if (dice < 15) {
            long millis = random.nextInt(10_000);
            count("pauses");
            say(box.self + " is paused for " + millis + " ms");
            box.time.pause(millis * MILLIS);
        } else if (dice < 25) {
            count("cuts");
            links.cut(node, other);
        } else if (dice < 45) {
            links.mend(node, other);
        }
    }

    private void start(String node) {
        Box box = new Box(new ProcessId(node, incarnations.merge(node, 1L, Long::sum)), this);
        say(box.self + " starts");
        running.put(node, box);
        links.connect(box.end);
        box.start();
    }

    private Box anyone() {
        List<Box> all = List.copyOf(running.values());
        if (all.isEmpty()) {
            start("a");
            return anyone();
        }
        return all.get(random.nextInt(all.size()));
    }

    private void heal() {
        say("heals");
        links.heal();
        GROUP.voters().stream().filter(node -> !running.containsKey(node)).forEach(this::start);
        // Allow time for paused processes to resume, leases and reservations to expire, and a leader to be elected
        pass(40_000);
        published.clear();
    }

    private void sellOut() {
        for (int round = 0; round < 4; round++) {
            for (int seat = 0; seat < SEATS; seat++) {
                anyone().buy(seat);
                pass(200);
            }
            pass(10_000);
        }
    }

    /** Verifies that the sales, payments, reported outcomes and notifications are consistent at the end. */
    private void compare() {
        Map<String, Integer> sold = new HashMap<>();
        for (int seat = 0; seat < SEATS; seat++) {
            List<String> tickets = theatre.tickets(seat);
            if (tickets.size() != 1) {
                problem("seat " + seat + " is sold to " + tickets + ", although it was requested repeatedly");
            }
            for (String order : tickets) {
                sold.put(order, seat);
            }
        }
        Box any = anyone();
        theatre.money().forEach((order, cents) -> {
            OrderState state = any.state(order);
            if (cents != (sold.containsKey(order) ? Theatre.PRICE : 0)
                    || (state == OrderState.ISSUED) != sold.containsKey(order)) {
                problem(order + " has paid " + cents + ", is " + state + ", and has the seat " + sold.get(order));
            }
        });
        promises.forEach((order, isSold) -> {
            if (isSold != sold.containsKey(order)) {
                problem("the buyer of " + order + " was wrongly notified of " + (isSold ? "a sale" : "a refusal"));
            }
        });
        for (Box box : running.values()) {
            if (!box.heard.containsAll(published)) {
                problem(box.self + " received " + box.heard + ", which does not include all of " + published + ": " + box.progress());
            }
            if (!box.isIdle()) {
                problem(box.self + " still holds a lock or runs an operation");
            }
        }
        if (!problems.isEmpty()) {
            throw violation(problems.get(0));
        }
    }

    private void pass(long millis) {
        for (long left = millis; left > 0; left -= 100) {
            time.advance(Duration.ofMillis(Math.min(left, 100)));
            for (int seat = 0; seat < SEATS; seat++) {
                if (theatre.tickets(seat).size() > 1) {
                    problem("seat " + seat + " is sold twice: " + theatre.tickets(seat));
                }
            }
            if (!problems.isEmpty()) {
                throw violation(problems.get(0));
            }
        }
    }

    // ---- callbacks for the instances

    /**
     * Sends work to the database, which runs it regardless of what happens to the process. The process receives the
     * result when it next runs.
     */
    void transaction(Box box, Runnable work, Consumer<? super @Nullable RuntimeException> reply) {
        long way = MILLIS * (1 + random.nextInt(random.nextInt(10) == 0 ? 1_500 : 20));
        time.at(time.now().nanos() + way, () -> {
            RuntimeException[] failure = {null};
            try {
                work.run();
            } catch (RuntimeException refused) {
                failure[0] = refused;
            }
            box.time.execute(() -> reply.accept(failure[0]));
        });
    }

    /** Records the outcome reported to the buyer: sold, refused or unknown. */
    void told(String order, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        String what = cause == null ? "sold" : cause.getClass().getSimpleName();
        if (!(cause instanceof RefusedException)) {
            say(order + ": " + what);
        }
        count(what);
        if (cause == null || cause instanceof RefusedException) {
            promises.put(order, cause == null);
        }
    }

    void published(String order) {
        published.add(order);
    }

    void problem(String what) {
        problems.add(what);
    }

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    void say(String what) {
        trace.add(time.now().nanos() / MILLIS + " ms: " + what);
        if (trace.size() > TRACE) {
            trace.remove();
        }
    }

    private AssertionError violation(String what) {
        return new AssertionError("Seed " + seed + ": " + what + "\n" + String.join("\n", trace));
    }
}

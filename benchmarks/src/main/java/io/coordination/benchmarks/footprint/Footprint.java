package io.coordination.benchmarks.footprint;

import io.coordination.benchmarks.messages.WaitingMessages;
import io.coordination.benchmarks.report.Heap;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;

/** Measures the heap usage of idle lock names, held leases, waiters, pending messages and state machines. */
public final class Footprint {

    private static final int IDLE_LOCKS = 1_000_000;
    private static final int HELD_LOCKS = 100_000;
    private static final int MESSAGES = 50_000;
    private static final int STATE_MACHINES = 10_000;

    private Footprint() {}

    /** Runs the measurements in this JVM. A heap of 1 GiB is sufficient. */
    public static ResultPage measure() throws Exception {
        ResultPage page = new ResultPage("Memory footprint of names, leases, waiters, messages and states");
        page.addParagraph(
                "Each figure is the growth of the used heap after garbage collection, including names and keys.");
        page.addTable(
                "Names that were locked once and are idle",
                List.of("", "bytes for a million names", "bytes per name"),
                List.of(
                        row("a map of `ReentrantLock` by name (reference)", measureIdleLocksInMap(), IDLE_LOCKS),
                        row("**lease**", measureIdleLocksInManager(), IDLE_LOCKS)));
        page.addTable(
                "Held",
                List.of("", "bytes for " + HELD_LOCKS, "bytes per lock"),
                List.of(
                        row("a map of `ReentrantLock` by name (reference)", measureHeldLocksInMap(), HELD_LOCKS),
                        row("**lease**", measureHeldLocksInManager(), HELD_LOCKS)));
        page.addTable(
                "Waiters, pending messages and state machines",
                List.of("", "total bytes", "bytes per item"),
                List.of(
                        row("an asynchronous acquisition waiting for a lease", measureWaiters(), HELD_LOCKS),
                        row(
                                "a message of " + WaitingMessages.PAYLOAD_SIZE
                                        + " bytes that one of two instances has not handled, total for both",
                                Math.round(WaitingMessages.measure(MESSAGES).bytes() * MESSAGES),
                                MESSAGES),
                        row("an `AtomicStateManager` in its initial state", measureStateMachines(0), STATE_MACHINES),
                        row("after one transition", measureStateMachines(1), STATE_MACHINES),
                        row(
                                "after 100 transitions, all retained in its history",
                                measureStateMachines(100),
                                STATE_MACHINES)));
        return page;
    }

    private static List<String> row(String label, long bytes, int count) {
        return List.of(label, Spread.formatNumber((double) bytes), Spread.formatNumber((double) bytes / count));
    }

    private static long measureIdleLocksInMap() {
        long before = Heap.usedBytes();
        Map<Resource, ReentrantLock> locks = new ConcurrentHashMap<>();
        int lockedCount = 0;
        for (int i = 0; i < IDLE_LOCKS; i++) {
            ReentrantLock lock = locks.computeIfAbsent(seatResource(i), resource -> new ReentrantLock());
            lock.lock();
            try {
                lockedCount++;
            } finally {
                lock.unlock();
            }
        }
        assert lockedCount == locks.size();
        return Heap.growthSince(before, locks);
    }

    private static long measureIdleLocksInManager() throws InterruptedException {
        try (DistributedLockManager manager = new LockManagerBuilder().build()) {
            manager.acquire(seatResource(IDLE_LOCKS), LockOptions.defaults()).close();
            long before = Heap.usedBytes();
            for (int i = 0; i < IDLE_LOCKS; i++) {
                manager.acquire(seatResource(i), LockOptions.defaults()).close();
            }
            return Heap.growthSince(before, manager);
        }
    }

    private static long measureHeldLocksInMap() {
        long before = Heap.usedBytes();
        Map<Resource, ReentrantLock> locks = new ConcurrentHashMap<>();
        for (int i = 0; i < HELD_LOCKS; i++) {
            locks.computeIfAbsent(seatResource(i), resource -> new ReentrantLock())
                    .lock();
        }
        return Heap.growthSince(before, locks);
    }

    private static long measureHeldLocksInManager() throws InterruptedException {
        try (DistributedLockManager manager =
                new LockManagerBuilder().maximumResources(2 * HELD_LOCKS).build()) {
            manager.acquire(seatResource(HELD_LOCKS), LockOptions.defaults()).close();
            long before = Heap.usedBytes();
            List<Lease> leases = new ArrayList<>(HELD_LOCKS);
            for (int i = 0; i < HELD_LOCKS; i++) {
                leases.add(manager.acquire(seatResource(i), LockOptions.defaults()));
            }
            long growth = Heap.growthSince(before, manager);
            leases.forEach(Lease::close);
            return growth;
        }
    }

    private static long measureWaiters() throws InterruptedException {
        Resource resource = seatResource(HELD_LOCKS);
        LockOptions longWait = LockOptions.defaults().withWaitAtMost(Duration.ofHours(1));
        try (DistributedLockManager manager =
                new LockManagerBuilder().maximumWaiting(2 * HELD_LOCKS).build()) {
            Lease held = manager.acquire(resource, longWait);
            List<Future<Lease>> waiters = new ArrayList<>(HELD_LOCKS);
            waiters.add(manager.acquireAsync(resource, longWait));
            long before = Heap.usedBytes();
            for (int i = 0; i < HELD_LOCKS; i++) {
                waiters.add(manager.acquireAsync(resource, longWait));
            }
            long growth = Heap.growthSince(before, waiters);
            waiters.forEach(waiter -> waiter.cancel(false));
            held.close();
            return growth;
        }
    }

    private static long measureStateMachines(int transitions) throws InterruptedException {
        StateDefinition<Door, Door> door = StateDefinition.<Door, Door>named("door")
                .initial(Door.CLOSED)
                .transition(Door.CLOSED, Door.OPENED, transition -> transition.on(Door.OPENED))
                .transition(Door.OPENED, Door.CLOSED, transition -> transition.on(Door.CLOSED))
                .build();
        StateManagers managers = StateManagers.create();
        List<AtomicStateManager<Door, Door>> machines = new ArrayList<>(STATE_MACHINES);
        long before = Heap.usedBytes();
        for (int i = 0; i < STATE_MACHINES; i++) {
            AtomicStateManager<Door, Door> machine = managers.start(door);
            for (int j = 0; j < transitions; j++) {
                machine.fire(j % 2 == 0 ? Door.OPENED : Door.CLOSED).orThrow();
            }
            machines.add(machine);
        }
        return Heap.growthSince(before, machines);
    }

    /** Serves as both the state and the event type of a door. */
    private enum Door {
        CLOSED,
        OPENED
    }

    private static Resource seatResource(int number) {
        return Resource.of("seat", Integer.toString(number));
    }
}

package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.CoordinationException;
import io.coordination.state.internal.StateTimeout;
import io.coordination.state.internal.StateTimers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;

/**
 * Pays and reserves one order at random times. Its timeouts are handled long after they have fired, and by versions of
 * the definition with different durations. The order may change while a timeout runs its actions.
 */
final class TimeoutWalk implements StateTimers {

    private static final List<Integer> EXPIRY_MINUTES = List.of(4, 10, 20);

    private enum Status {
        RESERVED,
        PAID,
        EXPIRED
    }

    private record Pending(String id, StateTimeout timeout, long dueAt) {}

    private record Version(StateDefinition<Status, Void> definition, SharedStates states) {}

    int expiries;
    int conflicts;

    private final Random random;
    private final List<Version> versions = new ArrayList<>();
    private final List<StateTimers.Handler> handlers = new ArrayList<>();
    private final List<Pending> pending = new ArrayList<>();
    private final Deque<StateTimeout> fired = new ArrayDeque<>();
    private long now;
    private long reservedAt;

    private int handlingVersion;
    private boolean hasInterfered;

    TimeoutWalk(long seed) {
        random = new Random(seed);
    }

    void run() {
        try (StateManagers managers = StateManagers.create()) {
            MemoryStateStore store = new MemoryStateStore();
            for (int minutes : EXPIRY_MINUTES) {
                Version version =
                        new Version(define(minutes), new SharedStates(managers, store, (name, definition, handler) -> {
                            handlers.add(handler);
                            return this;
                        }));
                version.states().start(version.definition(), "1");
                versions.add(version);
            }
            for (int step = 0; step < 200; step++) {
                switch (random.nextInt(10)) {
                    case 0 -> change();
                    case 1, 2, 3 -> handle();
                    default -> passTime();
                }
                assertThat(order().state() != Status.RESERVED || !pending.isEmpty() || !fired.isEmpty())
                        .withFailMessage("a reservation has lost its timeout")
                        .isTrue();
                assertThat(order().state() == Status.RESERVED || pending.isEmpty())
                        .withFailMessage("a timer outlives its state")
                        .isTrue();
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private StateDefinition<Status, Void> define(int minutes) {
        return StateDefinition.<Status, Void>named("order")
                .initial(Status.RESERVED)
                .internal(
                        Status.RESERVED,
                        remind -> remind.after(Duration.ofMinutes(minutes / 2)).then("remind", context -> interfere()))
                .transition(
                        Status.RESERVED,
                        Status.EXPIRED,
                        expire -> expire.after(Duration.ofMinutes(minutes))
                                .repeatable()
                                .then("release", context -> interfere()))
                .transition(Status.RESERVED, Status.PAID)
                .transitionFromAny(Status.RESERVED, reserve -> reserve)
                .build();
    }

    /** Uses any instance but the one that is running a timeout, on which the request would be deferred. */
    private AtomicStateManager<Status, Void> order() {
        Version version = versions.get((handlingVersion + 1 + random.nextInt(versions.size() - 1)) % versions.size());
        return version.states().of(version.definition(), "1");
    }

    private void change() throws InterruptedException {
        AtomicStateManager<Status, Void> order = order();
        order.transitionTo(order.state() == Status.RESERVED ? Status.PAID : Status.RESERVED)
                .orThrow();
        reservedAt = now;
    }

    private void interfere() throws InterruptedException {
        if (random.nextInt(4) == 0) {
            hasInterfered = true;
            change();
            change();
        }
    }

    private void passTime() {
        now += 2;
        pending.sort(Comparator.comparingLong(Pending::dueAt));
        while (!pending.isEmpty() && pending.get(0).dueAt() <= now) {
            fired.add(pending.remove(0).timeout());
        }
    }

    private void handle() throws InterruptedException {
        if (fired.isEmpty()) {
            return;
        }
        int version = random.nextInt(handlers.size());
        handlingVersion = version;
        Status before = order().state();
        hasInterfered = false;
        try {
            handlers.get(version).handle(StateTimeout.parse(fired.element().toText()));
        } catch (CoordinationException failure) {
            assertThat(hasInterfered)
                    .withFailMessage("a timeout fails without a conflict")
                    .isTrue();
            conflicts++;
            return;
        }
        fired.remove();
        assertThat(hasInterfered)
                .withFailMessage("a timeout commits after its state was left")
                .isFalse();
        if (order().state() != before) {
            expiries++;
            assertThat(now - reservedAt)
                    .withFailMessage("a reservation expires early")
                    .isGreaterThanOrEqualTo((long) EXPIRY_MINUTES.get(version));
        }
    }

    @Override
    public boolean writeAtomically(Callable<Boolean> writes) {
        try {
            return writes.call();
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    public void set(String id, StateTimeout timeout, Duration delay) {
        cancel(id);
        pending.add(new Pending(id, timeout, now + delay.toMinutes()));
    }

    @Override
    public void cancel(String id) {
        pending.removeIf(timer -> timer.id().equals(id));
    }

    @Override
    public boolean hasOneStateTable() {
        return true;
    }

    @Override
    public boolean isPending(String id) {
        return pending.stream().anyMatch(timer -> timer.id().equals(id));
    }
}

package io.coordination.test.timer;

import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.timer.internal.StoredTimer;
import io.coordination.timer.internal.TimerName;
import io.coordination.timer.internal.TimerService;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;

/**
 * Fires the application's timers without waiting for their time. Each method returns when the running listeners have
 * handled the messages, and fails the test if they have not within 30 s, or have made a dead letter.
 *
 * <p>Only committed timers fire, so the test must not be {@code @Transactional}.
 */
public final class TestTimers {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_NANOS = Duration.ofMillis(5).toNanos();

    private final TimerService timers;
    private final DurableListeners listeners;

    TestTimers(TimerService timers, DurableListeners listeners) {
        this.timers = timers;
        this.listeners = listeners;
    }

    /** Fires one timer now. Fails the test if it is not pending. */
    public void fire(String topic, String id) {
        TimerName name = new TimerName(topic, id);
        timers.activate();
        long deadLetters = countDeadLetters();
        List<StoredTimer> found = timers.store.find(List.of(name));
        if (found.isEmpty() || !timers.fireNow(found.get(0).handle())) {
            Assertions.fail("The " + name + " must be pending and committed.");
        }
        awaitHandled(deadLetters);
    }

    /**
     * Lets time pass for all timers and state timeouts. They fire in order, including those that listeners set
     * meanwhile with a delay. The others become due that much earlier. No clock changes.
     */
    public void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("The duration must not be negative, but was " + duration + ".");
        }
        timers.activate();
        long deadLetters = countDeadLetters();
        awaitHandled(deadLetters);
        Duration remaining = duration;
        for (List<StoredTimer> next = timers.store.list(1);
                !next.isEmpty() && !remaining.isZero();
                next = timers.store.list(1)) {
            Duration step = Collections.min(List.of(remaining, next.get(0).dueIn()));
            if (!step.isNegative()) {
                timers.store.advance(step);
                remaining = remaining.minus(step);
            }
            awaitHandled(deadLetters);
        }
    }

    private void awaitHandled(long deadLettersBefore) {
        timers.wake();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        // Twice, because a listener may commit a due timer between the two reads of one check
        int idleChecks = 0;
        while (idleChecks < 2) {
            String work = findOpenWork();
            if (work == null) {
                idleChecks++;
                continue;
            }
            idleChecks = 0;
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                Assertions.fail(work);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (countDeadLetters() > deadLettersBefore) {
            Assertions.fail("A listener has failed, and its message is a dead letter. See the log for its exception.");
        }
    }

    /** Reads the timers first, because a timer becomes a message in one step. */
    private @Nullable String findOpenWork() {
        for (StoredTimer timer : timers.store.list(1)) {
            if (timer.dueIn().isNegative() || timer.dueIn().isZero()) {
                return "The timer \"" + timer.id() + "\" has not fired. End the transaction that has changed it.";
            }
        }
        return timers.topics.queryBusyListeners().stream()
                .map(listener -> "The listener \"" + listener
                        + "\" has not handled its messages. See the log for its exception.")
                .findAny()
                .orElse(null);
    }

    private long countDeadLetters() {
        return listeners.backlogs().stream()
                .mapToLong(ListenerBacklog::deadLetters)
                .sum();
    }
}

package io.coordination.test.timer;

import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.durable.internal.TimerTopics.Activity;
import io.coordination.runtime.internal.Bounds;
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
        Bounds.requireNotNegative("The duration", duration);
        timers.activate();
        long deadLetters = countDeadLetters();
        Duration remaining = duration;
        StoredTimer next = awaitHandled(deadLetters);
        while (next != null && !remaining.isZero()) {
            Duration step = Collections.min(List.of(remaining, next.dueIn()));
            timers.store.advance(step);
            remaining = remaining.minus(step);
            next = awaitHandled(deadLetters);
        }
    }

    /**
     * Waits for a moment at which no timer is due and no listener is busy, and returns the next timer at that moment.
     * A timer may fire at any time, so the timers are read between two equal snapshots of the topics.
     */
    private @Nullable StoredTimer awaitHandled(long deadLettersBefore) {
        timers.wake();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            Activity before = timers.topics.queryActivity();
            StoredTimer next = timers.store.list(1).stream().findFirst().orElse(null);
            String work = findOpenWork(before, next, timers.topics.queryActivity());
            if (work == null) {
                requireNoNewDeadLetter(deadLettersBefore);
                return next;
            }
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                Assertions.fail(work);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static @Nullable String findOpenWork(Activity before, @Nullable StoredTimer next, Activity after) {
        if (next != null && next.dueIn().compareTo(Duration.ZERO) <= 0) {
            return "The timer \"" + next.id() + "\" has not fired. End the transaction that has changed it.";
        }
        if (!after.busyListeners().isEmpty()) {
            return "The listener \"" + after.busyListeners().get(0)
                    + "\" has not handled its messages. See the log for its exception.";
        }
        return before.equals(after) ? null : "Durable messages keep arriving. Stop their publisher in this test.";
    }

    private void requireNoNewDeadLetter(long deadLettersBefore) {
        if (countDeadLetters() > deadLettersBefore) {
            Assertions.fail("A listener has failed, and its message is a dead letter. See the log for its exception.");
        }
    }

    private long countDeadLetters() {
        return listeners.backlogs().stream()
                .mapToLong(ListenerBacklog::deadLetters)
                .sum();
    }
}

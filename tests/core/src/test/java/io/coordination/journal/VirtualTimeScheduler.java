package io.coordination.journal;

import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking code in virtual time. Each task has its own thread, but only one thread runs at a time, until its task
 * ends or sleeps. The execution order is therefore deterministic.
 */
final class VirtualTimeScheduler {

    private static final Executor THREADS = Workers.onDemand("actor");

    /** The tasks of one process, which are paused and killed together. */
    static final class Group {
        long pausedUntil;
        boolean isDead;
    }

    /** An event that either starts a task or wakes a sleeping one. */
    private record Event(
            long at,
            long sequence,
            Group group,
            @Nullable Runnable task,
            @Nullable Semaphore wakeUpSignal) {}

    /** The group for tasks that belong to no process. */
    final Group globalGroup = new Group();

    private final PriorityQueue<Event> eventQueue =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::sequence));
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();
    private long now = 1;
    private long eventCount;

    long now() {
        return now;
    }

    void start(Group group, long delay, Runnable task) {
        eventQueue.add(new Event(now + Math.max(0, delay), eventCount++, group, task, null));
    }

    /**
     * Sleeps in virtual time. Returns even if the group is dead, so that the thread can terminate. An interrupt is
     * preserved.
     */
    void sleep(Group group, long nanos) {
        Semaphore wakeUpSignal = new Semaphore(0);
        eventQueue.add(new Event(now + Math.max(0, nanos), eventCount++, group, null, wakeUpSignal));
        Event next = pollNextEvent();
        if (next.wakeUpSignal() == null) {
            THREADS.execute(() -> runEventsFrom(next));
        } else {
            next.wakeUpSignal().release();
        }
        wakeUpSignal.acquireUninterruptibly();
    }

    /** Runs all tasks and returns when none is left. */
    void run() {
        THREADS.execute(() -> runEventsFrom(pollNextEvent()));
        try {
            boolean unused = done.get(Duration.ofMinutes(1).toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failure) {
            throw new IllegalStateException("a task threw " + failure.getCause(), failure.getCause());
        } catch (InterruptedException | TimeoutException cause) {
            throw new IllegalStateException("a task is blocked outside of virtual time", cause);
        }
    }

    private void runEventsFrom(@Nullable Event first) {
        for (Event event = first; event != null; event = pollNextEvent()) {
            if (event.wakeUpSignal() != null) {
                event.wakeUpSignal().release();
                return;
            }
            try {
                event.task().run();
            } catch (RuntimeException | Error failure) {
                if (!event.group().isDead) {
                    done.completeExceptionally(failure);
                }
            }
            Thread.interrupted();
        }
        done.complete(true);
    }

    private @Nullable Event pollNextEvent() {
        for (Event event = eventQueue.poll(); event != null; event = eventQueue.poll()) {
            Group group = event.group();
            if (!group.isDead && group.pausedUntil > event.at()) {
                eventQueue.add(new Event(group.pausedUntil, eventCount++, group, event.task(), event.wakeUpSignal()));
            } else if (!group.isDead || event.wakeUpSignal() != null) {
                now = event.at();
                return event;
            }
        }
        return null;
    }
}

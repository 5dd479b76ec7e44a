package io.coordination.runtime;

import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a pure state machine: takes its steps one at a time, gives each the present time, and runs their effects afterwards, in the order of the steps.
 *
 * <p>Threads: any. Steps must not block.
 */
public final class Stepper {

    private final TimeSource time;
    private final LongUnaryOperator settle;
    private final Alarm alarm;
    private final @Nullable Scheduler ownScheduler;
    private final EffectQueue effects = new EffectQueue();
    private final ReentrantLock lock = new ReentrantLock();

    /**
     * Takes the ports and the end of each step.
     *
     * @param shared a timer on the scale of {@code time}; null for one of its own
     * @param settle does what is due at this moment, and returns the time at which it is to be called again
     */
    public Stepper(TimeSource time, @Nullable Scheduler shared, LongUnaryOperator settle) {
        this.time = time;
        this.settle = settle;
        Scheduler scheduler = shared != null ? shared : new SystemScheduler(time);
        this.ownScheduler = shared != null ? null : scheduler;
        this.alarm = new Alarm(scheduler, () -> {
            act(now -> {});
            return Alarm.NEVER;
        });
    }

    /** {@return the result of a step} The step gets the present time in nanoseconds. */
    public <T extends @Nullable Object> T take(LongFunction<T> step) {
        T result;
        long due;
        lock.lock();
        try {
            long now = time.nanos();
            result = step.apply(now);
            due = settle.applyAsLong(now);
        } finally {
            lock.unlock();
        }
        effects.run();
        alarm.ringNoLaterThan(due);
        return result;
    }

    /** Takes a step that returns nothing. */
    public void act(LongConsumer step) {
        take(now -> {
            step.accept(now);
            return true;
        });
    }

    /** Adds an effect of the present step. It runs outside of the lock, after the effects of earlier steps. */
    public void afterwards(Runnable effect) {
        effects.add(effect);
    }

    /** Stops the steps that come by time alone. */
    public void close() {
        alarm.close();
        if (ownScheduler != null) {
            ownScheduler.close();
        }
    }
}

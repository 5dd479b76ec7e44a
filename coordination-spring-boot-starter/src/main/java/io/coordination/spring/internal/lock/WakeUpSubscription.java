package io.coordination.spring.internal.lock;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockStatus;
import io.coordination.lock.PermitStatus;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.Mutex;
import io.coordination.spring.internal.link.LocalInstance;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Subscribes to the store's wake-ups only while callers wait for locks, or the links need the same connection. An idle instance thus has no connection for them. Thread-safe.
 */
public final class WakeUpSubscription implements AutoCloseable {

    /** The subscription ends after a whole interval without a waiter. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    private final Supplier<? extends CompletionStage<?>> subscribe;
    private final Runnable unsubscribe;
    private final SharedWakeUps wakeUps;
    private final Supplier<DistributedLockManager> locks;
    private final SerialTask task;
    private final Mutex lock = new Mutex();

    private volatile boolean hasWaited;
    private volatile boolean isSubscribed;

    // Guarded by the lock
    private boolean isKept;
    private boolean isSuspended;

    /** @param subscribe must not block; its stage completes when wake-ups arrive, or have turned out not to */
    public WakeUpSubscription(
            Supplier<? extends CompletionStage<?>> subscribe,
            Runnable unsubscribe,
            SharedWakeUps wakeUps,
            Supplier<DistributedLockManager> locks,
            LocalInstance instance) {
        this.subscribe = subscribe;
        this.unsubscribe = unsubscribe;
        this.wakeUps = wakeUps;
        this.locks = locks;
        this.task = new SerialTask(
                "The subscription to wake-ups",
                this::check,
                Workers.onDemand("coordination-wake-ups"),
                instance.time(),
                instance.scheduler());
    }

    void onWaiter() {
        hasWaited = true;
        if (!isSubscribed) {
            task.request();
        }
    }

    /** Stays subscribed from now on. */
    public void keep() {
        update(() -> isKept = true);
    }

    void suspend() {
        update(() -> isSuspended = true);
    }

    void resume() {
        update(() -> isSuspended = false);
    }

    private void check() {
        boolean wasNeeded = hasWaited;
        hasWaited = false;
        boolean isNeeded = wasNeeded || findAwaited().findAny().isPresent();
        lock.run(() -> {
            setSubscribed(!isSuspended && (isKept || isNeeded));
            if (isSubscribed && !isKept) {
                task.requestAfter(CHECK_INTERVAL);
            }
        });
    }

    private void update(Runnable change) {
        lock.run(() -> {
            change.run();
            setSubscribed(!isSuspended && (isKept || isSubscribed));
        });
    }

    private void setSubscribed(boolean value) {
        if (value == isSubscribed) {
            return;
        }
        isSubscribed = value;
        if (!value) {
            unsubscribe.run();
        } else if (isKept) {
            Object unused = subscribe.get();
        } else {
            subscribe.get().thenRun(this::replaceMissedWakeUps);
        }
    }

    /** A lock may have become free, or another instance may have asked for it, before the subscription was active. */
    private void replaceMissedWakeUps() {
        findAwaited().forEach(resource -> wakeUps.received(SharedWakeUps.text(SharedWakeUps.EVERYBODY, resource)));
    }

    private Stream<Resource> findAwaited() {
        DistributedLockManager manager = locks.get();
        return Stream.concat(
                manager.locks().stream().filter(status -> status.waiting() > 0).map(LockStatus::resource),
                manager.permits().stream()
                        .filter(status -> status.waiting() > 0)
                        .map(PermitStatus::lock));
    }

    @Override
    public void close() {
        task.cancel();
        suspend();
    }
}

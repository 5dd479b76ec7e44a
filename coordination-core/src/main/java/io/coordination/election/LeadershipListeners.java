package io.coordination.election;

import io.coordination.runtime.EffectQueue;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.SanitizingLogger;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Notifies each listener of events in order. A listener that hangs does not delay the others. */
final class LeadershipListeners implements ElectionObserver {

    private static final Logger log = SanitizingLogger.named("io.coordination.election");

    /** The maximum number of pending events for one listener. Further events are dropped. */
    private static final int MAX_PENDING_EVENTS = 10_000;

    private final Executor executor;
    final List<Registration> registrations = new CopyOnWriteArrayList<>();

    LeadershipListeners(Executor executor) {
        this.executor = executor;
    }

    Registration add(LeadershipListener listener) {
        Registration registration = new Registration(listener);
        registrations.add(registration);
        return registration;
    }

    @Override
    public void leader(String group, @Nullable Leader leader) {
        registrations.forEach(registration -> registration.enqueue(target -> target.changed(group, leader), () -> {}));
    }

    /** Runs user code on the listener executor, or on the calling thread if the executor rejects it. */
    void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (RuntimeException | Error rejected) {
            log.error(
                    "No thread is available for leadership listeners; notifying them on the calling thread.", rejected);
            task.run();
        }
    }

    final class Registration {

        private final LeadershipListener listener;
        private final EffectQueue events = new EffectQueue();
        private final AtomicInteger pendingEvents = new AtomicInteger();

        /** The listener call in progress, or null if there is none. */
        private volatile @Nullable RunningBody runningCall;

        Registration(LeadershipListener listener) {
            this.listener = listener;
        }

        /** Whether the listener has called {@link System#exit} and will therefore never return. */
        boolean isExiting() {
            RunningBody call = runningCall;
            return call != null && call.isExiting();
        }

        /**
         * Queues a notification for the listener.
         *
         * @param onDone always runs, either when the listener has returned or when the event is dropped
         */
        void enqueue(Consumer<LeadershipListener> notification, Runnable onDone) {
            if (pendingEvents.incrementAndGet() > MAX_PENDING_EVENTS) {
                pendingEvents.decrementAndGet();
                log.error("{} is not returning, so further leadership events for it are dropped.", listener);
                onDone.run();
                return;
            }
            events.add(() -> {
                pendingEvents.decrementAndGet();
                runningCall = new RunningBody();
                try {
                    notification.accept(listener);
                } catch (Throwable failure) {
                    log.error(
                            "{} failed to handle a leadership event." + " Other listeners are still notified.",
                            listener,
                            failure);
                }
                runningCall = null;
                onDone.run();
            });
            execute(events::run);
        }
    }
}

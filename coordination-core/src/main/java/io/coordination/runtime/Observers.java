package io.coordination.runtime;

import io.coordination.Internal;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Notifies observers one after another. If an observer throws, the exception is logged and the remaining observers are
 * still notified.
 *
 * @hidden
 */
@Internal
public final class Observers<T> {

    private static final Logger log = SanitizingLogger.named("io.coordination.runtime");

    private final List<T> observers;

    /** Creates an instance that notifies the observers in the given order. */
    public Observers(List<T> observers) {
        this.observers = List.copyOf(observers);
    }

    /** Returns whether there are no observers, so that a hot path can skip creating an event. */
    public boolean isEmpty() {
        return observers.isEmpty();
    }

    /** Notifies all observers synchronously. */
    public void tell(Consumer<? super T> notification) {
        for (int i = 0; i < observers.size(); i++) {
            T observer = observers.get(i);
            try {
                notification.accept(observer);
            } catch (RuntimeException | Error failure) {
                log.error("An observer has failed; the remaining observers are still notified: {}", observer, failure);
            }
        }
    }
}

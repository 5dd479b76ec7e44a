package io.coordination.lock;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners for the loss of one grant. Each listener is called at most once. */
final class LossListeners {

    /** A lease normally has a few listeners; thousands indicate a leak in the caller. */
    static final int MOST = 1_000;

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final List<Consumer<? super LeaseLoss>> listeners = new ArrayList<>(2);
    private @Nullable LeaseLoss loss;

    /** Calls the listener immediately if the lease is already lost. */
    void add(Consumer<? super LeaseLoss> listener) {
        LeaseLoss happened;
        synchronized (this) {
            happened = loss;
            if (happened == null) {
                if (listeners.size() == MOST) {
                    throw new IllegalStateException("A lease must not have more than " + MOST + " loss listeners. Register one per lease, not one per use.");
                }
                listeners.add(listener);
            }
        }
        if (happened != null) {
            listener.accept(happened);
        }
    }

    void remove(Consumer<? super LeaseLoss> listener) {
        synchronized (this) {
            listeners.remove(listener);
        }
    }

    void fire(LeaseLoss happened) {
        List<Consumer<? super LeaseLoss>> toCall;
        synchronized (this) {
            loss = happened;
            toCall = List.copyOf(listeners);
            listeners.clear();
        }
        for (Consumer<? super LeaseLoss> listener : toCall) {
            try {
                listener.accept(happened);
            } catch (RuntimeException failed) {
                log.error("Failed to notify a listener: {}", happened.inWords(), failed);
            }
        }
    }
}

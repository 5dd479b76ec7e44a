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
    static final int MAX_LISTENERS = 1_000;

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final List<Consumer<? super LeaseLoss>> listeners = new ArrayList<>(2);
    private @Nullable LeaseLoss loss;

    /** Calls the listener immediately if the lease is already lost. */
    void add(Consumer<? super LeaseLoss> listener) {
        LeaseLoss knownLoss;
        synchronized (this) {
            knownLoss = loss;
            if (knownLoss == null) {
                if (listeners.size() == MAX_LISTENERS) {
                    throw new IllegalStateException("A lease must not have more than " + MAX_LISTENERS
                            + " loss listeners. Register one per lease, not one per use.");
                }
                listeners.add(listener);
                return;
            }
        }
        listener.accept(knownLoss);
    }

    synchronized void remove(Consumer<? super LeaseLoss> listener) {
        listeners.remove(listener);
    }

    void fire(LeaseLoss knownLoss) {
        List<Consumer<? super LeaseLoss>> toCall;
        synchronized (this) {
            loss = knownLoss;
            toCall = List.copyOf(listeners);
            listeners.clear();
        }
        for (Consumer<? super LeaseLoss> listener : toCall) {
            try {
                listener.accept(knownLoss);
            } catch (RuntimeException failure) {
                log.error("Failed to notify a listener: {}", knownLoss.describe(), failure);
            }
        }
    }
}

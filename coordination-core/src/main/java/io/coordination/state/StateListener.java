package io.coordination.state;

/**
 * Notified of completed state changes, in order.
 *
 * <p>Called on the thread that made the change, before the next change. An exception is logged and does not revert the
 * change. A listener may request further transitions, which run after it returns.
 */
@FunctionalInterface
public interface StateListener<S> {

    void onStateChange(S previous, S current);
}

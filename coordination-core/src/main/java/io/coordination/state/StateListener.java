package io.coordination.state;

/**
 * Is told of changes that have happened, in their order.
 *
 * <p>Threads: whichever made the change, before the next one. An exception is logged; the state stays changed. It may ask for
 * further transitions, which come after it.
 */
@FunctionalInterface
public interface StateListener<S> {

    void onStateChange(S before, S now);
}

package io.coordination.state;

import io.coordination.runtime.SanitizingLogger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Logs each request at DEBUG, and problems that need attention at a higher level. */
final class StateLog implements StateObserver {

    private static final Logger log = SanitizingLogger.named("io.coordination.state");

    @Override
    public void ended(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition) {
        if (!log.isDebugEnabled()) {
            return;
        }
        log.debug(
                "{}: {} from {}{}{}, version {}, in {}{}",
                manager.name(),
                transition.status(),
                transition.from(),
                transition.to() == null ? "" : " to " + transition.to(),
                transition.event() == null ? "" : " on " + transition.event(),
                transition.version(),
                transition.took(),
                transition.cause() == null ? "" : ", caused by " + transition.cause());
    }

    /** Logs the result of a deferred request that has no receiver. */
    static void deferredEnded(String name, Object request, TransitionResult<?> result) {
        if (!result.isDone() && result.status() != TransitionStatus.UNCHANGED) {
            log.warn(
                    "{}: an action or a listener has requested {}, which ended with {}. Earlier transitions and the"
                            + " caller's transaction are not rolled back. To handle such a result, add a callback to"
                            + " the future of fireAsync or transitionToAsync.",
                    name,
                    request,
                    result.status(),
                    new TransitionFailedException(result));
        }
    }

    static void dropped(String name, Object request, @Nullable Throwable cause) {
        if (cause == null) {
            log.info(
                    "{}: the deferred request for {} is dropped, because a transition before it has failed.",
                    name,
                    request);
        } else {
            log.warn("{}: the deferred request for {} has failed.", name, request, cause);
        }
    }

    @Override
    public void notUndone(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition, Throwable failure) {
        log.error(
                "{}: the actions of the transition from {} to {} could not be undone, so undo them by"
                        + " hand. The state is still {}.",
                manager.name(),
                transition.from(),
                transition.to(),
                transition.from(),
                failure);
    }

    @Override
    public void listenerFailed(AtomicStateManager<?, ?> manager, Throwable failure) {
        log.error(
                "{}: a listener or a deferred request failed. The state change stands, and all listeners are notified.",
                manager.name(),
                failure);
    }
}

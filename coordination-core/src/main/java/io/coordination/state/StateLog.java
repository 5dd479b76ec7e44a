package io.coordination.state;

import io.coordination.runtime.SanitizingLogger;
import org.slf4j.Logger;

/** Logs each request at DEBUG, and problems that a person has to look at above that. */
final class StateLog implements StateObserver {

    private static final Logger log = SanitizingLogger.named("io.coordination.state");

    @Override
    public void ended(AtomicStateManager<?, ?> of, TransitionRecord<?> transition) {
        if (!log.isDebugEnabled()) {
            return;
        }
        log.debug(
                "{}: {} from {} to {} on {}, version {}, in {}{}",
                of.name(),
                transition.status(),
                transition.from(),
                transition.to(),
                transition.event(),
                transition.version(),
                transition.took(),
                transition.cause() == null ? "" : ", as " + transition.cause());
    }

    @Override
    public void notUndone(AtomicStateManager<?, ?> of, TransitionRecord<?> transition, Throwable failure) {
        log.error(
                "{}: what was done from {} to {} could not be undone, so undo it by hand. The state is {} as before.",
                of.name(),
                transition.from(),
                transition.to(),
                transition.from(),
                failure);
    }

    @Override
    public void listenerFailed(AtomicStateManager<?, ?> of, Throwable failure) {
        log.error("{}: a listener has failed. The state stays changed, and others are told.", of.name(), failure);
    }
}

package io.coordination.election;

import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Logs election events: each decision at DEBUG, and leader changes at INFO. */
final class ElectionLog implements ElectionObserver {

    private static final Logger log = SanitizingLogger.named("io.coordination.election");

    @Override
    public void phase(String group, Phase previous, Phase current, String reason) {
        log.debug("{}: from {} to {}, because {}", group, previous, current, reason);
    }

    @Override
    public void leader(String group, @Nullable Leader leader) {
        if (leader == null) {
            log.info("{} has no leader", group);
        } else {
            log.info("{} leads {}, with term {}", leader.process(), group, leader.term());
        }
    }

    @Override
    public void ended(String group, ElectionOutcome outcome, Duration duration) {
        log.debug("{}: the election ended with {} after {}", group, outcome, duration);
    }

    @Override
    public void decided(String group, ElectionResult result) {
        log.debug("{}: {} has won election {}, because {}", group, result.winner(), result.number(), result.reason());
    }

    @Override
    public void notStopped(String group, Leader leader, int runningCalls, int runningListeners) {
        log.error(
                "{} is giving up the leadership of {} although {} calls and {} listeners have not"
                        + " ended in time. They may keep writing concurrently with the next leader; term {}"
                        + " fences their writes. Make them stop when they are interrupted.",
                leader.process(),
                group,
                runningCalls,
                runningListeners,
                leader.term());
    }
}

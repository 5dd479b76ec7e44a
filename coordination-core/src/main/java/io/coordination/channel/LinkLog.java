package io.coordination.channel;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.time.Moment;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs link events. Refusals are logged at most once every ten minutes per cause, so that other processes cannot flood
 * the log.
 */
final class LinkLog {

    private static final Logger log = SanitizingLogger.named("io.coordination.channel");
    private static final Duration WARN_INTERVAL = Duration.ofMinutes(10);

    private final WarningLimit warnings = new WarningLimit();

    /** @param remote the node id or address of the remote end */
    void logRefusal(Cause cause, String remote, String reason, Moment now) {
        if (warnings.every(WARN_INTERVAL, now.nanos(), cause)) {
            log.warn(
                    "Refused {}: {} (Further refusals with cause {} are counted, and logged at DEBUG"
                            + " for {} minutes.)",
                    remote,
                    reason,
                    cause,
                    WARN_INTERVAL.toMinutes());
        } else {
            log.debug("Refused {}: {}", remote, reason);
        }
    }

    void logMemberChange(MemberChange change) {
        Member member = change.now();
        if (member.state() == MemberState.UP && member.detour() != null) {
            log.info("{} is linked through the store, which is slower: {}", member.process(), member.detour());
        } else if (member.state() == MemberState.UP) {
            log.info("{} is linked", member.process());
        } else if (change.before().state() == MemberState.UP || member.state() == MemberState.GONE) {
            log.info(
                    "{} is {}: {}",
                    member.node(),
                    member.state(),
                    member.problem() == null ? "it is not responding." : member.problem());
        }
    }

    /** @param wasRefused whether the remote end refused the link, which will not resolve without intervention */
    void logDialFailure(String node, String reason, boolean wasRefused) {
        log.atLevel(wasRefused ? Level.WARN : Level.INFO).log("No link with {} yet: {}", node, reason);
    }

    void logReceiverFailure(Destination destination, RuntimeException failure) {
        log.error("A receiver of {} failed; the message is lost. Please report this as a bug.", destination, failure);
    }
}

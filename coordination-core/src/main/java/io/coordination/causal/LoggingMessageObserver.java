package io.coordination.causal;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.FailureLog;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** Logs routine messaging events at DEBUG, and problems at higher levels. */
final class LoggingMessageObserver implements MessageObserver {

    static final Logger log = SanitizingLogger.named("io.coordination.causal");

    private final FailureLog failures = new FailureLog(log);

    @Override
    public void published(String topic, MessageId id, int bytes) {
        if (log.isDebugEnabled()) {
            log.debug("Published {} to {}, {} bytes", id, topic, bytes);
        }
    }

    @Override
    public void refused(String topic, MessageRefusedException.Reason reason) {
        log.debug("Refused a message to {}: {}", topic, reason);
    }

    @Override
    public void heldBack(MessageId id, MessageId waitsFor) {
        log.debug("{} is waiting for {}", id, waitsFor);
    }

    @Override
    public void handled(String subscriber, MessageId id, Duration duration) {
        if (log.isDebugEnabled()) {
            log.debug("{} handled {} in {}", subscriber, id, duration);
        }
    }

    @Override
    public void failed(String subscriber, MessageId id, int attempt, Duration duration, Throwable cause) {
        failures.at(Level.WARN, "Failures of the listener " + subscriber, cause).log(
                "{} failed to handle {} (attempt {}, after {}): {}",
                subscriber,
                id,
                attempt,
                duration,
                cause.toString());
    }

    @Override
    public void deadLetter(DeadLetter letter) {
        String reason = letter.attempts() == 0
                ? "its payload cannot be read as the type that the subscriber declared"
                : "its handler failed " + letter.attempts() + " times, last with " + letter.cause();
        failures.at(Level.ERROR, "Dead letters of the listener " + letter.subscriber(), letter.cause())
                .setCause(letter.attempts() == 0 ? letter.cause() : null)
                .log(
                        "{} has given up on {} of topic {}: {}. Later messages are still handled."
                                + " Fix the cause, and redeliver the dead letter if it is still needed.",
                        letter.subscriber(),
                        letter.id(),
                        letter.topic(),
                        reason);
    }

    @Override
    public void deadLetterNotTaken(DeadLetter letter, Throwable failure) {
        log.error("The application's DeadLetters failed to accept {}. The message is lost.", letter.id(), failure);
    }

    @Override
    public void dropped(DropReason reason) {
        log.debug("Dropped a message from another instance: {}", reason);
    }

    @Override
    public void repaired(MessageId id) {
        log.debug("Received the missing message {}", id);
    }

    @Override
    public void skipped(MessagesSkipped skipped) {
        String reason = skipped.handledByOthers()
                ? "this instance was unreachable for too long, and the other instances no longer retain them."
                : "their sender is gone, and no other instance has them.";
        log.warn(
                "Subscribers on this instance will not receive messages {} to {} of {}: {}",
                skipped.first(),
                skipped.last(),
                skipped.sender(),
                reason);
    }

    @Override
    public void left(MemberLeft left) {
        if (left.reason() == MemberLeft.Reason.REPLACED) {
            log.info(
                    "No longer waiting for {}: it was replaced by a later process with the same node id.",
                    left.process());
        } else if (left.reason() == MemberLeft.Reason.GOODBYE) {
            // Its listeners have stopped, so it is expected to miss the last messages
            log.info("No longer waiting for {}: it has shut down.", left.process());
        } else if (left.firstUnhandled() == 0) {
            log.info(
                    "No longer waiting for {} ({}). It has handled all messages from this instance.",
                    left.process(),
                    left.reason());
        } else {
            log.warn(
                    "No longer waiting for {} ({}). It has not handled messages {} to {} from this instance.",
                    left.process(),
                    left.reason(),
                    left.firstUnhandled(),
                    left.lastUnhandled());
        }
    }

    @Override
    public void joined() {
        log.debug("Joined messaging between instances");
    }
}

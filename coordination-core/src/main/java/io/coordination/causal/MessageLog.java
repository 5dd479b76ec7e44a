package io.coordination.causal;

import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** Logs each decision at DEBUG, and problems at higher levels. */
final class MessageLog implements MessageObserver {

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");

    @Override
    public void published(String topic, MessageId id, int bytes) {
        if (log.isDebugEnabled()) {
            log.debug("Published {} to {}, {} bytes", id, topic, bytes);
        }
    }

    @Override
    public void refused(String topic, MessageRefusedException.Reason reason) {
        log.debug("A message to {} is refused: {}", topic, reason);
    }

    @Override
    public void heldBack(MessageId id, MessageId waitsFor) {
        log.debug("{} waits for {}", id, waitsFor);
    }

    @Override
    public void handled(String subscriber, MessageId id, Duration took) {
        if (log.isDebugEnabled()) {
            log.debug("{} has handled {} in {}", subscriber, id, took);
        }
    }

    @Override
    public void failed(String subscriber, MessageId id, int attempt, Duration took, Throwable cause) {
        log.warn("{} has failed to handle {} (attempt {}, after {})", subscriber, id, attempt, took, cause);
    }

    @Override
    public void deadLetter(DeadLetter letter) {
        String why = letter.attempts() == 0
                ? "its payload cannot be read as the type that the subscriber has declared"
                : "its handler has failed " + letter.attempts() + " times";
        log.error(
                "{} has given up {} of topic {}: {}. Later messages are handled. Correct the cause, and give the dead letter again if it is still needed.",
                letter.subscriber(),
                letter.id(),
                letter.topic(),
                why,
                letter.cause());
    }

    @Override
    public void deadLetterNotTaken(DeadLetter letter, Throwable failure) {
        log.error("The DeadLetters of the application have failed with {}. The message is lost.", letter.id(), failure);
    }

    @Override
    public void dropped(DropReason reason) {
        log.debug("A message of another process is not taken: {}", reason);
    }

    @Override
    public void repaired(MessageId id) {
        log.debug("{} was missing and has come", id);
    }

    @Override
    public void skipped(MessagesSkipped skipped) {
        String why = skipped.handledByOthers()
                ? "this process was away for too long, and the others no longer keep them."
                : "their sender is gone, and no other process has them.";
        log.warn(
                "Subscribers here are not given messages {} to {} of {}: {}",
                skipped.first(),
                skipped.last(),
                skipped.sender(),
                why);
    }

    @Override
    public void left(MemberLeft left) {
        if (left.reason() == MemberLeft.Reason.REPLACED) {
            log.info("{} is not waited for any more: a later process of its node goes on.", left.process());
        } else if (left.firstUnhandled() == 0) {
            log.info(
                    "{} is not waited for any more ({}). It has handled all messages of this process.",
                    left.process(),
                    left.reason());
        } else {
            // A process that shuts down is expected to miss the last messages
            log.atLevel(left.reason() == MemberLeft.Reason.GOODBYE ? Level.INFO : Level.WARN)
                    .log(
                            "{} is not waited for any more ({}). It has not handled messages {} to {} of this process.",
                            left.process(),
                            left.reason(),
                            left.firstUnhandled(),
                            left.lastUnhandled());
        }
    }

    @Override
    public void leftEarly() {
        log.warn("This process shuts down before others have confirmed its last messages. They may lack some.");
    }

    @Override
    public void joined() {
        log.debug("Takes part in messages between instances");
    }
}

package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.HeldBack;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.ApplicationData.Kind;
import io.coordination.spring.internal.monitoring.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The section of {@link CoordinationReport} on messages between instances. A message id consists of the sending
 * process, {@code #} and a sequence number.
 *
 * @param clock the number of messages that subscribers have received from each process
 * @param heldBack the messages that are waiting for earlier messages
 * @param deadLetters the dead letters, newest first
 * @param skipped the messages that subscribers of this instance have missed, newest first
 */
public record MessagesReport(
        String process,
        String state,
        Map<String, Long> clock,
        Now now,
        List<MemberRow> members,
        List<SubscriberRow> subscribers,
        List<HeldBackRow> heldBack,
        List<DeadLetterRow> deadLetters,
        List<SkippedRow> skipped) {

    /**
     * The current counts.
     *
     * @param unhandled the number of messages from this process that some instance has not handled yet
     */
    public record Now(int unhandled, int heldBack, long bufferedBytes, long keptBytes) {

        static Now of(MessagesStatus status) {
            return new Now(
                    status.unhandledMessages(), status.heldBackMessages(), status.bufferedBytes(), status.keptBytes());
        }
    }

    /**
     * The progress of another process.
     *
     * @param waitedFor whether messages are retained for that process; false if it was unreachable or lagged behind for
     *     too long
     * @param undelivered the number of messages from this process that the subscribers of the other process have not
     *     received yet
     */
    public record MemberRow(String process, boolean linked, boolean waitedFor, long undelivered, long unhandled) {

        static MemberRow of(MemberProgress member) {
            return new MemberRow(
                    member.process().toString(),
                    member.linked(),
                    member.waitedFor(),
                    member.undelivered(),
                    member.unhandled());
        }
    }

    /**
     * The progress of a subscriber.
     *
     * @param running the number of messages that it is handling or will retry
     * @param attempt the highest attempt number among the running messages
     */
    public record SubscriberRow(String name, String topic, int waiting, int running, int attempt) {

        static SubscriberRow of(SubscriberProgress subscriber) {
            return new SubscriberRow(
                    subscriber.name(),
                    subscriber.topic(),
                    subscriber.waiting(),
                    subscriber.running(),
                    subscriber.attempt());
        }
    }

    /**
     * A message that is waiting for an earlier message.
     *
     * @param since how long messages from its sender have been waiting
     */
    public record HeldBackRow(
            String message, String waitsFor, @IsoText Duration since) {

        static HeldBackRow of(HeldBack heldBack) {
            return new HeldBackRow(heldBack.id().toString(), heldBack.waitsFor().toString(), heldBack.since());
        }
    }

    /**
     * A message that a subscriber could not handle.
     *
     * @param attempts the number of attempts; 0 if the payload could not be read
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record DeadLetterRow(
            String subscriber,
            String topic,
            String message,
            int attempts,
            @ApplicationData(Kind.FAILURE) @Nullable String failure,
            @IsoText Instant at) {

        static DeadLetterRow of(DeadLetter letter, Instant at) {
            return new DeadLetterRow(
                    letter.subscriber(),
                    letter.topic(),
                    letter.id().toString(),
                    letter.attempts(),
                    ReportText.of(letter.cause()),
                    at);
        }
    }

    /**
     * A range of messages from one process that subscribers of this instance have missed.
     *
     * @param handledByOthers whether other instances handled the messages; if not, they are lost
     */
    public record SkippedRow(
            String sender,
            long first,
            long last,
            boolean handledByOthers,
            @IsoText Instant at) {

        static SkippedRow of(MessagesSkipped skipped, Instant at) {
            return new SkippedRow(
                    skipped.sender().toString(), skipped.first(), skipped.last(), skipped.handledByOthers(), at);
        }
    }
}

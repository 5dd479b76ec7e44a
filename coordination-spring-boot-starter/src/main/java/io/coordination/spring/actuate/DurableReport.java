package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.Internal;
import io.coordination.durable.ListenerBacklog;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.ApplicationData.Kind;
import io.coordination.spring.internal.monitoring.MessageContent;
import io.coordination.spring.internal.monitoring.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The section of {@link CoordinationReport} on the listeners of durable topics in the whole application.
 *
 * @param deadLetters the oldest stored dead letters of each listener, oldest first
 * @param readAt when the lists were read from the database; absent if no read has succeeded yet, in which case the
 *     lists are empty
 * @param problem the reason why the lists are stale; absent if they are current
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DurableReport(
        List<ListenerRow> listeners,
        List<StoredDeadLetterRow> deadLetters,
        @IsoText @Nullable Instant readAt,
        @Nullable String problem) {

    /**
     * The backlog of a registered listener.
     *
     * @param listener the name of the listener; empty for the messages of a topic that has no listener
     * @param oldest the age of the oldest message; zero if there is none
     * @param instances the node ids of the running instances that have the listener
     * @param pause absent unless the listener is paused
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ListenerRow(
            String topic,
            String listener,
            boolean oncePerApplication,
            long messages,
            @IsoText Duration oldest,
            long deadLetters,
            List<String> instances,
            @Nullable PauseRow pause) {

        /** Creates the row of a listener that is not paused. */
        public ListenerRow(
                String topic,
                String listener,
                boolean oncePerApplication,
                long messages,
                Duration oldest,
                long deadLetters,
                List<String> instances) {
            this(topic, listener, oncePerApplication, messages, oldest, deadLetters, instances, null);
        }

        static ListenerRow of(ListenerBacklog backlog) {
            return new ListenerRow(
                    backlog.topic(),
                    backlog.listener(),
                    backlog.oncePerApplication(),
                    backlog.messages(),
                    backlog.oldest(),
                    backlog.deadLetters(),
                    backlog.instances(),
                    PauseRow.of(backlog.pause()));
        }
    }

    /**
     * A stored dead letter.
     *
     * @param id the id of the dead letter; a message that failed on several instances has one dead letter per instance
     * @param node the instance on which the last attempt failed
     * @param attempts the number of attempts; 0 if the payload or its key could not be read
     * @param failure the exception, reduced to its class if data is hidden
     * @param payload absent if data is hidden, and always absent in the {@code coordination} endpoint
     * @param headers the headers as text; absent if the payload is, or if there are none
     * @param key the key of the message for its listener; absent if it has none, or if none was recorded
     * @param type the name of the payload's type; absent if it has none
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StoredDeadLetterRow(
            String id,
            String subscriber,
            String topic,
            String message,
            String node,
            int attempts,
            @ApplicationData(Kind.FAILURE) String failure,
            @IsoText Instant at,
            @ApplicationData(Kind.CONTENT) @Nullable String payload,
            @ApplicationData(Kind.CONTENT) @Nullable String headers,
            @ApplicationData @Nullable String key,
            @Nullable String type) {

        /** Creates a row without headers, key and type. */
        public StoredDeadLetterRow(
                String id,
                String subscriber,
                String topic,
                String message,
                String node,
                int attempts,
                String failure,
                Instant at,
                @Nullable String payload) {
            this(id, subscriber, topic, message, node, attempts, failure, at, payload, null, null, null);
        }

        /** @hidden */
        @Internal
        public static StoredDeadLetterRow of(StoredDeadLetter letter) {
            MessageContent content = MessageContent.of(letter.payload(), letter.headers());
            return new StoredDeadLetterRow(
                    letter.id(),
                    letter.listener(),
                    letter.topic(),
                    letter.message().toString(),
                    letter.node(),
                    letter.attempts(),
                    letter.error(),
                    letter.failedAt(),
                    content.payload(),
                    content.headers(),
                    content.key(),
                    content.type());
        }

        /** Ignores the key and the type, so that a copy made with the shorter constructor can be equal. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof StoredDeadLetterRow row && comparedValues().equals(row.comparedValues());
        }

        @Override
        public int hashCode() {
            return comparedValues().hashCode();
        }

        private List<?> comparedValues() {
            return Arrays.<@Nullable Object>asList(
                    id, subscriber, topic, message, node, attempts, failure, at, payload, headers);
        }

        StoredDeadLetterRow shortened() {
            return copyWith(
                    ReportText.shortened(failure),
                    payload == null ? null : ReportText.shortened(payload),
                    headers == null ? null : ReportText.shortened(headers));
        }

        StoredDeadLetterRow withoutPayload() {
            return copyWith(failure, null, null);
        }

        private StoredDeadLetterRow copyWith(
                String newFailure, @Nullable String newPayload, @Nullable String newHeaders) {
            return new StoredDeadLetterRow(
                    id, subscriber, topic, message, node, attempts, newFailure, at, newPayload, newHeaders, key, type);
        }
    }
}

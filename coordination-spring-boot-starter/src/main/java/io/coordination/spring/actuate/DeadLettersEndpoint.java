package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageRefusedException;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.actuate.DurableActions.Result;
import io.coordination.spring.actuate.DurableActions.StoredDeadLetters;
import io.coordination.spring.internal.monitoring.ReportText;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Lets an operator redeliver dead letters to their subscriber. Any instance can list, redeliver and discard the stored
 * dead letters of durable topics. Other dead letters exist only in the memory of the instance on which the subscriber
 * failed. Each action is logged and published as an audit event of type {@value #AUDIT_TYPE} or
 * {@code DEAD_LETTERS_DISCARDED}.
 *
 * @hidden
 */
@Internal
@Endpoint(id = "deadletters", defaultAccess = Access.NONE)
public final class DeadLettersEndpoint {

    static final String AUDIT_TYPE = DurableActions.REDELIVER_AUDIT_TYPE;

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");

    private static final String NOT_DURABLE =
            "This instance has no durable topic, so it cannot read stored dead letters.";

    private final KeptDeadLetters deadLetters;
    private final ApplicationEventPublisher events;
    private final @Nullable DurableActions durableActions;

    /** Creates an endpoint that can neither list nor discard dead letters. */
    public DeadLettersEndpoint(KeptDeadLetters deadLetters, ApplicationEventPublisher events) {
        this(deadLetters, events, null);
    }

    /** @param durableActions the actions on stored dead letters; null if there is no durable topic */
    public DeadLettersEndpoint(
            KeptDeadLetters deadLetters, ApplicationEventPublisher events, @Nullable DurableActions durableActions) {
        this.durableActions = durableActions;
        this.deadLetters = deadLetters;
        this.events = events;
    }

    /**
     * The result of redelivering dead letters.
     *
     * @hidden
     */
    public record GivenAgain(int given, String outcome) {}

    /**
     * The result of discarding dead letters.
     *
     * @hidden
     */
    public record Discarded(int discarded, String outcome) {}

    /**
     * Lists the stored dead letters.
     *
     * @param subscriber the name of a subscriber; null for all subscribers
     * @param limit the maximum number of rows, from 1 to 1,000; null for 100
     */
    @ReadOperation
    @SuppressWarnings({"deprecation", "MultipleNullnessAnnotations"}) // Spring Boot 3 reads only Spring's @Nullable
    public StoredDeadLetters list(
            @org.springframework.lang.Nullable @Nullable String subscriber,
            @org.springframework.lang.Nullable @Nullable Integer limit) {
        int maxRows = CoordinationEndpoint.validateLimit(limit);
        return durableActions == null
                ? new StoredDeadLetters(null, NOT_DURABLE)
                : durableActions.list(subscriber, maxRows);
    }

    /**
     * Deletes stored dead letters. Deleting all of them must be requested explicitly, so that a mistyped parameter
     * deletes nothing.
     *
     * @param id the id of a stored dead letter
     * @param all true to delete all dead letters of the subscriber, in which case the id must be omitted
     */
    @DeleteOperation
    @SuppressWarnings({"deprecation", "MultipleNullnessAnnotations"}) // Spring Boot 3 reads only Spring's @Nullable
    public Discarded discard(
            String subscriber,
            @org.springframework.lang.Nullable @Nullable String id,
            @org.springframework.lang.Nullable @Nullable Boolean all,
            SecurityContext security) {
        if (Boolean.TRUE.equals(all) == (id != null)) {
            String reason = "The request must have either the parameter id or all=true.";
            throw new InvalidEndpointRequestException(reason, reason);
        }
        Result result = durableActions == null
                ? new Result(0, NOT_DURABLE)
                : durableActions.discard(subscriber, id, Operator.of(security));
        return new Discarded(result.count(), result.outcome());
    }

    /**
     * @param message the id of a message or of a stored dead letter; null for all dead letters of the subscriber
     * @return the number of redelivered dead letters. The "messages" section of the coordination endpoint shows whether
     *     they have been handled.
     */
    @WriteOperation
    @SuppressWarnings({"deprecation", "MultipleNullnessAnnotations"}) // Spring Boot 3 reads only Spring's @Nullable
    public GivenAgain giveAgain(
            String subscriber, @org.springframework.lang.Nullable @Nullable String message, SecurityContext security) {
        List<DeadLetter> candidates = durableActions == null ? deadLetters.letters() : deadLetters.inMemory();
        List<DeadLetter> matching = candidates.stream()
                .filter(letter -> letter.subscriber().equals(subscriber))
                .filter(letter -> message == null || letter.id().toString().equals(message))
                .toList();
        if (matching.isEmpty() && durableActions != null) {
            Result result = durableActions.redeliver(subscriber, message, Operator.of(security));
            return new GivenAgain(result.count(), result.outcome());
        }
        if (matching.isEmpty()) {
            return new GivenAgain(
                    0, "This instance has no such dead letter. Call the instance on which the subscriber failed.");
        }
        int given = 0;
        String outcome = "The dead letters are being redelivered.";
        try {
            for (DeadLetter letter : matching) {
                deadLetters.redeliver(letter);
                given++;
            }
        } catch (MessageRefusedException | IllegalStateException refused) {
            outcome = "The remaining dead letters are kept: " + ReportText.of(refused);
        }
        Operator operator = Operator.of(security);
        log.warn("{} dead letters are redelivered to {} at the request of {}.", given, subscriber, operator.name());
        operator.audit(events, AUDIT_TYPE, Map.of("subscriber", subscriber, "given", given, "outcome", outcome));
        return new GivenAgain(given, outcome);
    }
}

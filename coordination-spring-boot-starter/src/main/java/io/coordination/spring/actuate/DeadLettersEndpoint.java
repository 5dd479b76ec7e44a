package io.coordination.spring.actuate;

import io.coordination.causal.DeadLetter;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageRefusedException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Passes dead letters to their subscriber again, by order of an operator. Each instance does so for its own subscribers only. Each order is logged and published as
 * an audit event of type {@value #AUDIT_TYPE}.
 */
@Endpoint(id = "deadletters", defaultAccess = Access.NONE)
public final class DeadLettersEndpoint {

    static final String AUDIT_TYPE = "DEAD_LETTERS_GIVEN_AGAIN";

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");

    private final KeptDeadLetters letters;
    private final ApplicationEventPublisher events;

    public DeadLettersEndpoint(KeptDeadLetters letters, ApplicationEventPublisher events) {
        this.letters = letters;
        this.events = events;
    }

    /** The result of the order. */
    public record GivenAgain(int given, String outcome) {}

    /**
     * @param message the id of a message; null for all dead letters of the subscriber
     * @return how many letters were passed on. Section "messages" of the coordination endpoint shows whether they are handled.
     */
    @WriteOperation
    public GivenAgain giveAgain(String subscriber, @Nullable String message, SecurityContext security) {
        List<DeadLetter> wanted = letters.letters().stream()
                .filter(letter -> letter.subscriber().equals(subscriber))
                .filter(letter -> message == null || letter.id().toString().equals(message))
                .toList();
        if (wanted.isEmpty()) {
            return new GivenAgain(
                    0, "This instance keeps no such dead letter. Ask the one whose subscriber has not handled it.");
        }
        int given = 0;
        String outcome = "The subscriber is given them again.";
        try {
            for (DeadLetter letter : wanted) {
                Object unused = letters.giveAgain(letter);
                given++;
            }
        } catch (MessageRefusedException | IllegalStateException refused) {
            outcome = "The others are kept: " + Words.of(refused);
        }
        Operator operator = Operator.of(security);
        log.warn("{} dead letters are given to {} again by order of {}.", given, subscriber, operator.name());
        operator.audit(events, AUDIT_TYPE, Map.of("subscriber", subscriber, "given", given, "outcome", outcome));
        return new GivenAgain(given, outcome);
    }
}

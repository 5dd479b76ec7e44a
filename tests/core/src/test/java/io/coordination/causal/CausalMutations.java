package io.coordination.causal;

import io.coordination.Mutant;
import io.coordination.Mutation;
import java.util.stream.Stream;

/** A mutation for each rule of the messaging protocol. */
final class CausalMutations {

    /**
     * Detecting this mutation takes too many random simulations for a build, so {@link CausalWitnessTests} has a
     * scripted scenario for it.
     */
    static final String NOT_CAUSALLY_CLOSED_RULE = "the set of discarded messages is not causally closed";

    private static final String OUT_OF_ORDER_PATTERN = ".* after a message that it happened before";
    private static final String MISSING_MESSAGE_PATTERN =
            ".* has not handled message .*|.* was always present, but does not receive .*";
    private static final String EARLY_CONFIRMATION_PATTERN = ".* received confirmation that message .*";

    private CausalMutations() {}

    static Stream<Mutation> all() {
        return Stream.of(
                new Mutation(
                        "causal dependencies are not awaited",
                        OUT_OF_ORDER_PATTERN,
                        Mutant.of(
                                DeliveryTracker.class,
                                "processes.delivered(dependency.sender()) < dependency.number()",
                                "false")),
                new Mutation(
                        "duplicate messages are accepted",
                        ".* retains state .*",
                        Mutant.of(
                                IncomingMessageHandler.class,
                                "number <= log.delivered() || log.contains(number)",
                                "false")),
                new Mutation(
                        "a restarted process is mistaken for its predecessor",
                        ".*The number of handled messages must not exceed the number of delivered"
                                + " messages.*|.* cannot publish .*|.* that does not exist.*|.* has not handled"
                                + " .*|.* although it has already handled it",
                        Mutant.of(
                                        IncomingMessageHandler.class,
                                        "sender = message.id().sender()",
                                        "sender = new ProcessId(message.id().sender().nodeId(), 1)")
                                .and(
                                        IncomingMessageHandler.class,
                                        "advance(message.id().sender()",
                                        "advance(new ProcessId(message.id().sender().nodeId(), 1)")),
                new Mutation(
                        "a departed process is forgotten before its messages are handled everywhere",
                        MISSING_MESSAGE_PATTERN + "|" + OUT_OF_ORDER_PATTERN,
                        Mutant.of(
                                MembershipTracker.class,
                                "log.forgotten() == log.delivered() && known == log.delivered()",
                                "true")),
                new Mutation(
                        "unlinked processes are not waited for",
                        ".* stopped waiting for .*",
                        Mutant.of(MembershipTracker.class, "now - remote.unlinkedAt < maxUnlinkedTime", "false")),
                new Mutation(
                        "delivered messages are reported as handled",
                        EARLY_CONFIRMATION_PATTERN,
                        Mutant.of(
                                KnownProcesses.class,
                                "log.handled(), minDelivered, minHandled",
                                "log.delivered(), minDelivered, minDelivered")),
                new Mutation(
                        "a locally handled message counts as handled by all",
                        EARLY_CONFIRMATION_PATTERN + "|" + MISSING_MESSAGE_PATTERN,
                        Mutant.of(
                                KnownProcesses.class,
                                "handledByAll(SenderLog log) {",
                                "$0 if (true) return log.handled();")),
                new Mutation(
                        "messages from other processes are discarded once handled locally",
                        MISSING_MESSAGE_PATTERN + "|" + OUT_OF_ORDER_PATTERN,
                        Mutant.of(
                                KnownProcesses.class,
                                "handledByAll(SenderLog log) {",
                                "$0 if (log != ownLog) return log.handled();")),
                new Mutation(
                        "a locally delivered message counts as delivered to all",
                        EARLY_CONFIRMATION_PATTERN,
                        Mutant.of(
                                KnownProcesses.class,
                                "deliveredByAll(SenderLog log) {",
                                "$0 if (true) return log.delivered();")),
                new Mutation(
                        NOT_CAUSALLY_CLOSED_RULE,
                        MISSING_MESSAGE_PATTERN,
                        Mutant.of(KnownProcesses.class, "!remote.digestContains(log.sender)", "false")),
                new Mutation(
                        "no process reports progress on behalf of others",
                        EARLY_CONFIRMATION_PATTERN,
                        Mutant.of(
                                KnownProcesses.class,
                                "log.handled(), minDelivered, minHandled",
                                "log.handled(), log.delivered(), log.handled()")),
                new Mutation(
                        "transferred state may lag behind the delivered messages",
                        ".* although it has already handled it",
                        Mutant.of(KnownProcesses.class, "return restoredAhead;", "return Map.of();")));
    }
}

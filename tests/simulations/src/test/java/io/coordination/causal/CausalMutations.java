package io.coordination.causal;

import io.coordination.Mutant;
import io.coordination.Mutation;
import java.util.stream.Stream;

/** The rules of messages, each weakened. */
final class CausalMutations {

    /** It takes too many walks for a build, so {@link CausalWitnessTests} has a script for it. */
    static final String NOT_CLOSED = "what is forgotten need not be closed";

    private static final String AFTER = ".* after one that it happened before";
    private static final String MISSING = ".* has not handled message .*|.* was always there, and is not given .*";
    private static final String CONFIRMED = ".* is told that message .*";

    private CausalMutations() {}

    static Stream<Mutation> all() {
        return Stream.of(
                new Mutation(
                        "what happened before is not waited for",
                        AFTER,
                        Mutant.of(
                                Deliveries.class,
                                "processes.delivered(dependency.sender()) < dependency.number()",
                                "false")),
                new Mutation(
                        "what came twice is taken twice",
                        ".* keeps something .*",
                        Mutant.of(Arrivals.class, "number <= log.delivered() || log.has(number)", "false")),
                new Mutation(
                        "a restarted process is taken for the one before",
                        ".*The number of handled messages exceeds that of delivered ones.*|.* cannot publish .*|.* there is none of.*|.* has not handled .*|.* that it has handled",
                        Mutant.of(
                                        Arrivals.class,
                                        "sender = message.id().sender()",
                                        "sender = new ProcessId(message.id().sender().nodeId(), 1)")
                                .and(
                                        Arrivals.class,
                                        "advance(message.id().sender()",
                                        "advance(new ProcessId(message.id().sender().nodeId(), 1)")),
                new Mutation(
                        "a process is forgotten when it is gone, whoever has not handled what",
                        MISSING + "|" + AFTER,
                        Mutant.of(
                                Membership.class,
                                "log.forgotten() == log.delivered() && known == log.delivered()",
                                "true")),
                new Mutation(
                        "nobody waits for who is not linked",
                        ".* has lost its patience .*",
                        Mutant.of(Membership.class, "now - remote.unlinkedAt < longestSilence", "false")),
                new Mutation(
                        "it says that it has handled what it was only given",
                        CONFIRMED,
                        Mutant.of(
                                KnownProcesses.class,
                                "log.handled(), deliveredAround, handledAround",
                                "log.delivered(), deliveredAround, deliveredAround")),
                new Mutation(
                        "what is handled here counts as handled by all",
                        CONFIRMED + "|" + MISSING,
                        Mutant.of(
                                KnownProcesses.class,
                                "handledByAll(SenderLog log) {",
                                "$0 if (true) return log.handled();")),
                new Mutation(
                        "what others have published is forgotten when it is handled here",
                        MISSING + "|" + AFTER,
                        Mutant.of(
                                KnownProcesses.class,
                                "handledByAll(SenderLog log) {",
                                "$0 if (log != own) return log.handled();")),
                new Mutation(
                        "what is given here counts as given to all",
                        CONFIRMED,
                        Mutant.of(
                                KnownProcesses.class,
                                "deliveredByAll(SenderLog log) {",
                                "$0 if (true) return log.delivered();")),
                new Mutation(
                        NOT_CLOSED, MISSING, Mutant.of(KnownProcesses.class, "!remote.speaksOf(log.sender)", "false")),
                new Mutation(
                        "nobody speaks for others",
                        CONFIRMED,
                        Mutant.of(
                                KnownProcesses.class,
                                "log.handled(), deliveredAround, handledAround",
                                "log.handled(), log.delivered(), log.handled()")),
                new Mutation(
                        "what is taken over is not ahead of what was given",
                        ".* that it has handled",
                        Mutant.of(KnownProcesses.class, "return ahead;", "return Map.of();")));
    }
}

package io.coordination.operation;

import io.coordination.Mutant;
import io.coordination.Mutation;
import java.util.stream.Stream;

/** The rules of operations, each weakened. */
final class TurnMutations {

    private TurnMutations() {}

    static Stream<Mutation> all() {
        return Stream.of(
                new Mutation(
                        "one more runs than there are slots",
                        "more run than there are slots.*|the slot for critical.*",
                        Mutant.of(Turns.class, "slots < rules.concurrency()", "$0 + 1")
                                .and(Turns.class, "slotsOfAll < rules.slotsForAll()", "$0 + 1")),
                new Mutation(
                        "any operation takes the slot for critical ones",
                        "the slot for critical.*",
                        Mutant.of(Turns.class, "slotsOfAll < rules.slotsForAll()", "true")),
                new Mutation(
                        "the queue takes one more",
                        "more wait than there are places.*|a place for critical.*",
                        Mutant.of(QueueSpace.class, "places < most", "places <= most")),
                new Mutation(
                        "no place is kept for critical operations",
                        "a place for critical.*",
                        Mutant.of(QueueSpace.class, "book.rules.reservedForCritical()", "0")),
                new Mutation(
                        "a level of priority is worth twice the time",
                        ".* came before .*",
                        Mutant.of(TurnRules.class, ") * agingNanos", "$0 * 2")),
                new Mutation(
                        "one of the same priority makes room",
                        ".*came to its end|.*had no less urgent.*|.*was evicted.*",
                        Mutant.of(QueueSpace.class, "victim.priority.compareTo(turn.priority) <= 0", "false")),
                new Mutation(
                        "one makes room for what depends on it",
                        ".*was evicted by one that needs it",
                        Mutant.of(QueueSpace.class, "prerequisitesOf(turns)", "new HashSet<>()")),
                new Mutation(
                        "a free slot is given to one only",
                        "a slot is free.*|.*never came to its end",
                        Mutant.of(Lifecycle.class, "begin(next, Alarm.NEVER, now, out);", "$0 break;")),
                new Mutation(
                        "a key is not given back",
                        "k. is left taken.*|.*never came to its end",
                        Mutant.of(Turns.class, "releaseKeys(turn);", "")),
                new Mutation(
                        "a slot is not given back",
                        "a slot is free.*|.*never came to its end|a slot is left.*",
                        Mutant.of(Turns.class, "if (turn.hasSlot)", "if (false)")),
                new Mutation(
                        "the slot is free when the caller has been told",
                        "more run than there are slots|the slot for critical.*",
                        Mutant.of(Turns.class, "dependents.failed(turn, how);", "$0 releaseSlot(turn);")),
                new Mutation(
                        "the key is free when the caller has been told",
                        "two at a time have the key.*",
                        Mutant.of(Turns.class, "dependents.failed(turn, how);", "$0 releaseKeys(turn);")),
                new Mutation(
                        "the key is free while the transaction of the caller is open",
                        "two at a time have the key.*",
                        Mutant.of(Turns.class, "turn.awaitsTransaction = true;", "$0 releaseKeys(turn);")),
                new Mutation(
                        "a nested operation takes a key that another turn has",
                        "two at a time have the key.*",
                        Mutant.of(Turns.class, "new Wait.OnKey(key)", "null")),
                new Mutation(
                        "a key of the outermost operation is for all within at the same time",
                        "two at a time have the key.*",
                        Mutant.of(Turns.class, "outer.besideWith(key)", "null")),
                new Mutation(
                        "unknown dependencies and circles are taken",
                        "an unknown dependency was taken|a cycle was taken",
                        Mutant.of(Turns.class, "String id = dependency.id();", "$0 if (true) return null;")),
                new Mutation(
                        "whoever waits is skipped, whatever it needs",
                        ".*needs nobody's success",
                        Mutant.of(
                                Dependents.class,
                                "kept.removeIf(",
                                "for (Turn.Edge each : edges) skip(each, turn, how); $0")),
                new Mutation(
                        "only those that wait for the failed one itself are skipped",
                        ".* waits for .*",
                        Mutant.of(
                                Dependents.class,
                                "left.add(new Skipped(edge.waiting(), next, next.cause(), next.how()));",
                                "")),
                new Mutation(
                        "a dependency is enough",
                        ".* began before .*|.* began although .*",
                        Mutant.of(Dependents.class, "--turn.missing == 0", "true")),
                new Mutation(
                        "what ran within an operation counts before that one has ended",
                        ".* began before .*|.*did not succeed",
                        Mutant.of(Turns.class, "turn.leave(); if (isAdopted(turn, how))", "turn.leave(); if (false)")),
                new Mutation(
                        "a wait for itself is waited",
                        ".*never came to its end",
                        Mutant.of(WaitGraph.class, "new Unblocking.Deadlock(path())", "new Unblocking.Await()")),
                new Mutation(
                        "no turn is lent",
                        ".*never came to its end",
                        Mutant.of(WaitGraph.class, "new Unblocking.Lend(lendTo)", "new Unblocking.Await()")),
                new Mutation(
                        "what has run within is undone first to last",
                        ".*is undone out of order",
                        Mutant.of(
                                Run.class,
                                "toUndo.forEach(",
                                "java.util.Collections.reverse(toUndo = new ArrayList<>(toUndo)); $0")),
                new Mutation(
                        "what runs within is not waited for",
                        ".+",
                        Mutant.of(Run.class, "turn.hasNested(other -> !other.awaitsTransaction)", "$0 && false")),
                new Mutation(
                        "a late success is told after all",
                        ".*was told .*, then .*",
                        Mutant.of(
                                Run.class,
                                "return outcome;",
                                "return body == BodyOutcome.SUCCEEDED ? OperationOutcome.SUCCEEDED : outcome;")),
                new Mutation(
                        "it is tried again although the caller has been told",
                        "a body begins after its caller was told.*",
                        Mutant.of(
                                Run.class,
                                "Throwable thrown = bodyFailure;",
                                "$0 if (outcome != null && attempt <= options.retries()) return nextAttempt();")),
                new Mutation(
                        "a time-out ends a commit",
                        ".*was TIMED_OUT during its commit",
                        Mutant.of(Run.class, "List<Due> tick(long now) {", "$0 isCommitting &= now < bodyBy;")),
                new Mutation(
                        "a cancellation ends a commit",
                        ".*was CANCELLED during its commit",
                        Mutant.of(Run.class, "if (!isUndecided() ||", "if (outcome != null ||")),
                new Mutation(
                        "a commit begins after a cancellation",
                        ".*commits after it was told",
                        Mutant.of(Run.class, "isCommitting = outcome == null;", "isCommitting = true;")),
                new Mutation(
                        "what failed is not undone",
                        ".*was not undone",
                        Mutant.of(Run.class, "void add(Compensation compensation) {", "$0 if (true) return;")),
                new Mutation(
                        "it is undone in the transaction of its caller",
                        "a rollback runs in the transaction.*",
                        Mutant.of(Run.class, "isInTransaction = true;", "")),
                new Mutation(
                        "what a rollback of the transaction has undone counts",
                        ".*was not undone",
                        Mutant.of(Run.class, "loss = why;", "")),
                new Mutation(
                        "it is told as often as it is asked",
                        ".*was told twice",
                        Mutant.of(Run.class, "first = !isTold", "first = true")),
                new Mutation(
                        "a rollback begins while the body is inside",
                        "a rollback runs while.*",
                        Mutant.of(
                                Run.class,
                                "return List.of(Due.TELL, Due.STOP_BODY);",
                                "((WalkOperation) turn).early = bodyLeft(attempt, true, null, new IllegalStateException(), now); $0")));
    }
}

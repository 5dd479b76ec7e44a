package io.coordination.operation;

import io.coordination.Mutant;
import io.coordination.Mutation;
import java.util.stream.Stream;

/**
 * A mutation (a deliberately introduced defect) for each rule of the operation executor.
 */
final class OperationMutations {

    private OperationMutations() {}

    static Stream<Mutation> all() {
        return Stream.of(
                new Mutation(
                        "the concurrency limit is exceeded by one",
                        "more operations are running than there are slots.*|the slot for critical.*",
                        Mutant.of(OperationScheduler.class, "occupiedSlots < rules.concurrency()", "$0 + 1")
                                .and(
                                        OperationScheduler.class,
                                        "occupiedNonCriticalSlots < rules.nonCriticalSlots()",
                                        "$0 + 1")),
                new Mutation(
                        "any operation can take the slot reserved for critical operations",
                        "the slot for critical.*",
                        Mutant.of(
                                OperationScheduler.class,
                                "occupiedNonCriticalSlots < rules.nonCriticalSlots()",
                                "true")),
                new Mutation(
                        "the queue capacity is exceeded by one",
                        "the queue capacity is exceeded.*|queue capacity reserved for critical.*",
                        Mutant.of(QueueCapacity.class, "occupied < limit", "occupied <= limit")),
                new Mutation(
                        "no queue capacity is reserved for critical operations",
                        "queue capacity reserved for critical.*",
                        Mutant.of(QueueCapacity.class, "registry.rules.reservedForCritical()", "0")),
                new Mutation(
                        "a priority level is worth twice the waiting time",
                        ".* came before .*",
                        Mutant.of(SchedulingRules.class, ") * agingNanos", "$0 * 2")),
                new Mutation(
                        "an operation of equal priority is evicted",
                        ".*never finished|.*was evicted.*",
                        Mutant.of(QueueCapacity.class, "victim.priority.compareTo(task.priority) <= 0", "false")),
                new Mutation(
                        "a dependency is evicted by its dependent",
                        ".*was evicted by an operation that depends on it",
                        Mutant.of(QueueCapacity.class, "collectPrerequisites(tasks)", "new HashSet<>()")),
                new Mutation(
                        "only one free slot is granted per step",
                        "a slot is free.*|.*never finished",
                        Mutant.of(OperationLifecycle.class, "lockWaits.onStarted(next, now.nanos());", "$0 break;")),
                new Mutation(
                        "a key is not released",
                        "a key was not released|.*never finished",
                        Mutant.of(OperationScheduler.class, "queue.releaseKeys(task); if (tryAdopt", "if (tryAdopt")),
                new Mutation(
                        "a slot is not released",
                        "a slot is free.*|.*never finished|a slot was not released",
                        Mutant.of(OperationScheduler.class, "if (task.hasSlot)", "if (false)")),
                new Mutation(
                        "the slot is released as soon as the caller is notified",
                        "more operations are running than there are slots|the slot for critical.*",
                        Mutant.of(
                                OperationLifecycle.class,
                                "scheduler.dependencyResolver.onFailure(task, completion);",
                                "$0 scheduler.releaseSlot(task);")),
                new Mutation(
                        "the key is released as soon as the caller is notified",
                        "two operations hold the key.*",
                        Mutant.of(
                                OperationLifecycle.class,
                                "scheduler.dependencyResolver.onFailure(task, completion);",
                                "$0 scheduler.releaseKeys(task);")),
                new Mutation(
                        "the key is released while the caller's transaction is open",
                        "two operations hold the key.*",
                        Mutant.of(OperationScheduler.class, "task.awaitsTransaction = true;", "$0 releaseKeys(task);")),
                new Mutation(
                        "a nested operation takes a key that another operation holds",
                        "two operations hold the key.*",
                        Mutant.of(
                                OperationLifecycle.class,
                                "!scheduler.registry.queue.mayEnter(task, outer, thread)",
                                "false")),
                new Mutation(
                        "nested operations use the outermost operation's key concurrently",
                        "two operations hold the key.*",
                        Mutant.of(
                                OperationQueue.class,
                                "enclosing.isWithin(last)",
                                "enclosing.isWithin(last.outermostOperation())")),
                new Mutation(
                        "unknown dependencies and cycles are accepted",
                        "an unknown dependency was accepted|a cycle was accepted",
                        Mutant.of(
                                OperationScheduler.class, "String id = dependency.id();", "$0 if (true) return null;")),
                new Mutation(
                        "dependents are skipped even if they do not require success",
                        ".*does not require any dependency to succeed",
                        Mutant.of(
                                DependencyResolver.class,
                                "remainingEdges.removeIf(",
                                "for (OperationTask.DependencyEdge each : edges) skip(each, task, completion); $0")),
                new Mutation(
                        "only direct dependents of a failed operation are skipped",
                        ".* waits for .*",
                        Mutant.of(
                                DependencyResolver.class,
                                "pending.add(new SkipCause(edge.waiting(), next, next.cause(), next.completion()));",
                                "")),
                new Mutation(
                        "one finished dependency is enough to start",
                        ".* began before .*|.* began although .*",
                        Mutant.of(DependencyResolver.class, "--task.unmetDependencies == 0", "true")),
                new Mutation(
                        "a nested success is visible before the outer operation has finished",
                        ".* began before .*|.*did not succeed",
                        Mutant.of(
                                OperationScheduler.class,
                                "queue.releaseKeys(task); if (tryAdopt(task, completion))",
                                "queue.releaseKeys(task); if (false)")),
                new Mutation(
                        "an operation waits for itself",
                        ".*never finished",
                        Mutant.of(OperationWait.class, "aborted.complete(", "if (poolProblem != null) $0")),
                new Mutation(
                        "no execution slot is lent",
                        ".*never finished",
                        Mutant.of(OperationWait.class, "return search.borrower;", "return null;")),
                new Mutation(
                        "nested operations are undone in forward order",
                        ".*is undone out of order",
                        Mutant.of(
                                OperationRun.class,
                                "addAll(nested.rollbackStack.compensations)",
                                "addAll(nested.rollbackStack.compensations.reversed())")),
                new Mutation(
                        "a step that is undone after its transaction is not awaited",
                        "a rollback runs while a nested operation is still running.*|a key was not released",
                        Mutant.of(
                                OperationRun.class,
                                "return task.hasNested(other -> !other.awaitsTransaction)",
                                "$0 && false")),
                new Mutation(
                        "nested operations are not awaited",
                        ".+",
                        Mutant.of(
                                OperationRun.class,
                                "if (task.hasNested(other -> !other.awaitsTransaction)",
                                "$0 && false")),
                new Mutation(
                        "a late success replaces the reported outcome",
                        ".*was reported as .*, then .*",
                        Mutant.of(
                                OperationRun.class,
                                "return outcome;",
                                "return body == BodyOutcome.SUCCEEDED ? OperationOutcome.SUCCEEDED : outcome;")),
                new Mutation(
                        "the body is retried after the caller was notified",
                        "a body begins after its caller was notified.*",
                        Mutant.of(
                                OperationRun.class,
                                "Throwable thrown = ended.thrown();",
                                "$0 if (outcome != null && attempt <= options.retries()) return startNextAttempt();")),
                new Mutation(
                        "a timeout aborts a commit",
                        ".*was TIMED_OUT during its commit",
                        Mutant.of(
                                OperationRun.class,
                                "List<DueAction> tick(long now) {",
                                "$0 if (now >= bodyDeadline) commit.method = null;")),
                new Mutation(
                        "a cancellation aborts a commit",
                        ".*was CANCELLED during its commit",
                        Mutant.of(OperationRun.class, "if (!isUndecided() ||", "if (outcome != null ||")),
                new Mutation(
                        "a commit begins after a cancellation",
                        ".*commits after its caller was notified",
                        Mutant.of(
                                OperationRun.class,
                                "boolean beginCommit(Result method) {",
                                "$0 if (outcome != null) return true;")),
                new Mutation(
                        "a failed operation is not undone",
                        ".*was not undone",
                        Mutant.of(
                                OperationRun.class, "void addRollbackOf(OperationRun run) {", "$0 if (true) return;")),
                new Mutation(
                        "the rollback runs in the caller's transaction",
                        "a rollback runs in the transaction.*",
                        Mutant.of(OperationRun.class, "if (isInTransaction &&", "$0 !isInTransaction &&")),
                new Mutation(
                        "a success still counts after its transaction is rolled back",
                        ".*was not undone",
                        Mutant.of(OperationRun.class, "lateFailure = cause;", "")),
                new Mutation(
                        "the caller is notified more than once",
                        ".*was notified twice",
                        Mutant.of(OperationRun.class, "first = !isCallerNotified", "first = true")),
                new Mutation(
                        "a rollback starts while the body is still running",
                        "a rollback runs while.*",
                        Mutant.of(
                                OperationRun.class,
                                "return List.of(DueAction.NOTIFY_CALLER, DueAction.STOP_BODY);",
                                "((WalkOperation) task).earlyStep = onBodyExited(attempt, OperationWalk.decide((WalkOperation) task, new IllegalStateException()), now); $0")));
    }
}

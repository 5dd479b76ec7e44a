package io.coordination.journal;

import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One instance's connection to the journal tables. Calls take time, may fail, and may take effect even after a failure
 * was reported.
 */
record SimulatedJournal(JournalWalk walk, SimulatedInstance instance) implements Journal {

    /**
     * Simulates a missing database response. It has no stack trace, because a {@link JournalWalk} throws thousands of
     * these exceptions.
     */
    static final class NoResponseException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        NoResponseException() {
            super("no response", null, false, false);
        }
    }

    /** Runs a statement. Other tasks may run and faults may occur both before and after it. */
    <T> T call(String name, Object subject, Supplier<T> statement) {
        return call(name, subject, 20, statement);
    }

    /**
     * Runs a statement that may commit the success of an attempt. Most invariants matter only for such calls, so more
     * faults are injected.
     */
    <T> T callWithMoreFaults(String name, Object subject, Supplier<T> statement) {
        instance.ensureAlive();
        if (walk.shouldInjectFault(20)) {
            walk.injectFault(instance);
            instance.sleep(0);
        }
        return call(name, subject, 4, statement);
    }

    private <T> T call(String name, Object subject, int failureOneIn, Supplier<T> statement) {
        instance.yieldToScheduler();
        if (instance.isDisconnected()) {
            throw new NoResponseException();
        }
        Supplier<T> traced = () -> {
            T result = statement.get();
            walk.log(instance, name, subject, "->", result);
            return result;
        };
        if (walk.shouldInjectFault(failureOneIn)) {
            simulateLostResponse(() -> {
                Object unused = traced.get();
            });
            walk.log(instance, "gets no response to", name, subject);
            instance.yieldToScheduler();
            throw new NoResponseException();
        }
        T result = traced.get();
        instance.yieldToScheduler();
        return result;
    }

    private void simulateLostResponse(Runnable statement) {
        switch (walk.random.nextInt(4)) {
            case 0 -> walk.count("lost calls");
            case 1 -> {
                walk.count("lost answers");
                statement.run();
            }
            default -> {
                walk.count("late calls");
                walk.runDelayed(statement);
            }
        }
    }

    /**
     * Runs a poll. Most calls are polls, so they take no time and are not traced. They fail only if the instance is
     * disconnected.
     */
    private <T> T poll(Supplier<T> statement) {
        instance.ensureAlive();
        if (instance.isDisconnected()) {
            throw new NoResponseException();
        }
        return statement.get();
    }

    @Override
    public void renew(String owner, Duration lease) {
        instance.owner = owner;
        Supplier<Boolean> renewal = () -> walk.tables.renew(owner, lease);
        boolean unused = walk.shouldInjectFault(20) ? call("renew", "", renewal) : poll(renewal);
    }

    @Override
    public String begin(Intent intent, String owner) {
        return call("begin", List.of(intent.id(), intent.arguments()), () -> walk.tables.begin(intent, owner, "node"));
    }

    @Override
    public @Nullable String findStepId(String name, String operationId) {
        return call("find", operationId, () -> walk.tables.findStepWithId(name, operationId));
    }

    @Override
    public @Nullable End end(End end) {
        Supplier<End> insert = () -> walk.tables.end(end, instance.owner);
        boolean isVerdict = end.stepId().equals(Intent.stepIdOf(Intent.attemptIdOf(end.stepId()), 0));
        return isVerdict && end.isSuccess() ? callWithMoreFaults("end", end, insert) : call("end", end, insert);
    }

    @Override
    public boolean isEnding(String stepId) {
        return call("probe", stepId, () -> walk.tables.hasUncommittedEnd(stepId));
    }

    @Override
    public @Nullable Transaction transaction() {
        return instance.transaction.get();
    }

    @Override
    public @Nullable StoredStep step(String stepId) {
        return call("read", stepId, () -> walk.tables.step(stepId));
    }

    @Override
    public List<StoredStep> steps(String attempt) {
        return call("read all", attempt, () -> walk.tables.steps(attempt));
    }

    @Override
    public boolean replace(String rootId, Progress expected, Progress next) {
        return call("replace", List.of(rootId, next), () -> {
            boolean isReplaced = walk.tables.replace(rootId, expected, next);
            if (isReplaced && next.owner().isEmpty()) {
                walk.invariants.onOutcomeReported(Intent.attemptIdOf(rootId));
            }
            return isReplaced;
        });
    }

    @Override
    public void write(List<Change> changes) {
        boolean unused = call("write", changes, () -> walk.tables.write(changes));
    }

    @Override
    public List<String> attemptsHoldingLocks(Collection<Resource> locks) {
        return call("find under locks", locks, () -> walk.tables.attemptsHoldingLocks(locks));
    }

    /** Returns all due attempts at once, because a random walk never needs more than one page. */
    @Override
    public Map<String, String> due(Progress.State state, String owner, String after, int maximum) {
        return poll(() -> walk.tables.findDue(state, owner));
    }

    @Override
    public Statistics survey() {
        return poll(() -> new Statistics(Set.of(), 0, 0, 0));
    }

    @Override
    public List<String> stuck(int maximum) {
        return poll(walk.tables::findStuck);
    }

    @Override
    public boolean cleanUp() {
        boolean unused = poll(walk.tables::deleteOrphans);
        return !(walk.hasLongRetention && walk.hasFaultyRollbacks) && poll(walk.tables::deleteExpiredSteps);
    }
}

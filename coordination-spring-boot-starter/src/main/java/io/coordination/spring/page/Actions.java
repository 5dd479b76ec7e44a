package io.coordination.spring.page;

import io.coordination.causal.KeptDeadLetters;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Fence;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.RollbackReport;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.actuate.DeadLettersEndpoint;
import io.coordination.spring.actuate.DurableActions;
import io.coordination.spring.actuate.LockReleaseEndpoint;
import io.coordination.spring.actuate.Operator;
import io.coordination.spring.actuate.RunJobEndpoint;
import io.coordination.spring.actuate.StuckOperationsEndpoint;
import io.coordination.spring.internal.monitoring.PauseActions;
import io.coordination.spring.page.Snapshot.Action;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.ApplicationContext;

/**
 * Runs the actions that an operator requests from the dashboard on this instance.
 *
 * @param token a secret known only to users who can read the dashboard, so that another site cannot forge a request; null if
 *     actions are disabled
 * @param durable null if there is no durable topic, like {@code listenerPauses} and {@code timers}
 * @param stuck null if the application has excluded durable operations
 * @param jobs null if the application has excluded jobs, like {@code jobPauses}
 */
record Actions(
        ApplicationContext beans,
        DistributedLockManager locks,
        Timeline timeline,
        PageSettings settings,
        @Nullable String token,
        @Nullable DurableActions durable,
        @Nullable StuckOperationsEndpoint stuck,
        @Nullable RunJobEndpoint jobs,
        @Nullable PauseActions jobPauses,
        @Nullable PauseActions listenerPauses,
        @Nullable TimerSection timers) {
    static final String HOW_TO_ENABLE =
            "Set coordination.page.actions=true. Access to the endpoint coordinationpage must be"
                    + " unrestricted: check management.endpoint.coordinationpage.access and management.endpoints.access.";

    private static final Logger log = SanitizingLogger.named("io.coordination.page");
    private static final String UNKNOWN_ACTION = "Refused: there is no such action.";

    /** Runs the action and returns its outcome as a message for the operator. */
    String run(Action action, String user) {
        if (token == null) {
            return "Refused: actions are off on this instance. " + HOW_TO_ENABLE;
        }
        if (!MessageDigest.isEqual(
                token.getBytes(StandardCharsets.UTF_8), action.token().getBytes(StandardCharsets.UTF_8))) {
            return "Refused: the request is not from the current dashboard. Reload it.";
        }
        String entry = LogText.of(user + " requested " + action.action() + " of "
                + action.target().replace(Action.SEPARATOR, " ") + ".");
        log.warn("{}", entry);
        timeline.add(entry);
        Operator operator = new Operator(user);
        operator.audit(beans, "COORDINATION_ACTION", Map.of("action", action.action(), "target", action.target()));
        String target = action.target();
        return switch (action.action()) {
            case Action.RELEASE -> release(target, operator);
            case Action.STEP_DOWN -> stepDown(target);
            case Action.REDELIVER_IN_MEMORY ->
                new DeadLettersEndpoint(beans.getBean(KeptDeadLetters.class), beans, durable)
                        .giveAgain(target, null, operator)
                        .outcome();
            case Action.RETRY_IN_MEMORY_ROLLBACK -> retryRollback(Long.parseLong(target));
            case Action.RETRY_ROLLBACK ->
                stuck == null ? UNKNOWN_ACTION : stuck.retry(target, operator).outcome();
            case Action.RESOLVE ->
                stuck == null ? UNKNOWN_ACTION : stuck.resolve(target, operator).outcome();
            case Action.RUN_JOB ->
                jobs == null ? UNKNOWN_ACTION : jobs.run(target, operator).outcome();
            case Action.PAUSE_JOB -> outcomeOf(jobPauses, pauses -> pauses.pause(target, operator));
            case Action.RESUME_JOB -> outcomeOf(jobPauses, pauses -> pauses.resume(target, operator));
            case Action.PAUSE_LISTENER -> outcomeOf(listenerPauses, pauses -> pauses.pause(target, operator));
            case Action.RESUME_LISTENER -> outcomeOf(listenerPauses, pauses -> pauses.resume(target, operator));
            case Action.FIRE_TIMER -> timers == null ? UNKNOWN_ACTION : timers.fire(target);
            case Action.CANCEL_TIMER -> timers == null ? UNKNOWN_ACTION : timers.cancel(target);
            default ->
                durable == null
                        ? UNKNOWN_ACTION
                        : runDurable(action, durable, operator).outcome();
        };
    }

    private static String outcomeOf(@Nullable PauseActions pauses, Function<PauseActions, PauseActions.Result> action) {
        return pauses == null ? UNKNOWN_ACTION : action.apply(pauses).outcome();
    }

    private static DurableActions.Result runDurable(Action action, DurableActions durable, Operator operator) {
        String target = action.target();
        int separator = target.indexOf(Action.SEPARATOR);
        String idOrTopic = target.substring(0, Math.max(0, separator));
        String listener = target.substring(separator + 1);
        return switch (action.action()) {
            case Action.REDELIVER -> durable.redeliver(listener, idOrTopic, operator);
            case Action.REDELIVER_ALL -> durable.redeliver(target, null, operator);
            case Action.DISCARD -> durable.discard(listener, idOrTopic, operator);
            case Action.DISCARD_ALL -> durable.discard(target, null, operator);
            case Action.RETIRE -> durable.retire(idOrTopic, listener, operator);
            default -> new DurableActions.Result(0, UNKNOWN_ACTION);
        };
    }

    /** Finds the lease by its token, so that a request from a stale dashboard cannot revoke the lease of the next holder. */
    private String release(String nameAndToken, Operator operator) {
        List<Resource> matches = locks.locks().stream()
                .filter(lock -> lock.held() != null
                        && nameAndToken.equals(
                                lock.resource().name() + " " + lock.held().token()))
                .map(LockStatus::resource)
                .toList();
        if (matches.size() != 1) {
            return matches.isEmpty()
                    ? "That lease has already ended."
                    : "Refused: several leases have this token. Use /actuator/lockrelease.";
        }
        return new LockReleaseEndpoint(
                        locks,
                        beans.getBeanProvider(Fence.class).orderedStream().toList(),
                        beans,
                        settings.filter())
                .release(matches.get(0).name(), matches.get(0).key(), operator)
                .outcome();
    }

    private String stepDown(String group) {
        beans.getBean(InstanceCoordinator.class).stepDown(group);
        return "The leader is stepping down. Another instance will be elected.";
    }

    private String retryRollback(long number) {
        RollbackReport report = timeline.failedRollbacks.get(number);
        Operation<?> retry = report == null ? null : report.again();
        if (retry == null || !timeline.failedRollbacks.remove(number, report)) {
            return "That rollback was already retried.";
        }
        try {
            beans.getBean(AtomicOperationExecutor.class).execute(retry);
            return "The rollback succeeded.";
        } catch (InterruptedException | RuntimeException failure) {
            timeline.failedRollbacks.put(number, report);
            log.warn("The retried rollback failed.", failure);
            return "The rollback failed again: " + settings.display(failure);
        }
    }
}

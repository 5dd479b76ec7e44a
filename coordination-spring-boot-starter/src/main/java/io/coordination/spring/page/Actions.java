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
import io.coordination.spring.actuate.DurableOrders;
import io.coordination.spring.actuate.LockReleaseEndpoint;
import io.coordination.spring.actuate.Operator;
import io.coordination.spring.actuate.RunJobEndpoint;
import io.coordination.spring.actuate.StuckOperationsEndpoint;
import io.coordination.spring.page.Snapshot.Action;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.ApplicationContext;

/**
 * Carries out the orders of operators at this instance.
 *
 * @param token only readers of the page know it, so another site cannot forge an order; null if actions are off
 * @param durable null without a durable topic
 * @param stuck null if the application has excluded durable operations
 * @param jobs null if the application has excluded jobs
 */
record Actions(
        ApplicationContext beans,
        DistributedLockManager locks,
        Timeline timeline,
        PageSettings settings,
        @Nullable String token,
        @Nullable DurableOrders durable,
        @Nullable StuckOperationsEndpoint stuck,
        @Nullable RunJobEndpoint jobs) {
    static final String HOW_TO_ENABLE =
            "Set coordination.page.actions=true. Access to the endpoint coordinationpage must be"
                    + " unrestricted: check management.endpoint.coordinationpage.access and management.endpoints.access.";

    private static final Logger log = SanitizingLogger.named("io.coordination.page");
    private static final String UNKNOWN = "Refused: there is no such action.";

    /** Returns the outcome, for people. */
    String run(Action action, String user) {
        if (token == null) {
            return "Refused: actions are off at this instance. " + HOW_TO_ENABLE;
        }
        if (!MessageDigest.isEqual(
                token.getBytes(StandardCharsets.UTF_8), action.token().getBytes(StandardCharsets.UTF_8))) {
            return "Refused: the order is not from the present page. Load it again.";
        }
        String order = LogText.of(
                user + " ordered " + action.action() + " of " + action.target().replace(Action.SEPARATOR, " ") + ".");
        log.warn("{}", order);
        timeline.add(order);
        Operator operator = new Operator(user);
        operator.audit(beans, "COORDINATION_ACTION", Map.of("action", action.action(), "target", action.target()));
        return switch (action.action()) {
            case Action.RELEASE -> release(action.target(), operator);
            case Action.STEP_DOWN -> stepDown(action.target());
            case Action.GIVE_AGAIN ->
                new DeadLettersEndpoint(beans.getBean(KeptDeadLetters.class), beans, durable)
                        .giveAgain(action.target(), null, operator)
                        .outcome();
            case Action.UNDO_AGAIN -> undoAgain(Long.parseLong(action.target()));
            case Action.RETRY_ROLLBACK ->
                stuck == null ? UNKNOWN : stuck.retry(action.target(), operator).outcome();
            case Action.RESOLVE ->
                stuck == null
                        ? UNKNOWN
                        : stuck.resolve(action.target(), operator).outcome();
            case Action.RUN_JOB ->
                jobs == null ? UNKNOWN : jobs.run(action.target(), operator).outcome();
            default -> durable == null ? UNKNOWN : runDurable(action, durable, operator);
        };
    }

    private static String runDurable(Action action, DurableOrders orders, Operator operator) {
        String target = action.target();
        int separator = target.indexOf(Action.SEPARATOR);
        String subject = target.substring(0, Math.max(0, separator));
        String listener = target.substring(separator + 1);
        return switch (action.action()) {
            case Action.REDELIVER ->
                orders.redeliver(listener, subject, operator).outcome();
            case Action.REDELIVER_ALL ->
                orders.redeliver(target, null, operator).outcome();
            case Action.DISCARD -> orders.discard(listener, subject, operator).outcome();
            case Action.DISCARD_ALL -> orders.discard(target, null, operator).outcome();
            case Action.RETIRE -> orders.retire(subject, listener, operator).outcome();
            default -> UNKNOWN;
        };
    }

    /** By its token: a page that is some seconds old must not end the lease of the next holder. */
    private String release(String nameAndToken, Operator operator) {
        List<Resource> found = locks.locks().stream()
                .filter(lock -> lock.held() != null
                        && nameAndToken.equals(
                                lock.resource().name() + " " + lock.held().token()))
                .map(LockStatus::resource)
                .toList();
        if (found.size() != 1) {
            return found.isEmpty()
                    ? "That lease has ended already."
                    : "Refused: several leases have this token. Use /actuator/lockrelease.";
        }
        return new LockReleaseEndpoint(
                        locks,
                        beans.getBeanProvider(Fence.class).orderedStream().toList(),
                        beans)
                .release(found.get(0).name(), found.get(0).key(), operator)
                .outcome();
    }

    private String stepDown(String group) {
        Object unused = beans.getBean(InstanceCoordinator.class).stepDown(group);
        return "The leader ends its work. Then another instance leads.";
    }

    private String undoAgain(long number) {
        RollbackReport report = timeline.failedRollbacks.get(number);
        Operation<?> again = report == null ? null : report.again();
        if (again == null || !timeline.failedRollbacks.remove(number, report)) {
            return "That undo was repeated already.";
        }
        try {
            Object unused = beans.getBean(AtomicOperationExecutor.class).execute(again);
            return "It is undone.";
        } catch (InterruptedException | RuntimeException failure) {
            timeline.failedRollbacks.put(number, report);
            log.warn("The repeated rollback has failed.", failure);
            return "The undo has failed again: " + settings.shown(failure);
        }
    }
}

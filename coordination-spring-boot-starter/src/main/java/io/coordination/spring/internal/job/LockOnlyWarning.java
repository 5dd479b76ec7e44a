package io.coordination.spring.internal.job;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import java.util.List;
import org.slf4j.Logger;

/**
 * Warns once for each lock that a task of Spring's scheduler takes without being a job. Such a task can be any lambda,
 * so it is recognized by the stack of its thread. Thread-safe.
 */
public final class LockOnlyWarning {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    private static final List<String> SCHEDULER_FRAMES = List.of(
            "org.springframework.scheduling.support.",
            "org.springframework.scheduling.config.",
            "org.springframework.scheduling.concurrent.ReschedulingRunnable");

    /** Within a job or on a leader, the task already runs on one instance. */
    private static final List<String> COORDINATED_FRAMES =
            List.of("io.coordination.spring.job.ScheduledCalls.run", "io.coordination.election.");

    private final WarningLimit warnings = new WarningLimit();

    public void check(String lock, String remedy) {
        if (warnings.isUnused(lock) && isPlainTask() && warnings.once(lock)) {
            log.warn(
                    "A scheduled task takes the lock \"{}\", but is not a job. The lock keeps its runs apart, but each"
                            + " instance may run it for the same tick, and it has no history. {}",
                    lock,
                    remedy);
        }
    }

    private static boolean isPlainTask() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(frame -> frame.getClassName() + "." + frame.getMethodName())
                        .filter(name -> isOneOf(SCHEDULER_FRAMES, name) || isOneOf(COORDINATED_FRAMES, name))
                        .map(name -> isOneOf(SCHEDULER_FRAMES, name))
                        .reduce(Boolean::logicalAnd))
                .orElse(false);
    }

    private static boolean isOneOf(List<String> prefixes, String method) {
        return prefixes.stream().anyMatch(method::startsWith);
    }
}

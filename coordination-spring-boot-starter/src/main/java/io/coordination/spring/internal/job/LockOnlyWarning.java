package io.coordination.spring.internal.job;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.SchedulerRepository;
import org.slf4j.Logger;
import org.springframework.beans.factory.BeanFactory;

/**
 * Warns once for each lock that a scheduled task takes without being a job. Such a task can be any lambda, so it is
 * recognized by the stack of its thread. Thread-safe.
 */
public final class LockOnlyWarning {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    private static final List<String> SPRING_FRAMES = List.of(
            "org.springframework.scheduling.support.",
            "org.springframework.scheduling.config.",
            "org.springframework.scheduling.concurrent.ReschedulingRunnable");

    private static final List<String> JDK_FRAMES =
            List.of("java.util.concurrent.FutureTask.runAndReset", "java.util.TimerThread.");
    private static final List<String> QUARTZ_FRAMES = List.of("org.quartz.core.JobRunShell.");

    /** Within a job or on a leader, the task already runs on one instance. */
    private static final List<String> COORDINATED_FRAMES =
            List.of("io.coordination.spring.job.ScheduledCalls.run", "io.coordination.election.");

    private final WarningLimit warnings = new WarningLimit();

    /**
     * Under Quartz or a scheduler of the JDK, a minimum hold lets only one instance run a tick, and so does a cluster.
     *
     * @param beans null if they are unknown, so that Quartz may be clustered
     */
    public void check(String lock, Duration minimumHold, @Nullable BeanFactory beans, String remedy) {
        if (!warnings.isUnused(lock)) {
            return;
        }
        List<String> callers = callers();
        if (containsAny(callers, COORDINATED_FRAMES)) {
            return;
        }
        if (containsAny(callers, SPRING_FRAMES)) {
            warn(lock, remedy);
        } else if (minimumHold.isZero()
                && (containsAny(callers, JDK_FRAMES)
                        || (containsAny(callers, QUARTZ_FRAMES) && beans != null && !Quartz.isClustered(beans)))) {
            warn(
                    lock,
                    remedy + " To keep its scheduler, set a minimumHold (lockAtLeastFor in ShedLock) that is a little"
                            + " shorter than the time between two ticks.");
        }
    }

    private void warn(String lock, String remedy) {
        if (warnings.once(lock)) {
            log.warn(
                    "A scheduled task takes the lock \"{}\", but is not a job. The lock keeps its runs apart, but each"
                            + " instance may run it for the same tick, and it has no history. {}",
                    lock,
                    remedy);
        }
    }

    private static List<String> callers() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(frame -> frame.getClassName() + "." + frame.getMethodName())
                        .toList());
    }

    private static boolean containsAny(List<String> callers, List<String> prefixes) {
        return callers.stream().anyMatch(caller -> prefixes.stream().anyMatch(caller::startsWith));
    }

    /** Loaded only on a thread of Quartz. */
    private static final class Quartz {
        static boolean isClustered(BeanFactory beans) {
            return Stream.concat(
                            beans.getBeanProvider(Scheduler.class).stream(),
                            SchedulerRepository.getInstance().lookupAll().stream())
                    .anyMatch(Quartz::hasClusteredStore);
        }

        private static boolean hasClusteredStore(Scheduler scheduler) {
            try {
                return scheduler.getMetaData().isJobStoreClustered();
            } catch (SchedulerException unreachable) {
                return false;
            }
        }
    }
}

package io.coordination.spring.internal.job;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.spring.internal.annotation.MethodNames;
import io.coordination.spring.internal.lock.DeclaredLock;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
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

    private static final List<String> SCHEDULER_FRAMES = List.of(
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

    /** Warns within a task of Spring's scheduler. */
    public void check(String lock, String remedy) {
        if (warnings.isUnused(lock) && isTaskOf(SCHEDULER_FRAMES, callers())) {
            warn(lock, remedy);
        }
    }

    /** Also warns within a task of Quartz or the JDK, unless a minimum hold or a cluster lets only one instance run it. */
    public void check(DeclaredLock lock, Method method, BeanFactory beans) {
        if (!warnings.isUnused(lock.name())) {
            return;
        }
        List<String> callers = callers();
        if (isTaskOf(SCHEDULER_FRAMES, callers)) {
            warn(
                    lock.name(),
                    "Add @Scheduled to " + MethodNames.describe(method) + ", or schedule it with JobScheduler.");
        } else if (lock.options().minimumHold().isZero()
                && (isTaskOf(JDK_FRAMES, callers)
                        || (isTaskOf(QUARTZ_FRAMES, callers) && !Quartz.isClustered(beans)))) {
            warn(
                    lock.name(),
                    "Schedule " + MethodNames.describe(method) + " with @Scheduled or JobScheduler instead. To keep its"
                            + " scheduler, set a minimumHold that is a little shorter than the time between two ticks.");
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

    private static boolean isTaskOf(List<String> scheduler, List<String> callers) {
        return containsAny(callers, scheduler) && !containsAny(callers, COORDINATED_FRAMES);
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

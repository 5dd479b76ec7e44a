package io.coordination.spring.internal.job;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.FailureLog;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.springframework.util.ReflectionUtils;

/**
 * Passes the exceptions of one job to the error handler of Spring's scheduler. A scheduler does not expose its handler,
 * so each exception is thrown again in one of its tasks. Thread-safe.
 *
 * <p>Spring's default handler only logs, and gets no repetitions. It is recognized by rethrowing the exception. A
 * handler that an application sets does not do that, because it would end all repeating tasks.
 */
public final class JobErrors {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    private final String job;
    private final Function<Runnable, Future<?>> scheduler;
    private final FailureLog failures = new FailureLog(log);
    private final AtomicReference<@Nullable Future<?>> firstHandling = new AtomicReference<>();

    public JobErrors(String job, Function<Runnable, Future<?>> scheduler) {
        this.job = job;
        this.scheduler = scheduler;
    }

    public void handle(Throwable failure) {
        Future<?> first = firstHandling.get();
        if ((first == null || first.state() == Future.State.FAILED)
                && !failures.isFirst(Level.ERROR, "Failures of the job " + job, failure)) {
            log.debug("The job {} has failed.", job, failure);
            return;
        }
        try {
            firstHandling.compareAndSet(null, scheduler.apply(() -> ReflectionUtils.rethrowRuntimeException(failure)));
        } catch (RejectedExecutionException shuttingDown) {
            log.error("The job {} has failed.", job, failure);
        }
    }
}

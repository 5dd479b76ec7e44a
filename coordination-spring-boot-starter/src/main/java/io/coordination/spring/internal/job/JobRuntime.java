package io.coordination.spring.internal.job;

import io.coordination.job.JobRegistry;
import io.coordination.spring.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/** Starts the jobs. At a stop, it claims no further tick, waits for the running calls, and stores their outcomes. */
public record JobRuntime(
        JobRegistry jobs, JobThreads threads, ObjectProvider<ProgrammaticJobs> programmatic, ApplicationContext context)
        implements FeatureRuntime, ApplicationListener<ContextRefreshedEvent>, AutoCloseable {

    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

    @Override
    public void register(Lifecycles lifecycles) {
        CoordinationLifecycle ticks = lifecycles
                .add("Jobs", Phases.JOBS)
                .onEveryStart(jobs::resume)
                .keepAliveIf(() -> !jobs.names().isEmpty())
                .onPause(Lifecycles.immediately(jobs::stop))
                .onClosing(jobs::stop);
        // Spring's scheduler has no thread until a job first runs, so it does not keep the JVM alive
        jobs.addJobListener(job -> ticks.updateKeepAlive());
        lifecycles.add("JobThreads", Phases.JOB_THREADS).onStop(threads::whenIdle);
        lifecycles.add("JobOutcomes", Phases.JOURNAL).onStop(() -> Lifecycles.atMost(FLUSH_TIMEOUT, jobs.flush()));
    }

    /** Spring schedules annotated methods on the same event, with a listener that was registered earlier. */
    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext().equals(context)) {
            programmatic.ifAvailable(ProgrammaticJobs::start);
        }
    }

    @Override
    public void close() {
        threads.close();
    }
}

package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.job.ScheduledJobs;
import io.coordination.runtime.SanitizingLogger;
import java.util.Map;
import org.slf4j.Logger;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Lets an operator run a scheduled job on this instance. Each accepted request is logged and published as an audit
 * event of type {@value #AUDIT_TYPE}. Thread-safe.
 *
 * @hidden
 */
@Internal
@Endpoint(id = "runjob", defaultAccess = Access.NONE)
public final class RunJobEndpoint {

    static final String AUDIT_TYPE = "JOB_RUN_REQUESTED";

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    private final ScheduledJobs jobs;
    private final ApplicationEventPublisher events;

    public RunJobEndpoint(ScheduledJobs jobs, ApplicationEventPublisher events) {
        this.jobs = jobs;
        this.events = events;
    }

    /**
     * The result of the request.
     *
     * @hidden
     */
    public record Requested(boolean requested, String outcome) {}

    /** Requests a single unscheduled run, without waiting for it. */
    @WriteOperation
    public Requested run(String name, SecurityContext security) {
        try {
            jobs.runNow(name);
        } catch (IllegalArgumentException unknownJob) {
            return new Requested(
                    false,
                    "This instance has no job of this name. Check the name, or call an instance that has the job.");
        } catch (IllegalStateException paused) {
            return new Requested(false, "Refused: " + paused.getMessage());
        }
        Operator operator = Operator.of(security);
        log.warn("A run of the job {} was requested by {}.", name, operator.name());
        operator.audit(events, AUDIT_TYPE, Map.of("name", name));
        return new Requested(
                true,
                "The run is requested. It starts when no other run is in progress. The job's history will show its outcome.");
    }
}

package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.Internal;
import io.coordination.journal.DurableOperations;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.actuate.JournalReport.StuckRow;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.DatabaseCalls;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Lets an operator list, retry and resolve the stuck durable operations of all instances. A caller waits for at most 8
 * s, after which the action continues in the background. Each change is logged and published as an audit event of type
 * {@value #RETRY_AUDIT_TYPE} or {@value #RESOLVE_AUDIT_TYPE}. A database failure is reported as the outcome.
 * Thread-safe.
 *
 * @hidden
 */
@Internal
@Endpoint(id = "stuckoperations", defaultAccess = Access.NONE)
public final class StuckOperationsEndpoint {

    static final String RETRY_AUDIT_TYPE = "STUCK_OPERATION_RETRIED";
    static final String RESOLVE_AUDIT_TYPE = "STUCK_OPERATION_RESOLVED";

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    private static final String NOT_IN_USE =
            "This instance has no durable operation, so it does not read the journal. Call an instance that has one.";

    private final DurableOperations operations;
    private final ApplicationEventPublisher events;
    private final DataFilter filter;
    private final DatabaseCalls calls;

    /** @param hideData whether to omit operation ids, arguments and exception messages */
    public StuckOperationsEndpoint(DurableOperations operations, ApplicationEventPublisher events, boolean hideData) {
        this.operations = operations;
        this.events = events;
        this.filter = DataFilter.of(hideData);
        this.calls = new DatabaseCalls(filter, log);
    }

    /**
     * The stuck operations, or the reason why they cannot be listed.
     *
     * @param stuck the stuck operations, oldest first; absent if there is a problem
     * @hidden
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StuckOperations(
            @Nullable List<StuckRow> stuck, @Nullable String problem) {}

    /**
     * The result of an action.
     *
     * @param done whether the action succeeded; false while it is still running
     * @hidden
     */
    public record Result(boolean done, String outcome) {}

    /** @param limit the maximum number of rows, from 1 to 1,000; null for 100 */
    @ReadOperation
    @SuppressWarnings({"deprecation", "MultipleNullnessAnnotations"}) // Spring Boot 3 reads only Spring's @Nullable
    public StuckOperations list(@org.springframework.lang.Nullable @Nullable Integer limit) {
        int maxRows = CoordinationEndpoint.validateLimit(limit);
        if (!operations.isInUse()) {
            return new StuckOperations(null, NOT_IN_USE);
        }
        return calls.read(
                () -> new StuckOperations(
                        operations.stuck(
                                maxRows, (operation, arguments) -> filter.apply(StuckRow.of(operation, arguments))),
                        null),
                problem -> new StuckOperations(null, problem));
    }

    /**
     * Schedules the next rollback attempt to run immediately, without waiting for it.
     *
     * @param id the id of a row returned by {@link #list}
     */
    @WriteOperation
    public Result retry(String id, SecurityContext security) {
        Operator operator = Operator.of(security);
        return change(() -> {
            if (!operations.retry(id)) {
                return new Result(
                        false, "No stuck operation has this id, or it has just changed. Read the list again.");
            }
            audit(id, "retried", RETRY_AUDIT_TYPE, operator);
            return new Result(true, "The rollback is due now. The operation leaves the list when it is undone.");
        });
    }

    /**
     * Closes an operation without running its rollback.
     *
     * @param id the id of a row returned by {@link #list}
     */
    @DeleteOperation
    public Result resolve(String id, SecurityContext security) {
        Operator operator = Operator.of(security);
        return change(() -> {
            if (!operations.resolve(id)) {
                return new Result(
                        false,
                        "No stuck operation has this id, or a transaction of its instance is still open. Read the list again.");
            }
            audit(id, "marked as resolved", RESOLVE_AUDIT_TYPE, operator);
            return new Result(true, "The operation is marked as resolved. Its rollback will not run.");
        });
    }

    private Result change(Supplier<Result> action) {
        return operations.isInUse()
                ? calls.change(action, problem -> new Result(false, problem))
                : new Result(false, NOT_IN_USE);
    }

    private void audit(String id, String verb, String type, Operator operator) {
        log.warn("The stuck operation {} was {} at the request of {}.", id, verb, operator.name());
        operator.audit(events, type, Map.of("id", id));
    }
}

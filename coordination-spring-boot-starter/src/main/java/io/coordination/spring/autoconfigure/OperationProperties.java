package io.coordination.spring.autoconfigure;

import io.coordination.operation.OnAbandoned;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.Priority;
import io.coordination.operation.WhenDuplicate;
import io.coordination.operation.WhenFull;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code coordination.operations}, which configure the executor and the defaults for operations.
 *
 * @param concurrency Maximum number of operations that run concurrently. If greater than one, one slot is reserved for
 *     critical operations.
 * @param queueCapacity Maximum number of operations that may wait for an execution slot or for other operations.
 * @param reservedForCritical Number of queue slots reserved for critical operations. Defaults to a tenth of the
 *     capacity.
 * @param whenFull Whether a full queue rejects the operation, blocks the caller, or evicts an operation of lower
 *     priority.
 * @param offerTimeout Maximum time a caller waits for queue capacity with when-full=wait.
 * @param agingInterval Waiting time after which an operation gains one priority level; 0 makes priorities strict.
 * @param rememberedIds Number of finished operations whose ids are retained for resolving dependencies.
 * @param rememberFor How long the ids of finished operations are retained.
 * @param stallThreshold Time after which queued operations that make no progress are reported.
 * @param priority Default priority of an operation.
 * @param timeout Maximum time the body of an operation may take, measured from the time at which it gets an execution
 *     slot. Must not be 0 or exceed 365 days, which none stands for.
 * @param queueTimeout Maximum time an operation may wait for its turn, or none. Must not be 0.
 * @param deadline Maximum time from the submission of an operation to the end of its body, or none. Must not be 0. Unlimited by
 *     default.
 * @param interrupt Whether cancellation interrupts the body.
 * @param cancelGrace How long a cancelled body may keep running before it is considered abandoned.
 * @param onAbandoned Whether an abandoned body keeps its slot and key, only its key, or neither.
 * @param retries Number of times a body that throws an exception is retried without releasing its execution slot.
 * @param retryBackoff Delay before the first retry, doubled for each further retry; 0 for no delay.
 * @param rollbackTimeout Maximum duration of one rollback, including all its attempts. Must not be 0.
 * @param rollbackAttempts Total number of attempts for a rollback that throws an exception.
 * @param shutdown Behavior when the application shuts down.
 * @param durable Settings for the journal of durable operations.
 */
public record OperationProperties(
        @DefaultValue("256") int concurrency,
        @DefaultValue("1024") int queueCapacity,
        @Nullable Integer reservedForCritical,
        @DefaultValue("reject") WhenFull whenFull,
        @DefaultValue("10s") Duration offerTimeout,
        @DefaultValue("30s") Duration agingInterval,
        @DefaultValue("10000") int rememberedIds,
        @DefaultValue("10m") Duration rememberFor,
        @DefaultValue("60s") Duration stallThreshold,
        @DefaultValue("medium") Priority priority,
        @DefaultValue("30s") Duration timeout,
        @DefaultValue("30s") Duration queueTimeout,
        @Nullable Duration deadline,
        @DefaultValue("true") boolean interrupt,
        @DefaultValue("5s") Duration cancelGrace,
        @DefaultValue("hold") OnAbandoned onAbandoned,
        @DefaultValue("0") int retries,
        @DefaultValue("100ms") Duration retryBackoff,
        @DefaultValue("30s") Duration rollbackTimeout,
        @DefaultValue("3") int rollbackAttempts,
        @DefaultValue Shutdown shutdown,
        @NestedConfigurationProperty @DefaultValue DurableOperationProperties durable) {

    /** The name of the executor in meters and thread names. */
    static final String EXECUTOR_NAME = "operations";

    /**
     * The policy for operations when the application shuts down.
     *
     * @param timeout How long running operations may continue during shutdown before they are cancelled. Must not be 0.
     * @param runQueued Whether queued operations still run during shutdown. Critical operations always do.
     */
    public record Shutdown(
            @DefaultValue("20s") Duration timeout,
            @DefaultValue("false") boolean runQueued) {}

    /** {@return the default options for operations} */
    public OperationOptions options() {
        return new OperationOptions(
                priority,
                timeout,
                queueTimeout.equals(OperationOptions.LONGEST) ? null : queueTimeout,
                deadline,
                interrupt,
                cancelGrace,
                onAbandoned,
                retries,
                retryBackoff,
                rollbackTimeout,
                rollbackAttempts,
                WhenDuplicate.REJECT);
    }

    OperationExecutorBuilder builder() {
        OperationExecutorBuilder builder = new OperationExecutorBuilder()
                .name(EXECUTOR_NAME)
                .concurrency(concurrency)
                .queueCapacity(queueCapacity)
                .whenFull(whenFull)
                .offerTimeout(offerTimeout)
                .agingInterval(agingInterval)
                .remember(rememberedIds, rememberFor)
                .stallThreshold(stallThreshold)
                .shutDownTimeout(shutdown.timeout())
                .runQueuedAtShutDown(shutdown.runQueued())
                .defaultOptions(options());
        return reservedForCritical == null ? builder : builder.reservedForCritical(reservedForCritical);
    }
}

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
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code coordination.operations}: the executor, and the defaults of operations.
 *
 * @param concurrency Number of operations that run at a time. Of more than one, one turn is kept for critical operations.
 * @param queueCapacity Number of operations that may wait for their turn or for others.
 * @param reservedForCritical Places of the queue that only critical operations get. A tenth by default.
 * @param whenFull Whether a full queue rejects the operation, lets the caller wait, or evicts one of lower priority.
 * @param offerTimeout How long a caller waits for room, with when-full=wait.
 * @param agingInterval Waiting time that is worth one level of priority; 0 makes priorities strict.
 * @param rememberedIds Number of ended operations whose ids are remembered for dependencies.
 * @param rememberFor How long the ids of operations that are over are remembered.
 * @param stallThreshold Time after which queued operations that do not move are reported.
 * @param priority How urgent an operation is.
 * @param timeout How long the body of an operation may take from its turn, at most 365 days; it cannot be 0.
 * @param queueTimeout How long the turn of an operation may take to come; it cannot be 0. Without limit by default.
 * @param deadline How long an operation may take from its submission to the end of its body; it cannot be 0. Without limit by default.
 * @param interrupt Whether cancellation interrupts the body.
 * @param cancelGrace How long a cancelled body may still run before it counts as abandoned.
 * @param onAbandoned Whether an abandoned body keeps its slot and key, only its key, or neither.
 * @param retries How often a body that threw is tried again in the same turn.
 * @param retryBackoff Pause before the first retry, doubled before each further one; 0 for none.
 * @param rollbackTimeout How long one rollback may take, with all its attempts; it cannot be 0.
 * @param rollbackAttempts How often a rollback that throws is tried in all.
 * @param shutdown What happens when the application closes.
 * @param durable The journal of durable operations.
 */
public record OperationProperties(
        @DefaultValue("1") int concurrency,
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
        @Nullable Duration queueTimeout,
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

    @ConstructorBinding
    public OperationProperties {}

    /** With the defaults of durable operations. */
    public OperationProperties(
            int concurrency,
            int queueCapacity,
            @Nullable Integer reservedForCritical,
            WhenFull whenFull,
            Duration offerTimeout,
            Duration agingInterval,
            int rememberedIds,
            Duration rememberFor,
            Duration stallThreshold,
            Priority priority,
            Duration timeout,
            @Nullable Duration queueTimeout,
            @Nullable Duration deadline,
            boolean interrupt,
            Duration cancelGrace,
            OnAbandoned onAbandoned,
            int retries,
            Duration retryBackoff,
            Duration rollbackTimeout,
            int rollbackAttempts,
            Shutdown shutdown) {
        this(
                concurrency,
                queueCapacity,
                reservedForCritical,
                whenFull,
                offerTimeout,
                agingInterval,
                rememberedIds,
                rememberFor,
                stallThreshold,
                priority,
                timeout,
                queueTimeout,
                deadline,
                interrupt,
                cancelGrace,
                onAbandoned,
                retries,
                retryBackoff,
                rollbackTimeout,
                rollbackAttempts,
                shutdown,
                DurableOperationProperties.DEFAULTS);
    }

    /** The name of the executor in meters and in names of threads. */
    static final String EXECUTOR_NAME = "operations";

    /**
     * The policy for operations when the application closes.
     *
     * @param timeout How long running operations may go on when the application closes, before they are cancelled; it cannot be 0.
     * @param runQueued Whether queued operations still run when the application closes. Critical ones do in any case.
     */
    public record Shutdown(
            @DefaultValue("20s") Duration timeout,
            @DefaultValue("false") boolean runQueued) {}

    /** {@return the defaults of operations} */
    public OperationOptions options() {
        return new OperationOptions(
                priority,
                timeout,
                queueTimeout,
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

package io.coordination.journal;

import io.coordination.Internal;
import io.coordination.operation.AsyncOperationBody;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationBody;
import io.coordination.operation.OperationInterceptor;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A registered durable operation. It turns an argument and a body into an {@link Operation}, which can run on any
 * executor. Thread-safe.
 *
 * <pre>{@code
 * Receipt receipt = operations.execute(
 *         charge.of(order, context -> payments.charge(order, context.attemptId())).withId(order.id()));
 * }</pre>
 *
 * <p>A second call with the same id in the same transaction gets the result of the first. It is refused if the first
 * has failed, or belongs to an outer transaction that is still open. JPA entities in a result are flushed before it is
 * stored.
 */
public final class DurableOperation<A extends @Nullable Object, R extends @Nullable Object> {

    private final DurableDefinition definition;
    private final Function<A, List<@Nullable Object>> toArguments;
    private final JournalComponents components;

    DurableOperation(
            DurableDefinition definition,
            Function<A, List<@Nullable Object>> toArguments,
            JournalComponents components) {
        this.definition = definition;
        this.toArguments = toArguments;
        this.components = components;
    }

    /** Like {@link #of(Object, Operation)}, for a body that completes when it returns. */
    public Operation<R> of(A argument, OperationBody<R> body) {
        return of(argument, Operation.of(definition.name(), body));
    }

    /** Like {@link #of(Object, Operation)}, for a body that completes with the stage it returns. */
    public Operation<R> ofAsync(A argument, AsyncOperationBody<R> body) {
        return of(argument, Operation.ofAsync(definition.name(), body));
    }

    /**
     * Makes an operation durable and attaches the registered rollback. The argument is serialized immediately, so the
     * body may modify it. The id, key, locks and options may be set before or after this call.
     *
     * @throws DurableOperationException if the argument cannot be stored
     */
    public Operation<R> of(A argument, Operation<R> operation) {
        return of(argument, operation, "");
    }

    /**
     * Like {@link #of(Object, Operation)}, for a result that no other user may get.
     *
     * @param user identifies the user without revealing the name; empty if anyone may get the result
     * @hidden
     */
    @Internal
    public Operation<R> of(A argument, Operation<R> operation, String user) {
        List<@Nullable Object> arguments = toArguments.apply(argument);
        DurableRollback<List<@Nullable Object>> rollback = definition.rollback();
        CallArguments storedArguments;
        try {
            storedArguments = CallArguments.of(definition, arguments, operation.id() != null, user);
        } catch (DurableOperationException ex) {
            components.owner().refusedCount.increment();
            throw ex;
        }
        // Always attach a rollback, so that the executor keeps the lease and notifies the journal if the step is
        // discarded
        return operation
                .withInterceptor(new InterceptorFactory(storedArguments, components))
                .withRollback(context -> {
                    if (rollback != null) {
                        rollback.undo(arguments, context);
                    }
                });
    }

    private record InterceptorFactory(CallArguments arguments, JournalComponents components)
            implements OperationInterceptor.Factory {

        @Override
        public OperationInterceptor create(InterceptedCall call) {
            return new DurableCall(call, arguments, components);
        }

        @Override
        public boolean mayJoin(OperationInterceptor.Factory other) {
            return other instanceof InterceptorFactory(CallArguments earlier, var _)
                    && arguments.mayGetResultOf(earlier.user())
                    && !arguments.caller().hasOtherTenantThan(earlier.caller().tenant())
                    && earlier.fingerprint()
                            .get()
                            .exact()
                            .equals(arguments.fingerprint().get().exact());
        }

        @Override
        public boolean hasRollback() {
            return arguments.definition().rollback() != null;
        }
    }
}

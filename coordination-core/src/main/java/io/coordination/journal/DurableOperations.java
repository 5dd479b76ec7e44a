package io.coordination.journal;

import io.coordination.Internal;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.internal.StoredSuccesses;
import io.coordination.runtime.SanitizingLogger;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Operations that are undone even if their process dies. Each is written to a journal before its body runs. It then
 * succeeds, or its rollback runs at least once on some instance, or it is reported as {@linkplain #stuck stuck}.
 *
 * <pre>{@code
 * DurableOperation<Order, Receipt> charge = durable.define("charge", Order.class, Receipt.class)
 *         .rollback((order, context) -> payments.refund(context.attemptId()))
 *         .register();
 * }</pre>
 *
 * <p>No threads or database connections are used until an operation is registered. Thread-safe.
 */
public final class DurableOperations implements AutoCloseable {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");
    private static final Pattern ATTEMPT_ID = Pattern.compile("[0-9a-f]{32}");

    private final JournalComponents components;
    private final LockGuard guard;

    /** @hidden */
    @Internal
    public DurableOperations(JournalContext context) {
        Owner owner = new Owner(context);
        DefinitionRegistry definitions = new DefinitionRegistry();
        Takeover takeover = new Takeover(context, owner, definitions);
        Recovery recovery = new Recovery(context, owner, definitions, takeover);
        components = new JournalComponents(
                context, owner, definitions, new AttemptCloser(context, owner, recovery::poll), recovery);
        guard = new LockGuard(components, takeover);
    }

    /**
     * Starts defining an operation with one argument. Use {@code Void.class} as the result type if no result needs to
     * be stored.
     */
    public <A, R> DurableOperationBuilder<A, R> define(String name, Class<A> argumentType, Class<R> resultType) {
        @SuppressWarnings("unchecked") // the codec reads the declared type
        var arguments = new DurableOperationBuilder.Arguments<A>(
                List.of(argumentType), Collections::singletonList, values -> (A) values.get(0));
        return new DurableOperationBuilder<>(name, arguments, resultType, components);
    }

    /** Like {@link #define(String, Class, Class)}, for multiple arguments or generic types. */
    public <R extends @Nullable Object> DurableOperationBuilder<List<@Nullable Object>, R> define(
            String name, List<Type> argumentTypes, Type resultType) {
        var arguments = new DurableOperationBuilder.Arguments<List<@Nullable Object>>(
                List.copyOf(argumentTypes), ArrayList::new, values -> values);
        return new DurableOperationBuilder<>(name, arguments, resultType, components);
    }

    /**
     * Marks the running operation as successful within the calling thread's transaction, so that the journal record and
     * the application's changes are committed together. Call this last in a transaction begun by a synchronous body,
     * and return the same result from the body. Annotated methods do this automatically. It has no effect outside a
     * durable operation, or in a transaction that encloses the operation, where the success record is written when the
     * body returns.
     *
     * @throws DurableOperationException if an instance has taken over the operation; the transaction then cannot commit
     */
    public void succeedWithTransaction(@Nullable Object result) {
        InterceptedCall call = currentCall();
        if (call != null
                && call.interceptor() instanceof JournaledInterceptor journaled
                && !call.isAsync()
                && !call.isInTransaction()) {
            Journal.Transaction transaction = components.journal().transaction();
            if (transaction != null && transaction.canWrite()) {
                journaled.recordSuccessIn(transaction, result);
            }
        }
    }

    /**
     * Verifies that the operation running on the calling thread has not been taken over. The starter calls this method
     * before each commit. The journal is queried only if this process may have been considered dead.
     *
     * @throws DurableOperationException if an instance has taken over the operation
     */
    public void ensureNotAborted() {
        InterceptedCall call = currentCall();
        if (call != null && call.outermost().interceptor() instanceof JournaledInterceptor journaled) {
            journaled.attempt().ensureNotAborted();
        }
    }

    private @Nullable InterceptedCall currentCall() {
        InterceptedCall call = isInUse()
                ? InterceptedCall.of(
                        components.context().executor().get().current().orElse(null))
                : null;
        return call == null || call.isRollingBack() ? null : call;
    }

    /** {@return whether any operation is registered} */
    public boolean isInUse() {
        return !components.definitions().isEmpty();
    }

    /** {@return a stage that completes on the thread that registers the first operation} */
    public CompletionStage<?> whenInUse() {
        return components.definitions().firstAdded();
    }

    /** {@return the counts of durable operations that are exposed as metrics} Does not block. */
    public JournalStatus status() {
        boolean isCurrent = components.recovery().hasCurrentStatistics();
        Journal.Statistics statistics = components.recovery().latestStatistics();
        Owner owner = components.owner();
        return new JournalStatus(
                isCurrent,
                statistics.open(),
                statistics.stuck(),
                statistics.unknown(),
                owner.recoveredCount.sum(),
                owner.storedResultCount.sum(),
                owner.refusedCount.sum());
    }

    /**
     * {@return the stuck operations of all instances, oldest first} Like {@link #retry} and {@link #resolve}, this
     * method queries the database.
     */
    public List<StuckOperation> stuck(int maxResults) {
        return stuck(maxResults, (operation, arguments) -> operation);
    }

    /**
     * Like {@link #stuck(int)}, with the arguments as text. They may be sensitive.
     *
     * @hidden
     */
    @Internal
    public <T> List<T> stuck(int maxResults, BiFunction<StuckOperation, String, T> mapper) {
        return !isInUse()
                ? List.of()
                : components.journal().stuck(maxResults).stream()
                        .map(root -> findStuck(Intent.attemptIdOf(root)))
                        .filter(Objects::nonNull)
                        .map(attempt -> mapper.apply(StuckOperation.of(attempt), attempt.describeArguments()))
                        .toList();
    }

    /**
     * Schedules an immediate retry of a stuck operation's rollback. Returns false if there is no such operation or it
     * was changed concurrently.
     */
    public boolean retry(String id) {
        StoredAttempt stuck = findStuck(id);
        if (stuck == null) {
            return false;
        }
        Progress progress = stuck.root().progress();
        boolean isRescheduled = components.journal().replace(stuck.root().id(), progress, progress.retried());
        components.recovery().poll();
        return isRescheduled;
    }

    /**
     * Closes a stuck operation without running its rollbacks, after an operator has undone the work manually. This
     * releases its id and its locks. Returns false if there is no such operation or its owner's transaction may still
     * commit.
     */
    public boolean resolve(String id) {
        StoredAttempt stuck = findStuck(id);
        if (stuck == null || components.journal().end(End.abort(stuck.root().id(), "")) == null) {
            return false;
        }
        components.journal().write(components.context().readAttempt(id).closingChanges());
        log.warn(
                "The stuck operation {} was marked as resolved. Its rollback will not run.",
                stuck.root().intent().operationId());
        components.recovery().poll();
        return true;
    }

    private @Nullable StoredAttempt findStuck(String id) {
        if (!isInUse() || !ATTEMPT_ID.matcher(id).matches()) {
            return null;
        }
        StoredAttempt attempt = components.context().readAttempt(id);
        return attempt.isOpen() && !attempt.root().progress().problem().isEmpty() ? attempt : null;
    }

    /**
     * {@return the guard to register with the application's lock manager, which undoes the open operations of a lock's
     * previous holder}
     *
     * @hidden
     */
    @Internal
    public LeaseListener leaseGuard() {
        return guard;
    }

    /** @hidden */
    @Internal
    public @Nullable StoredSuccesses storedSuccesses() {
        return isInUse() ? new SuccessLookup(components.context(), components.definitions()) : null;
    }

    /** Starts recovering the operations of other processes. Call this once the rollbacks are able to run. */
    public void startRecovery() {
        components.recovery().start();
    }

    /** Stops recovering further operations. Recoveries in progress continue as operations of the executor. */
    public void stopRecovery() {
        components.recovery().stop();
    }

    /**
     * Marks the journal entries of successful operations as closed. If this method is not called, another instance
     * closes them.
     */
    public CompletableFuture<?> flush() {
        return components.attemptCloser().flush();
    }

    /**
     * Stops renewing this process's lease in the journal, so that other instances undo the operations that are still
     * open.
     */
    @Override
    public void close() {
        stopRecovery();
        components.attemptCloser().close();
        components.owner().close();
    }
}

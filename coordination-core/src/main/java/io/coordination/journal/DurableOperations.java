package io.coordination.journal;

import io.coordination.lock.LeaseGuard;
import io.coordination.operation.InterceptedCall;
import io.coordination.runtime.SanitizingLogger;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Operations that are undone even if their process dies. Each is written to a journal before its body runs. It then succeeds, or its rollback runs at
 * least once on some instance, or it is reported as {@linkplain #stuck stuck}.
 *
 * <pre>{@code
 * DurableOperation<Order, Receipt> charge = durable.define("charge", Order.class, Receipt.class)
 *         .rollback((order, context) -> payments.refund(order))
 *         .register();
 * }</pre>
 *
 * <p>It uses neither threads nor the database until an operation is registered. Threads: any.
 */
public final class DurableOperations implements AutoCloseable {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");
    private static final Pattern ATTEMPT = Pattern.compile("[0-9a-f]{32}");

    private final Parts parts;
    private final LockGuard guard;

    public DurableOperations(JournalContext context) {
        Owner owner = new Owner(context);
        Definitions definitions = new Definitions();
        Takeover takeover = new Takeover(context, owner, definitions);
        Recovery recovery = new Recovery(context, owner, definitions, takeover);
        parts = new Parts(context, owner, definitions, new Closings(context, owner, recovery::poll), recovery);
        guard = new LockGuard(parts, takeover);
    }

    /** Begins to describe an operation with one argument. The result type is {@code Void.class} if no result needs to be stored. */
    public <A, R> DurableOperationBuilder<A, R> define(String name, Class<A> argumentType, Class<R> resultType) {
        @SuppressWarnings("unchecked") // the codec reads the declared type
        var arguments = new DurableOperationBuilder.Arguments<A>(
                List.of(argumentType), Collections::singletonList, values -> (A) values.get(0));
        return new DurableOperationBuilder<>(name, arguments, resultType, parts);
    }

    /** As {@link #define(String, Class, Class)}, for several arguments or generic types. */
    public <R extends @Nullable Object> DurableOperationBuilder<List<@Nullable Object>, R> define(
            String name, List<Type> argumentTypes, Type resultType) {
        var arguments = new DurableOperationBuilder.Arguments<List<@Nullable Object>>(
                List.copyOf(argumentTypes), ArrayList::new, values -> values);
        return new DurableOperationBuilder<>(name, arguments, resultType, parts);
    }

    /**
     * Writes the success of the running operation in the calling thread's transaction, so that both are committed together. Call it last in a
     * transaction that a synchronous body has begun, and return the same result. Annotated methods do that themselves. It does nothing outside of a
     * durable operation, or in a transaction that was begun around the operation, which gets the success when the body returns.
     *
     * @throws DurableOperationException if an instance has taken the operation over; the transaction cannot commit then
     */
    public void succeedWithTransaction(@Nullable Object result) {
        InterceptedCall call = currentBody();
        if (call != null
                && call.interceptor() instanceof Journaled journaled
                && !call.isAsync()
                && !call.isInTransaction()) {
            Journal.Transaction transaction = parts.journal().transaction();
            if (transaction != null && transaction.canWrite()) {
                journaled.succeedIn(transaction, result);
            }
        }
    }

    /**
     * Checks the operation whose body the calling thread runs. The starter does that before each commit. It asks the journal only if this process
     * may have been taken for dead.
     *
     * @throws DurableOperationException if an instance has taken the operation over
     */
    public void ensureNotAborted() {
        InterceptedCall call = currentBody();
        if (call != null && call.outermost().interceptor() instanceof Journaled journaled) {
            journaled.attempt().ensureNotAborted();
        }
    }

    private @Nullable InterceptedCall currentBody() {
        InterceptedCall call = isInUse()
                ? InterceptedCall.of(parts.context().executor().get().current().orElse(null))
                : null;
        return call == null || call.isUndoing() ? null : call;
    }

    /** {@return whether any operation is registered} */
    public boolean isInUse() {
        return !parts.definitions().isEmpty();
    }

    /** {@return a stage that completes on the thread that registers the first operation} */
    public CompletionStage<?> whenInUse() {
        return parts.definitions().firstAdded();
    }

    /** {@return the numbers for meters} Does not block. */
    public JournalStatus status() {
        boolean isCurrent = parts.recovery().isSurveyCurrent();
        Journal.Survey survey = parts.recovery().lastSurvey();
        Owner owner = parts.owner();
        return new JournalStatus(
                isCurrent,
                survey.open(),
                survey.stuck(),
                survey.unknown(),
                owner.recovered.sum(),
                owner.storedResults.sum(),
                owner.refused.sum());
    }

    /** {@return the stuck operations of all instances, the oldest first} It asks the database, as the next two methods do. */
    public List<StuckOperation> stuck(int maximum) {
        return !isInUse()
                ? List.of()
                : parts.journal().stuck(maximum).stream()
                        .map(root -> findStuck(Intent.attemptOf(root)))
                        .filter(Objects::nonNull)
                        .map(StuckOperation::of)
                        .toList();
    }

    /** Makes the next try to undo a stuck operation due. Returns false if there is no such operation, or it has just changed. */
    public boolean retry(String id) {
        StoredAttempt stuck = findStuck(id);
        if (stuck == null) {
            return false;
        }
        Progress progress = stuck.root().progress();
        boolean isDue = parts.journal().replace(stuck.root().id(), progress, progress.retried());
        parts.recovery().poll();
        return isDue;
    }

    /**
     * Closes a stuck operation without its rollbacks, after an operator has undone the work. Its id and its locks are free again. Returns false if
     * there is no such operation, or if its owner's transaction may still commit.
     */
    public boolean resolve(String id) {
        StoredAttempt stuck = findStuck(id);
        if (stuck == null || parts.journal().end(End.abort(stuck.root().id(), "")) == null) {
            return false;
        }
        parts.journal().write(parts.context().read(id).closing());
        log.warn(
                "The stuck operation {} was marked as resolved. Its rollback will not run.",
                stuck.root().intent().operationId());
        parts.recovery().poll();
        return true;
    }

    private @Nullable StoredAttempt findStuck(String id) {
        if (!isInUse() || !ATTEMPT.matcher(id).matches()) {
            return null;
        }
        StoredAttempt attempt = parts.context().read(id);
        return attempt.isOpen() && !attempt.root().progress().problem().isEmpty() ? attempt : null;
    }

    /** {@return the guard for the application's lock manager} */
    public LeaseGuard leaseGuard() {
        return guard;
    }

    /** Begins to recover the operations of other processes. Call it when the rollbacks can run. */
    public void startRecovery() {
        parts.recovery().start();
    }

    /** Begins no more recoveries. Running ones are operations of the executor. */
    public void stopRecovery() {
        parts.recovery().stop();
    }

    /** Closes the rows of operations that have succeeded. Without it, another instance does that. */
    public CompletableFuture<?> flush() {
        return parts.closings().flush();
    }

    /** Stops renewing the lease, so that other instances undo the operations that are still open. */
    @Override
    public void close() {
        stopRecovery();
        parts.closings().close();
        parts.owner().close();
    }
}

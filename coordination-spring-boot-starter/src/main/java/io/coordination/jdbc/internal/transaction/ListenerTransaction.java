package io.coordination.jdbc.internal.transaction;

import io.coordination.causal.Inbox;
import io.coordination.causal.internal.HandlerInvocation;
import io.coordination.runtime.SanitizingLogger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The transaction that runs a listener and records its message as handled. The listener's own {@code @Transactional}
 * joins it, so it must be begun as that annotation says.
 *
 * @param manager the manager that the listener names, or null for the default one
 * @param commitsDespite tests whether a rule of the listener says that an exception does not cause a rollback
 */
public record ListenerTransaction(
        @Nullable PlatformTransactionManager manager,
        TransactionDefinition definition,
        Predicate<Throwable> commitsDespite) {

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");

    private static final ListenerTransaction DEFAULT =
            new ListenerTransaction(null, TransactionDefinition.withDefaults(), failure -> false);

    /** A message handler that declares its transaction. */
    public interface Declarer {
        ListenerTransaction transaction();
    }

    /** The work in the transaction. It returns whether the message was handled. */
    @FunctionalInterface
    public interface Work {
        boolean run(TransactionStatus status, Runnable listener);
    }

    /** Carries an exception out of the transaction, if it is checked or could be taken for a failure of the commit. */
    private static final class ListenerFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final Exception failure;

        ListenerFailure(Exception failure) {
            super(failure);
            this.failure = failure;
        }
    }

    public static ListenerTransaction of(Inbox.Handling handling) {
        return handling instanceof HandlerInvocation invocation && invocation.handler() instanceof Declarer declarer
                ? declarer.transaction()
                : DEFAULT;
    }

    /** Runs the work in a transaction with the given propagation. Throws the listener's exception unchanged. */
    public boolean execute(
            PlatformTransactionManager defaultManager,
            ListenerConnections connections,
            int propagation,
            Inbox.Handling handling,
            Work work)
            throws Exception {
        PlatformTransactionManager chosen = manager == null ? defaultManager : manager;
        if (chosen instanceof ConfigurableTransactionManager configurable) {
            TransactionTracker.attachTo(configurable);
        }
        DefaultTransactionDefinition effective = new DefaultTransactionDefinition(definition);
        effective.setPropagationBehavior(propagation);
        effective.setReadOnly(false);
        TransactionTemplate template = new TransactionTemplate(chosen, effective);
        try {
            if (!(handling instanceof HandlerInvocation invocation)) {
                return Boolean.TRUE.equals(
                        template.execute(status -> work.run(status, () -> callListener(handling, status))));
            }
            return connections.run(
                    chosen,
                    invocation,
                    beforeListener -> Boolean.TRUE.equals(template.execute(status -> work.run(status, () -> {
                        beforeListener.run();
                        invocation.precondition().run();
                        callListener(invocation.call(), status);
                    }))));
        } catch (ListenerFailure wrapped) {
            throw wrapped.failure;
        } catch (UnexpectedRollbackException rolledBack) {
            throw new UnexpectedRollbackException(
                    "The listener's transaction was marked as rollback-only, so its message counts as not handled."
                            + " Usually the listener has caught the exception of a @Transactional method. If that"
                            + " exception is an expected result, name it in noRollbackFor of that method.",
                    rolledBack);
        }
    }

    private void callListener(Inbox.Handling handling, TransactionStatus status) {
        try {
            handling.run();
        } catch (Exception failure) {
            if (!commitsDespite.test(failure) || status.isRollbackOnly()) {
                throw failure instanceof RuntimeException unchecked && !(failure instanceof UnexpectedRollbackException)
                        ? unchecked
                        : new ListenerFailure(failure);
            }
            log.warn(
                    "The listener {} has thrown an exception that its rules exclude from a rollback. Its transaction"
                            + " is committed, and its message counts as handled.",
                    definition.getName(),
                    failure);
        }
    }
}

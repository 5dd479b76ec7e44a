package io.coordination.jdbc.internal.transaction;

import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_HIBERNATE;
import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_JDBC;
import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_JPA;

import io.coordination.TransactionAbortedException;
import io.coordination.jdbc.internal.connection.ReplayCheck;
import io.coordination.jdbc.internal.dialect.TransactionState;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * A Spring transaction of the calling thread. Every feature asks here whether it runs inside a transaction, and how
 * that transaction has ended.
 *
 * <p>Spring calls {@code afterCommit} even if the database had already rolled the transaction back. So if work depends
 * on the outcome, this class asks the database just before the commit, and prevents such a commit. JPA flushes inside
 * its commit, so "just before" means after that flush.
 *
 * <p>A {@link TransactionTracker} creates the instance when the transaction begins. For a manager without a tracker,
 * the first caller creates it. Its checks then run in Spring's {@code beforeCommit}, and Spring's status is final.
 *
 * <p>Only the transaction's thread may use an instance, unless a method says otherwise.
 */
public final class ThreadTransaction {

    private static final ThreadLocal<@Nullable ThreadTransaction> INNERMOST = new ThreadLocal<>();

    /** The listener of a transaction's manager. */
    interface Tracker {

        /** Whether no other code can run between the checks of the transaction and the manager's commit. */
        boolean isLastBeforeCommit(ThreadTransaction transaction);

        /** Whether the tracker is sure to be told of the end, because no other listener can throw before it. */
        boolean isOnlyListener();

        /** Makes the manager report the error of its next commit. */
        void observeCommitErrors();
    }

    private enum Phase {
        RUNNING,
        /** The manager has begun to commit or to roll back. JPA may still flush. */
        COMPLETING,
        ENDED
    }

    private final @Nullable ThreadTransaction outer = innermost();
    private final Thread thread = Thread.currentThread();
    private final String name =
            Objects.requireNonNullElse(TransactionSynchronizationManager.getCurrentTransactionName(), "");
    private final boolean isReadOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();

    /** Null if the manager has no tracker. */
    private final @Nullable DefaultTransactionStatus status;

    /** Null for JTA, and for transactions of other resources than a database. */
    private final @Nullable TransactionConnection connection;

    private final @Nullable HibernateTransaction hibernate;
    final RollbackWatch rollbackWatch;
    final CommitOutcome commit = new CommitOutcome();

    private final Map<Object, Object> attributes = new HashMap<>(0);
    private final List<Runnable> commitActions = new ArrayList<>(0);
    private final Map<Object, Runnable> rowLockChecks = new LinkedHashMap<>(0);

    /** Registered when the transaction resumes, because Spring accepts them only for the innermost transaction. */
    private final List<TransactionSynchronization> pendingSynchronizations = new ArrayList<>(0);

    /** The tracker whose callbacks count, if the manager has several. */
    @Nullable
    Tracker tracker;

    private volatile Phase phase = Phase.RUNNING;
    private boolean isSuspended;
    private boolean isWatchedEvenIfReadOnly;

    /** Whether the manager has committed or rolled back, so that the connection has no work of this transaction. */
    boolean isEndConfirmed;

    private @Nullable LastStatements last;

    private @Nullable ReplayCheck replay;
    private volatile boolean isVerified;

    /** The reason why the transaction must not commit, which its caller has yet to receive. */
    private @Nullable RuntimeException failure;

    private ThreadTransaction(@Nullable DefaultTransactionStatus status) {
        this.status = status;
        this.hibernate = HAS_HIBERNATE && status != null ? HibernateTransaction.find(this::isSessionOfOuter) : null;
        this.connection = !HAS_JDBC
                ? null
                : status == null ? TransactionConnection.find() : TransactionConnection.of(status, hibernate);
        this.rollbackWatch = new RollbackWatch(isReadOnly ? null : connection, status != null);
    }

    static ThreadTransaction begin(@Nullable DefaultTransactionStatus status) {
        ThreadTransaction transaction = new ThreadTransaction(status);
        TransactionSynchronizationManager.registerSynchronization(transaction.new Lifecycle());
        INNERMOST.set(transaction);
        if (transaction.connection != null) {
            transaction.connection.afterBegin();
        }
        return transaction;
    }

    private boolean isSessionOfOuter(Object session) {
        return outer != null
                && (outer.hibernate != null && outer.hibernate.hasSession(session) || outer.isSessionOfOuter(session));
    }

    // ---- finding the transaction

    /**
     * Returns the innermost transaction that accepts callbacks, or null if there is none. Within an {@code afterCommit}
     * callback, that is the transaction that has just ended.
     */
    public static @Nullable ThreadTransaction current() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return null;
        }
        ThreadTransaction innermost = innermost();
        boolean isCurrent = innermost != null
                && !innermost.isSuspended
                && (innermost.phase != Phase.ENDED || innermost.connection == null || innermost.connection.isBound());
        return isCurrent ? innermost : begin(null);
    }

    /** Returns the innermost transaction if writes are still committed or rolled back with it, and otherwise null. */
    public static @Nullable ThreadTransaction open() {
        ThreadTransaction current = current();
        return current != null && current.isOpen() ? current : null;
    }

    /**
     * Whether the thread is bound to a transaction, which may have ended. Spring forgets an ended one after a method has
     * joined it, but still passes its connection to the next method.
     */
    public static boolean isOnThread() {
        ThreadTransaction innermost = innermost();
        return TransactionSynchronizationManager.isActualTransactionActive()
                || innermost != null && innermost.isConnectionBound();
    }

    /** Returns the open transaction in which statements on the data source take part, or null if there is none. */
    public static @Nullable ThreadTransaction on(DataSource dataSource) {
        ThreadTransaction current = current();
        if (current == null) {
            return null;
        }
        for (ThreadTransaction candidate = current; candidate != null; candidate = candidate.outer) {
            if (candidate.connection != null && candidate.connection.isBoundTo(dataSource)) {
                return candidate.isOpen() ? candidate : null;
            }
        }
        return current.isOpen() && TransactionConnection.takesPart(dataSource) ? current : null;
    }

    static @Nullable ThreadTransaction of(Object status) {
        ThreadTransaction innermost = innermost();
        return innermost != null && innermost.status == status ? innermost : null;
    }

    /** Returns the innermost transaction that is known to this class, even if it is suspended or has ended. */
    public static @Nullable ThreadTransaction innermost() {
        ThreadTransaction innermost = INNERMOST.get();
        // A tracker misses the end of a transaction if an earlier listener throws
        while (innermost != null && innermost.status != null && innermost.status.isCompleted()) {
            innermost = innermost.outer;
            INNERMOST.set(innermost);
        }
        return innermost;
    }

    void forget() {
        if (INNERMOST.get() == this) {
            INNERMOST.set(outer);
        }
        if (hibernate != null) {
            hibernate.stopObserving();
        }
    }

    // ---- state

    public boolean isOpen() {
        return phase == Phase.RUNNING || phase == Phase.COMPLETING && (hibernate == null || hibernate.isInProgress());
    }

    /**
     * Whether the calling thread would have to end this transaction, and so must not wait for it. Any thread may ask.
     */
    public boolean isOpenOnCallingThread() {
        return thread == Thread.currentThread() && isOpen();
    }

    /** Whether the manager has begun to commit or to roll back. Any thread may ask. */
    public boolean isCompleting() {
        return phase != Phase.RUNNING;
    }

    public String name() {
        return name;
    }

    public boolean isReadOnly() {
        return isReadOnly;
    }

    public boolean isInSavepoint() {
        return rollbackWatch.isInSavepoint();
    }

    /** Returns the part of this transaction that belongs to a running method, or null if the method has not declared one. */
    public @Nullable TransactionStatus statusOf(MethodInvocation method) {
        try {
            TransactionStatus declared = TransactionAspectSupport.currentTransactionStatus();
            // Spring names a status after its method, so any other name belongs to a caller
            String methodName = ClassUtils.getQualifiedMethodName(
                    method.getMethod(), AopUtils.getTargetClass(Objects.requireNonNull(method.getThis())));
            return declared.getTransactionName().equals(methodName) && declared.hasTransaction() ? declared : null;
        } catch (NoTransactionException begunByCode) {
            return null;
        }
    }

    /** Whether PostgreSQL refuses all further statements, because one has failed. */
    public boolean isAborted() {
        return connection != null && !connection.isUnused() && connection.isAborted(false);
    }

    /** Returns the transaction that was innermost when this one began, or null if there was none. */
    public @Nullable ThreadTransaction outer() {
        return outer;
    }

    /** Returns null for JTA, and for transactions of other resources than a database. */
    public @Nullable TransactionConnection connection() {
        return connection;
    }

    /** Whether statements can still reach this transaction, as they do within a transaction of another manager. */
    public boolean isConnectionBound() {
        return connection != null && connection.isBound();
    }

    /** Returns the object that a feature keeps for this transaction, and creates it on first use. */
    @SuppressWarnings("unchecked") // each key is used with one type
    public <T> T attribute(Object key, Function<ThreadTransaction, T> factory) {
        Object existing = attributes.get(key);
        if (existing != null) {
            return (T) existing;
        }
        T created = factory.apply(this);
        attributes.put(key, created);
        return created;
    }

    /** Writes the pending changes of JPA if the value contains entities, because that sets their versions and ids. */
    public void flushIfEntitiesIn(@Nullable Object value) {
        if (HAS_JPA
                && status != null
                && phase == Phase.RUNNING
                && !isReadOnly
                && (hibernate == null || hibernate.mayFlush())
                && EntitySearch.containsEntity(value)) {
            status.flush();
        }
    }

    public void register(TransactionSynchronization synchronization) {
        if (isSuspended) {
            pendingSynchronizations.add(synchronization);
        } else {
            TransactionSynchronizationManager.registerSynchronization(synchronization);
        }
    }

    // ---- the commit

    /** From now on, the commit fails if the database has rolled the transaction back on its own. */
    public void watch() {
        if (isOpen()) {
            rollbackWatch.start();
        }
    }

    /** Like {@link #watch()}, for work that is undone with the transaction even if that cannot write. */
    public void watchEvenIfReadOnly() {
        watch();
        isWatchedEvenIfReadOnly = true;
    }

    /**
     * Like {@link #watch()}, for a caller that has just written a row, which then serves as the marker. No other transaction may be able to store the same row.
     */
    public void watch(BooleanSupplier isRowStored) {
        rollbackWatch.start(isRowStored);
    }

    /**
     * {@linkplain #watch() Watches} a transaction that relies on the lock of a row. On MariaDB, MySQL and H2, a
     * statement such as {@code truncate} commits and so releases that lock. If that may have happened, the check runs
     * before the commit. It replaces an earlier check of the same row.
     */
    public void watchRowLock(Object row, Runnable check) {
        watch();
        rowLockChecks.put(row, check);
    }

    /** Makes the commit fail if the driver replays the transaction. Must precede each statement whose result matters. */
    public void refuseReplay() {
        if (replay == null && connection != null && connection.needsMarker()) {
            replay = connection.call(ReplayCheck::start);
        }
    }

    /**
     * Must be told of each failure of the starter's statements on a caller's connection. A driver may reconnect and go
     * on in a new transaction, so the one that has lost its connection must not commit, whoever catches the failure.
     */
    public static void onStatementFailure(Connection failed, Throwable failure) {
        for (ThreadTransaction owner = current(); owner != null; owner = owner.outer) {
            TransactionConnection own = owner.isOpen() ? owner.connection : null;
            if (own != null && !own.isUnused() && own.get().equals(failed)) {
                own.onFailure(failure);
            }
        }
    }

    /** Returns false if {@linkplain #watch() watching} cannot notice a rollback, as with JTA or an unknown database. */
    public boolean noticesRollbacks() {
        return connection != null && rollbackWatch.isReliable();
    }

    /**
     * Makes sure just before the commit that the server has not closed the connection. Otherwise, the outcome would be
     * unknown after a timeout of the server.
     */
    public void requireLiveConnection() {
        rollbackWatch.requireLiveConnection();
    }

    /** Runs the action just before the commit. If it throws, the transaction is rolled back. */
    public void beforeCommit(Runnable action) {
        if (commit.isSent()) {
            action.run();
        } else {
            commitActions.add(action);
        }
    }

    /** Whether JPA will flush after the manager's listeners have been told of the commit. */
    public boolean flushesInCommit() {
        return hibernate != null;
    }

    /**
     * Schedules statements for the round trip of the commit. The manager's own commit then sends nothing. The caller must know that the
     * connection {@linkplain io.coordination.jdbc.internal.dialect.Dialect#canPipeline can pipeline} them.
     *
     * @return false if other code could still run before the manager's commit, or another feature has that place
     */
    public boolean commitWith(LastStatements statements) {
        boolean isPossible = last == null
                && !commit.isSent()
                && connection != null
                && !isInSavepoint()
                && tracker != null
                && tracker.isLastBeforeCommit(this);
        if (isPossible) {
            last = statements;
        }
        return isPossible;
    }

    /**
     * Returns the exception to throw from within a flush. The flush of a commit would wrap the given one beyond
     * recognition, so the tracker throws that one again after the rollback.
     */
    public RuntimeException toFlushFailure(RuntimeException reason) {
        if (hibernate == null || phase == Phase.RUNNING) {
            return reason;
        }
        if (failure == null) {
            failure = reason;
        }
        return HibernateTransaction.toRollbackCause(reason);
    }

    @Nullable
    RuntimeException takeFailure() {
        RuntimeException reason = failure;
        failure = null;
        return reason;
    }

    /** Called when the manager is about to commit. */
    void prepareCommit() {
        RuntimeException reason = takeFailure();
        if (reason != null) {
            throw reason;
        }
        if (hibernate == null) {
            verifyAndSend();
            return;
        }
        hibernate.afterFlush(() -> {
            try {
                verifyAndSend();
                phase = Phase.ENDED;
            } catch (RuntimeException refusal) {
                throw toFlushFailure(refusal);
            }
        });
    }

    private void verifyAndSend() {
        requireConnection();
        TransactionState state = rollbackWatch.check();
        if (state == TransactionState.ROLLED_BACK || isReadOnly && isWatchedEvenIfReadOnly && isAborted()) {
            throw new TransactionAbortedException(name);
        }
        if (state == TransactionState.MAY_HAVE_COMMITTED) {
            rowLockChecks.values().forEach(Runnable::run);
        }
        // An action may add further actions
        for (int i = 0; i < commitActions.size(); i++) {
            commitActions.get(i).run();
        }
        requireConnection();
        ReplayCheck started = replay;
        if (started != null && started.query() != null) {
            Objects.requireNonNull(connection).call(jdbc -> {
                started.requireSameSession(jdbc);
                return jdbc;
            });
        }
        // Only the features that keep something for this transaction need its outcome
        if (tracker != null && !attributes.isEmpty()) {
            tracker.observeCommitErrors();
        }
        isVerified = rollbackWatch.isReliable();
        commit.markSent();
        LastStatements statements = last;
        if (statements != null) {
            try {
                Objects.requireNonNull(connection).commitWith(statements.statements());
            } catch (RuntimeException reason) {
                commit.onFailure(reason);
                throw statements.onFailure().apply(reason);
            }
        }
    }

    private void requireConnection() {
        if (connection != null && connection.loss != null) {
            throw new TransactionAbortedException(name, connection.loss);
        }
    }

    void markEnded() {
        phase = Phase.ENDED;
    }

    // ---- the outcome

    /** Whether the database was asked before the commit, so that Spring's {@code afterCommit} can be trusted. */
    boolean isVerified() {
        return isVerified;
    }

    /** Passes on the status that a synchronization has got, after {@linkplain CommitOutcome correcting} it. That may happen after the other synchronizations. */
    public void withRealStatus(int reportedStatus, IntConsumer action) {
        if (status == null || connection == null && commit.isSent()) {
            action.accept(reportedStatus);
        } else {
            commit.resolve(reportedStatus, tracker != null && tracker.isOnlyListener(), action);
        }
    }

    /** Runs before all other synchronizations, so that their {@code afterCommit} counts as outside the transaction. */
    private final class Lifecycle implements TransactionSynchronization, PriorityOrdered {

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void suspend() {
            isSuspended = true;
        }

        @Override
        public void resume() {
            isSuspended = false;
            pendingSynchronizations.forEach(TransactionSynchronizationManager::registerSynchronization);
            pendingSynchronizations.clear();
        }

        @Override
        public void savepoint(Object savepoint) {
            rollbackWatch.onSavepoint(savepoint);
        }

        @Override
        public void savepointRollback(Object savepoint) {
            rollbackWatch.onRollbackTo(savepoint);
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            if (status == null) {
                prepareCommit();
            }
        }

        /** Without a tracker, this is the last callback that is sure to run on the transaction's thread. */
        @Override
        public void beforeCompletion() {
            if (phase == Phase.RUNNING) {
                phase = Phase.COMPLETING;
            }
            forgetIfUntracked();
        }

        @Override
        public void afterCommit() {
            commit.markCommitted();
            isEndConfirmed = true;
            markEnded();
            forgetIfUntracked();
        }

        @Override
        public void afterCompletion(int completionStatus) {
            isEndConfirmed |= completionStatus != STATUS_UNKNOWN;
            if (completionStatus != STATUS_COMMITTED && connection != null) {
                connection.afterRollback();
            }
            // A JDBC manager commits a transaction that a callback has marked for rollback, but reports a rollback
            if (completionStatus == STATUS_ROLLED_BACK
                    && commit.isAwaitingResult()
                    && status != null
                    && status.isGlobalRollbackOnly()
                    && hibernate == null
                    && tracker != null
                    && tracker.isLastBeforeCommit(ThreadTransaction.this)) {
                commit.markCommitted();
            }
            markEnded();
            forgetIfUntracked();
        }

        private void forgetIfUntracked() {
            if (status == null) {
                forget();
            }
        }
    }
}

package io.coordination.spring.internal.fence;

import io.coordination.jdbc.internal.fence.FenceDatabase;
import io.coordination.jdbc.internal.fence.GrantRaiser;
import io.coordination.jdbc.internal.fence.TokenRaiser;
import io.coordination.jdbc.internal.fence.TransactionFence;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.lock.Lease;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.spring.internal.transaction.DeclaredTransactions;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.interceptor.TransactionAttribute;

/** Fences each transaction that begins under a fenced lease, or in which such a lease is acquired. Thread-safe. */
public final class FenceRuntime
        implements LeaseListener, MethodFencing, TransactionTracker.Participant, TransactionFence.Problems {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    /** Without a limit, a bulk job that begins a transaction for each of its locks would take quadratic time. */
    private static final int MAX_RETAINED_LEASES = 10;

    /**
     * Tells that an annotated method acquires a lease within its caller's transaction. It leaves the lease to that
     * transaction, whereas a lease from code may be released before the commit.
     *
     * @param isSuspended whether the method runs outside that transaction
     */
    private record MethodUse(ThreadTransaction transaction, boolean isSuspended) {}

    public final GrantRaiser grants = new GrantRaiser();

    private final Supplier<FenceDatabase> database;
    private final ListableBeanFactory beans;
    private final DeclaredTransactions transactions;
    private final Consumer<Lease> retainer;
    private final boolean isDefault;
    private final WarningLimit warnings = new WarningLimit();

    private volatile @Nullable TokenRaiser raiser;
    private volatile @Nullable Callers callers;

    /**
     * @param retainer keeps a lease until the thread's transaction has ended
     * @param isDefault whether all locks are fenced, in which case an unsupported database is no error
     */
    public FenceRuntime(
            Supplier<FenceDatabase> database, ListableBeanFactory beans, Consumer<Lease> retainer, boolean isDefault) {
        this.database = database;
        this.beans = beans;
        this.transactions = new DeclaredTransactions(beans);
        this.retainer = retainer;
        this.isDefault = isDefault;
    }

    @Override
    public void connect(Callers ofManager) {
        callers = ofManager;
    }

    /** Empty if the application has defined a lock manager of its own. */
    Optional<Callers> callers() {
        return Optional.ofNullable(callers);
    }

    TokenRaiser raiser() {
        TokenRaiser known = raiser;
        if (known == null) {
            known = new TokenRaiser(database.get(), grants);
            raiser = known;
        }
        return known;
    }

    @Override
    public void afterBegin(ThreadTransaction transaction) {
        List<FenceableLease> leases = callers().map(Callers::leasesOfThread).orElse(List.of());
        List<FenceableLease> retained = leases.size() <= MAX_RETAINED_LEASES
                ? List.of()
                : fenced(leases).stream().filter(FenceableLease::isRetained).toList();
        if (retained.size() > MAX_RETAINED_LEASES) {
            leases = leases.stream().filter(lease -> !lease.isRetained()).toList();
            if (!transaction.isReadOnly()) {
                warnOnce(
                        retained.get(0),
                        "does not fence a new transaction, because its method has returned, and an outer transaction keeps more than "
                                + MAX_RETAINED_LEASES
                                + " such locks. If the new transaction needs the lock, acquire it there again.");
            }
        }
        fence(transaction, leases, TransactionFence::beginUnder);
    }

    @Override
    public void beforeWork(List<FenceableLease> leases, boolean isAsync) {
        ThreadTransaction transaction = isAsync ? null : ThreadTransaction.open();
        MethodUse use =
                leases.getFirst().use() instanceof MethodUse given && given.transaction == transaction ? given : null;
        if (transaction == null || use != null && use.isSuspended) {
            raise(fenced(leases));
            return;
        }
        fence(transaction, leases, (fence, fenced) -> {
            List<FenceableLease> added = fence.join(fenced);
            if (use == null) {
                fence.expectRelease(added);
            } else {
                fence.watch();
            }
        });
    }

    private void raise(List<FenceableLease> fenced) {
        try {
            if (!fenced.isEmpty()) {
                raiser().beforeWork(fenced);
            }
        } catch (BeansException startingOrClosing) {
            log.debug(
                    "The database is not available yet, so the first transaction raises the token", startingOrClosing);
        }
    }

    /** Called before the starter reads entities again. */
    public void beforeRead(Connection connection) {
        List<FenceableLease> fenced = fenced(callers()
                .filter(any -> ThreadTransaction.current() == null)
                .map(Callers::leasesOfThread)
                .orElse(List.of()));
        if (!fenced.isEmpty()) {
            raiser().beforeRead(connection, fenced);
        }
    }

    private static List<FenceableLease> fenced(List<FenceableLease> leases) {
        List<FenceableLease> fenced = new ArrayList<>(leases);
        fenced.removeIf(lease -> !lease.isFenced());
        return fenced;
    }

    private void fence(
            ThreadTransaction transaction,
            List<FenceableLease> leases,
            BiConsumer<TransactionFence, List<FenceableLease>> add) {
        List<FenceableLease> fenced = fenced(leases);
        TransactionFence fence = fenced.isEmpty() ? null : TransactionFence.of(raiser(), transaction, this);
        if (fence != null) {
            add.accept(fence, fenced);
        } else if (!fenced.isEmpty()
                && !transaction.isReadOnly()
                && (transaction.flushesInCommit() || raiser().database.isUsedBy(transaction))) {
            onUnsupported(fenced.get(0));
        } else {
            raise(fenced);
        }
    }

    @Override
    public void beforeRelease(FenceableLease lease) {
        ThreadTransaction transaction = raiser == null ? null : ThreadTransaction.open();
        TransactionFence fence = transaction == null ? null : TransactionFence.of(raiser(), transaction, this);
        try {
            if (fence != null && !fence.tryRemove(lease)) {
                retainer.accept(lease);
            }
        } catch (RuntimeException lost) {
            log.debug("A transaction cannot keep its lease, so its commit fails", lost);
        }
    }

    @Override
    public void onUnsupported(Lease lease) {
        String problem =
                "cannot fence its transaction. That needs PostgreSQL, MariaDB or MySQL, or H2 with the fence table,"
                        + " and a transaction manager that exposes its connection. Check the fencing token yourself, and set"
                        + " fenced = false.";
        if (!isDefault) {
            throw new IllegalStateException("The lock " + lease.resource().name() + " " + problem);
        }
        warnOnce(lease, problem);
    }

    @Override
    public void onLateRouting(Lease lease) {
        warnOnce(
                lease,
                "has a transaction that chose its database after it began. That transaction could not wait for the"
                        + " delayed commit of an earlier holder. Choose the tenant before the transaction begins.");
    }

    private void warnOnce(Lease lease, String problem) {
        if (warnings.once(lease.resource().name() + problem)) {
            log.warn("The lock {} {} This is logged once.", lease.resource().name(), problem);
        }
    }

    // ---- annotated methods

    @Override
    public void validate(FencedMethod method, List<String> problems) {
        TransactionAttribute attribute = transactions.find(method.method(), method.targetClass());
        boolean writes = attribute != null && !attribute.isReadOnly();
        if (!writes && !method.isRequired()) {
            return;
        }
        String obstacle = findObstacle(method, attribute != null);
        if (obstacle != null) {
            method.reportObstacle(obstacle, problems);
        }
    }

    private @Nullable String findObstacle(FencedMethod method, boolean isTransactional) {
        if (method.isPublisher() || method.isCoroutine() && isTransactional) {
            return "reactive transactions cannot be fenced.";
        }
        if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length == 0) {
            return "only JDBC and JPA transactions can be fenced, and there is no DataSource.";
        }
        if (callers().isEmpty()) {
            return "only the starter's own DistributedLockManager fences transactions.";
        }
        return raiser().database.findObstacle();
    }

    @Override
    public Supplier<@Nullable Object> describeUse(Method method, Class<?> targetClass) {
        TransactionAttribute attribute = transactions.find(method, targetClass);
        boolean suspends = attribute != null && DeclaredTransactions.suspendsCallers(attribute);
        return () -> {
            ThreadTransaction ofCaller = ThreadTransaction.open();
            return ofCaller == null ? null : new MethodUse(ofCaller, suspends);
        };
    }
}

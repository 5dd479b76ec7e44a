package io.coordination.spring.internal.fence;

import io.coordination.annotation.WithLock;
import io.coordination.jdbc.internal.transaction.TransactionConnection;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.Resource;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.fence.LockedProgram.Action;
import io.coordination.spring.internal.fence.LockedProgram.Locked;
import io.coordination.spring.internal.fence.LockedProgram.Step;
import io.coordination.spring.internal.fence.LockedProgram.Transaction;
import io.coordination.spring.internal.transaction.Entities.Account;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** One run of a {@link LockedProgram}, on an account of its own. */
final class ProgramRun {

    static final Executor NEW_THREAD =
            task -> Workers.newThread("program", task).start();

    private static final int BRIEF_KEY = 2;

    enum Locking {
        PLAIN,
        FENCED
    }

    static class Annotated {

        @WithLock(name = "program", key = "#p0")
        public void run(String key, Runnable body) {
            body.run();
        }
    }

    final long account;

    /** Whether the latest lock was also used by another transaction, since the current one began. */
    volatile boolean mayHaveOldSnapshot;

    private final Shop shop;
    private final Server server;
    private final Locking locking;
    private final ProgramWriter writer;
    private final DistributedLockManager locks;
    private final Map<Integer, ReentrantLock> plainLocks = new ConcurrentHashMap<>();
    private final Deque<Set<Integer>> keysOfOtherTransactions = new ArrayDeque<>();
    private final List<Object> results = new ArrayList<>();
    private final AtomicInteger writes = new AtomicInteger();
    private boolean hasDeposited;
    private int openSavepoints;

    ProgramRun(Shop shop, Server server, Locking locking, ProgramWriter writer) {
        this.writer = writer;
        this.shop = shop;
        this.server = server;
        this.locking = locking;
        this.locks = shop.bean(DistributedLockManager.class);
        this.account = shop.createAccount();
    }

    Resource resource(int key) {
        return Resource.of("program", account + "/" + key);
    }

    /** Returns what the program has seen, and then the committed rows. */
    List<Object> run(List<Step> program) {
        program.forEach(this::perform);
        results.add(shop.committedBalance(account));
        results.add(shop.outside.queryForList(
                "select name from tag where account = ? order by name", Integer.class, account));
        return results;
    }

    /** Each deposit leaves a negative tag. */
    int countLostUpdates() {
        return shop.outside
                        .queryForList("select 1 from tag where account = ? and name < 0", account)
                        .size()
                - shop.committedBalance(account);
    }

    void deposit(Shop instance, Runnable afterRead) {
        instance.inTransaction(() -> {
            instance.deposit(account, afterRead);
            instance.jdbc.update("insert into tag values (?, ?)", account, -writes.incrementAndGet());
        });
    }

    private void perform(Step step) {
        if (step instanceof Transaction transaction) {
            template(transaction.propagation()).executeWithoutResult(status -> {
                boolean isSeparate = status.isNewTransaction() || !status.hasTransaction();
                if (isSeparate) {
                    keysOfOtherTransactions.push(new HashSet<>());
                }
                int savepoints = status.hasSavepoint() ? 1 : 0;
                openSavepoints += savepoints;
                transaction.body().forEach(this::perform);
                openSavepoints -= savepoints;
                if (isSeparate) {
                    keysOfOtherTransactions.pop();
                }
                if (transaction.fails()) {
                    status.setRollbackOnly();
                }
            });
        } else if (step instanceof Locked locked) {
            noteUse(locked.key());
            lock(locked, () -> locked.body().forEach(this::perform));
        } else {
            act((Action) step);
        }
    }

    private void noteUse(int key) {
        mayHaveOldSnapshot = !keysOfOtherTransactions.isEmpty()
                && keysOfOtherTransactions.getFirst().contains(key);
        keysOfOtherTransactions.stream().skip(key == BRIEF_KEY ? 0 : 1).forEach(keys -> keys.add(key));
    }

    private void act(Action action) {
        hasDeposited |= action == Action.DEPOSIT || action == Action.SPLIT_DEPOSIT;
        switch (action) {
            case READ ->
                results.add(
                        shop.usesJpa()
                                ? shop.entities().find(Account.class, account).visits
                                : shop.jdbc.queryForObject(
                                        "select visits from account where id = ?", Integer.class, account));
            case WRITE -> write();
            case INSPECT_SESSION -> shop.inTransaction(this::inspectSession);
            case WRITE_AFTER_COMMIT ->
                shop.inTransaction(() ->
                        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                            @Override
                            public void afterCommit() {
                                template(Propagation.REQUIRES_NEW).executeWithoutResult(status -> write());
                            }
                        }));
            case BRIEF_LOCK -> {
                if (shop.usesJpa() && TransactionSynchronizationManager.isActualTransactionActive()) {
                    shop.entities().flush();
                }
                Locked brief = new Locked(BRIEF_KEY, false, List.of());
                perform(brief);
                // A transaction with a batch keeps the lock
                if (!writer.isBuffered()) {
                    onOtherThread(() -> lock(brief, () -> shop.inTransaction(this::write)));
                }
            }
            case WORKER -> {
                Optional<Lease> lease = locks.current();
                onOtherThread(() -> {
                    Optional<LeaseFrame> frame = lease.map(Lease::enter);
                    shop.inTransaction(this::write);
                    frame.ifPresent(LeaseFrame::close);
                });
            }
            case IMPLICIT_COMMIT -> {
                // It would commit a deposit unfenced, and remove Spring's savepoints
                if (!hasDeposited && openSavepoints == 0 && server != Server.POSTGRESQL) {
                    shop.jdbc.execute("truncate table coupon");
                }
            }
            case CAUGHT_ERROR -> shop.inTransaction(this::catchError);
            case DEPOSIT -> deposit(shop, () -> {});
            case SPLIT_DEPOSIT -> {
                TransactionTemplate readOnly = template(Propagation.REQUIRED);
                readOnly.setReadOnly(true);
                Integer balance = readOnly.execute(status ->
                        shop.jdbc.queryForObject("select balance from account where id = ?", Integer.class, account));
                shop.inTransaction(() -> {
                    shop.jdbc.update("update account set balance = ? + 1 where id = ?", balance, account);
                    shop.jdbc.update("insert into tag values (?, ?)", account, -writes.incrementAndGet());
                });
            }
        }
    }

    private void inspectSession() {
        results.add(
                TransactionConnection.isUnusedLazyProxy(DataSourceUtils.getConnection(shop.bean(DataSource.class))));
        if (server != Server.POSTGRESQL) {
            shop.jdbc.execute("do last_insert_id(7)");
            lock(new Locked(BRIEF_KEY + results.size(), true, List.of()), () -> {});
            results.add(shop.jdbc.queryForObject("select last_insert_id()", Long.class));
        }
    }

    private void catchError() {
        shop.jdbc.execute("savepoint attempt");
        try {
            shop.jdbc.update("insert into account (id, balance) values (?, -1)", Shop.newId());
        } catch (DataAccessException expected) {
            shop.jdbc.execute(server == Server.POSTGRESQL ? "rollback to savepoint attempt" : "do 0");
        }
    }

    private void write() {
        writer.mapper().insert(account, writes.incrementAndGet());
    }

    private void lock(Locked step, Runnable body) {
        if (locking == Locking.PLAIN) {
            ReentrantLock plain = plainLocks.computeIfAbsent(step.key(), key -> new ReentrantLock());
            plain.lock();
            try {
                body.run();
            } finally {
                plain.unlock();
            }
        } else if (step.isAnnotated()) {
            shop.bean(Annotated.class).run(resource(step.key()).key(), body);
        } else {
            shop.locked(resource(step.key()), body);
        }
    }

    private TransactionTemplate template(Propagation propagation) {
        TransactionTemplate template = shop.transaction(TransactionDefinition.ISOLATION_DEFAULT);
        template.setPropagationBehavior(propagation.value());
        return template;
    }

    static void onOtherThread(Runnable task) {
        CompletableFuture.runAsync(task, NEW_THREAD)
                .orTimeout(20, TimeUnit.SECONDS)
                .join();
    }
}

package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockedWorkListener;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.spring.adapter.CoordinationLockProvider;
import io.coordination.spring.adapter.CoordinationLockRegistry;
import io.coordination.spring.fresh.FreshDataAutoConfiguration;
import io.coordination.spring.internal.jpa.Model.Wallet;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Tests each way of acquiring a lock, in a request that has already read a wallet. */
@ExtendWith(Bank.CloseApplications.class)
@Tag("integration")
class LockEntryPointTests {

    private final Bank bank = Bank.forDatabase(Database.POSTGRESQL);

    private interface LockInvoker {
        void run(Bank bank, long id, Runnable work) throws Exception;
    }

    @SuppressWarnings({"try", "ImmutableEnumChecker"})
    enum EntryPoint {
        ANNOTATION((bank, id, work) -> bank.service.runLocked(id, work)),
        ANNOTATED_OPERATION((bank, id, work) -> bank.service.operation(id, work)),
        RUN((bank, id, work) -> bank.locks.run(resource(id), lease -> work.run())),
        CALL((bank, id, work) -> bank.locks.call(resource(id), LockOptions.defaults(), lease -> {
            work.run();
            return true;
        })),
        ACQUIRE((bank, id, work) -> {
            try (Lease lease = bank.locks.acquire(resource(id))) {
                work.run();
            }
        }),
        TRY_ACQUIRE((bank, id, work) -> {
            try (Lease lease =
                    bank.locks.tryAcquire(resource(id), LockOptions.defaults()).orElseThrow()) {
                work.run();
            }
        }),
        ENTER((bank, id, work) -> {
            try (Lease lease = bank.locks
                            .acquireAsync(resource(id), LockOptions.defaults())
                            .get();
                    LeaseFrame frame = lease.enter()) {
                work.run();
            }
        }),
        SHEDLOCK((bank, id, work) -> {
            SimpleLock lock = new CoordinationLockProvider(bank.locks)
                    .lock(new LockConfiguration(Instant.now(), "wallet-" + id, Duration.ofMinutes(1), Duration.ZERO))
                    .orElseThrow();
            try {
                work.run();
            } finally {
                lock.unlock();
            }
        }),
        LOCK_REGISTRY((bank, id, work) -> {
            Lock lock = new CoordinationLockRegistry(bank.locks, "wallet").obtain(String.valueOf(id));
            lock.lock();
            try {
                work.run();
            } finally {
                lock.unlock();
            }
        }),
        EXECUTED_OPERATION((bank, id, work) -> executor(bank).execute(operation(id, work))),
        SUBMITTED_OPERATION(
                (bank, id, work) -> executor(bank).submit(operation(id, work)).await());

        private final LockInvoker invoker;

        EntryPoint(LockInvoker invoker) {
            this.invoker = invoker;
        }
    }

    private static Resource resource(long id) {
        return Resource.of("wallet", String.valueOf(id));
    }

    private static AtomicOperationExecutor executor(Bank bank) {
        return bank.application.getBean(AtomicOperationExecutor.class);
    }

    private static Operation<Boolean> operation(long id, Runnable work) {
        return Operation.of("deposit", context -> {
                    work.run();
                    return true;
                })
                .withLock(resource(id), LockOptions.defaults());
    }

    @ParameterizedTest
    @EnumSource
    void depositSeesPreviousHoldersChange(EntryPoint entryPoint) throws Exception {
        long id = bank.wallet();
        bank.runInRequest(() -> {
            bank.findWallet(id);
            bank.withCommittedWallet(id, wallet -> wallet.balance = 10);
            entryPoint.invoker.run(bank, id, () -> bank.inTransaction(() -> bank.findWallet(id).balance++));
        });
        bank.withCommittedWallet(id, wallet -> assertThat(wallet.balance).isEqualTo(11));
    }

    @Test
    void leaderSeesDataCommittedBeforeItsTerm() throws Exception {
        long id = bank.wallet();
        bank.runInRequest(() -> {
            InstanceCoordinator coordinator = bank.application.getBean(InstanceCoordinator.class);
            coordinator.pause().toCompletableFuture().get();
            Wallet wallet = bank.findWallet(id);
            bank.withCommittedWallet(id, other -> other.balance = 10);
            coordinator.start();
            await().atMost(Duration.ofMinutes(1)).until(() -> coordinator.isLeader("bank"));
            coordinator.callAsLeader("bank", term -> assertThat(wallet.balance).isEqualTo(10));
        });
    }

    @Test
    void concurrentRequestsOnExhaustedPoolLoseNoDeposit() throws Exception {
        long id = bank.wallet();
        int requests = bank.pool.getMaximumPoolSize();
        CyclicBarrier readBarrier = new CyclicBarrier(requests);
        Callable<Boolean> deposit = () -> {
            bank.runInRequest(() -> {
                bank.findWallet(id);
                readBarrier.await(1, TimeUnit.MINUTES);
                bank.service.runLocked(id, () -> bank.findWallet(id).balance++);
            });
            return true;
        };
        ExecutorService clients = Executors.newFixedThreadPool(requests);
        try {
            for (Future<Boolean> result : clients.invokeAll(Collections.nCopies(requests, deposit))) {
                result.get();
            }
        } finally {
            clients.shutdown();
        }
        bank.withCommittedWallet(id, wallet -> assertThat(wallet.balance).isEqualTo(requests));
    }

    @Test
    void reentrantLockRunsNoQueries() throws Exception {
        long id = bank.wallet();
        bank.runInRequest(() -> bank.service.runLocked(id, () -> {
            bank.findWallet(id);
            bank.statements.clear();
            bank.service.runLocked(id, () -> assertThat(bank.statements).isEmpty());
        }));
    }

    @Test
    void listenersAreAbsentWithoutJpaAndMyBatis() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(FreshDataAutoConfiguration.class))
                .withClassLoader(new FilteredClassLoader("jakarta.persistence", "org.mybatis"))
                .run(context -> assertThat(context.getBeansOfType(LockedWorkListener.class))
                        .containsOnlyKeys("coordinationTransactionSnapshots"));
    }
}

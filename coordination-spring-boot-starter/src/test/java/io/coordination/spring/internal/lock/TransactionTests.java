package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("aop")
@Tag("integration")
public class TransactionTests {

    private static final Resource SALE = Resource.named("sale");

    @Test
    void lockEnclosesTheTransaction() {
        LockContext.withDatabaseAnd(TransactionAdviceFirstConfiguration.class, Probe.class, SalesService.class)
                .run(app -> {
                    SalesService sales = prepareSales(app);
                    DistributedLockManager locks = app.getBean(DistributedLockManager.class);
                    List<Resource> heldAtCompletion = new ArrayList<>();
                    sales.sellWithProbedKey(() ->
                            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                                @Override
                                public void afterCompletion(int status) {
                                    locks.locks().forEach(lock -> heldAtCompletion.add(lock.resource()));
                                }
                            }));
                    assertThat(heldAtCompletion).containsExactly(Resource.of("probed", "before the transaction"));
                });
    }

    @Test
    void transactionUnderLostLeaseIsNotCommitted() {
        LockContext.withDatabaseAnd(OffsetTimeSource.class, SalesService.class).run(app -> {
            SalesService sales = prepareSales(app);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            assertThatThrownBy(() -> sales.sellWithShortLease(
                            () -> time.expire(locks.current().orElseThrow())))
                    .isInstanceOf(LeaseLostException.class);
            assertThat(sales.countSales()).isZero();
        });
    }

    @Test
    void everyEnclosingLeaseIsChecked() {
        LockContext.withDatabaseAnd(OffsetTimeSource.class, SalesService.class, Office.class)
                .run(app -> {
                    SalesService sales = prepareSales(app);
                    OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
                    DistributedLockManager locks = app.getBean(DistributedLockManager.class);
                    assertThatThrownBy(() -> app.getBean(Office.class).runLocked(() -> {
                                Lease outer = locks.current().orElseThrow();
                                sales.sellWithLongLease(() -> time.expire(outer));
                            }))
                            .isInstanceOf(LeaseLostException.class);
                    assertThat(sales.countSales()).isZero();
                });
    }

    @Test
    void programmaticallyAcquiredLeaseIsChecked() {
        LockContext.withDatabaseAnd(OffsetTimeSource.class, SalesService.class).run(app -> {
            SalesService sales = prepareSales(app);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            assertThatThrownBy(() -> locks.run(
                            Resource.named("programmatic"),
                            lease -> transactionTemplate(app).executeWithoutResult(status -> {
                                sales.insertSale();
                                time.expire(lease);
                            })))
                    .isInstanceOf(LeaseLostException.class);
            assertThat(sales.countSales()).isZero();
        });
    }

    @Test
    void lockIsHeldUntilOuterTransactionCompletes() {
        LockContext.withDatabaseAnd(OffsetTimeSource.class, SalesService.class).run(app -> {
            SalesService sales = prepareSales(app);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            transactionTemplate(app).executeWithoutResult(status -> {
                sales.sell(() -> {});
                assertThat(locks.locks()).hasSize(1);
                assertThat(locks.current()).map(Lease::resource).contains(SALE);
                sales.sell(() -> {});
            });
            assertThat(locks.locks()).isEmpty();
            assertThat(locks.current()).isEmpty();
            assertThat(sales.countSales()).isEqualTo(2);
        });
    }

    @Test
    void outerTransactionWithLostLeaseIsNotCommitted() {
        LockContext.withDatabaseAnd(OffsetTimeSource.class, SalesService.class).run(app -> {
            SalesService sales = prepareSales(app);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            assertThatThrownBy(() -> transactionTemplate(app).executeWithoutResult(status -> {
                        sales.sellWithShortLease(() -> {});
                        time.expire(locks.current().orElseThrow());
                    }))
                    .isInstanceOf(LeaseLostException.class);
            assertThat(sales.countSales()).isZero();
            assertThat(locks.current()).isEmpty();
        });
    }

    @Test
    void lockIsHeldUntilStageAndTransactionComplete() {
        LockContext.withDatabaseAnd(OffsetTimeSource.class, SalesService.class).run(app -> {
            SalesService sales = prepareSales(app);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            CompletableFuture<String> work = new CompletableFuture<>();
            CompletableFuture<String> result = transactionTemplate(app).execute(status -> {
                CompletableFuture<String> alreadyCompleted =
                        sales.sellAsync(CompletableFuture.completedFuture("quick"));
                assertThat(alreadyCompleted).isCompletedWithValue("quick");
                assertThat(locks.locks()).hasSize(1);
                return sales.sellAsync(work);
            });
            assertThat(locks.locks()).hasSize(1);
            work.complete("done");
            assertThat(result).isCompletedWithValue("done");
            assertThat(locks.locks()).isEmpty();
        });
    }

    private static SalesService prepareSales(AssertableApplicationContext app) {
        assertThat(app).hasNotFailed();
        app.getBean(JdbcTemplate.class).execute("create table sale (id int auto_increment primary key)");
        return app.getBean(SalesService.class);
    }

    private static TransactionTemplate transactionTemplate(AssertableApplicationContext app) {
        return new TransactionTemplate(app.getBean(PlatformTransactionManager.class));
    }

    /**
     * Registers the transaction advice before the lock advice, so that it would be the outer advice if their orders
     * were equal.
     */
    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement
    static class TransactionAdviceFirstConfiguration {}

    /** Reports whether a transaction is active. Called by the key expression, just before the lock is acquired. */
    @Component("probe")
    public static class Probe {

        public String moment() {
            return TransactionSynchronizationManager.isActualTransactionActive()
                    ? "within the transaction"
                    : "before the transaction";
        }
    }

    static class Office {

        @WithLock("office")
        void runLocked(Runnable body) {
            body.run();
        }
    }

    static class SalesService {

        private final JdbcTemplate jdbc;

        SalesService(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @WithLock(name = "probed", key = "@probe.moment()")
        @Transactional
        public void sellWithProbedKey(Runnable callback) {
            callback.run();
        }

        // This lease is long enough to survive the time jump that expires the other leases
        @WithLock(name = "long", lease = "300d", maximumHold = "300d")
        @Transactional
        public void sellWithLongLease(Runnable callback) {
            insertSale();
            callback.run();
        }

        @WithLock("sale")
        @Transactional
        public void sell(Runnable callback) {
            insertSale();
            callback.run();
        }

        @WithLock("brief")
        @Transactional
        public void sellWithShortLease(Runnable callback) {
            insertSale();
            callback.run();
        }

        @WithLock("sale")
        public CompletableFuture<String> sellAsync(CompletableFuture<String> work) {
            return work;
        }

        void insertSale() {
            jdbc.update("insert into sale default values");
        }

        Integer countSales() {
            return jdbc.queryForObject("select count(*) from sale", Integer.class);
        }
    }
}

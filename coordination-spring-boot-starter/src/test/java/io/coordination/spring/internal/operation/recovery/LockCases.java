package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.journal.DurableOperationException;
import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.operation.recovery.Script.Gate;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import io.coordination.spring.internal.operation.recovery.Shop.Receipt;
import io.coordination.support.server.RealRedis;
import io.coordination.test.network.Wire;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Verifies that the next holder of a lock does not build on the work of an unfinished operation. The surviving instance
 * does not scan the journal, so only the next holder can roll the operation back.
 */
abstract class LockCases extends Scenario {

    private final Resource seat = Resource.of("seat", order.seats().get(0));

    /** The ways to acquire a lock. */
    enum AcquisitionMethod {
        ANNOTATION,
        SEVERAL_KEYS,
        MONO,
        RUN,
        TRY_ACQUIRE,
        ACQUIRE_ASYNC,
        DURABLE_OPERATION
    }

    private void workUnderLock(AcquisitionMethod method) throws InterruptedException {
        LockOptions options = LockOptions.defaults();
        Consumer<Lease> work = lease -> {
            script.reach("survivor works");
            lease.closeAndWait();
        };
        switch (method) {
            case ANNOTATION -> survivor.shop.work(order.seats());
            case SEVERAL_KEYS -> survivor.shop.work(List.of("a", seat.key(), "z"));
            case MONO -> survivor.shop.workReactively(order.seats()).block(Script.TIMEOUT);
            case RUN -> survivor.locks.run(seat, lease -> script.reach("survivor works"));
            case TRY_ACQUIRE ->
                work.accept(survivor.locks.tryAcquire(seat, options).orElseThrow());
            case ACQUIRE_ASYNC -> work.accept(awaitResult(survivor.locks.acquireAsync(seat, options)));
            case DURABLE_OPERATION -> {
                script.runOnce("survivor charges", () -> script.reach("survivor works"));
                survivor.shop.chargeUnderLock(new Order("next", order.seats()));
            }
        }
    }

    private void crashWhileHoldingLock(Order lockingOrder) {
        survivor.stopScans();
        pauseAt("owner charges", () -> owner.shop.chargeUnderLock(lockingOrder));
    }

    private void assertRolledBackBeforeWork() {
        assertThat(script.reached())
                .filteredOn(point -> point.endsWith(" refunds") || point.endsWith(" works"))
                .containsExactly("survivor refunds", "survivor works");
    }

    @ParameterizedTest
    @EnumSource
    void everyAcquisitionMethodRollsBackOpenOperationFirst(AcquisitionMethod method) throws InterruptedException {
        crashWhileHoldingLock(order);

        workUnderLock(method);

        assertRolledBackBeforeWork();
        assertThat(rollbacks(order).get(0).context().lease().resource()).isEqualTo(seat);
    }

    @OnEachDatabase
    void rollbackAcquiresAllLocksOfTheOperation(Database database) {
        useDatabase(database);
        crashWhileHoldingLock(new Order(order.id(), List.of("a" + seat.key(), seat.key())));
        BlockedCall<Object> next =
                blockAt("survivor refunds", Executors.callable(() -> survivor.shop.work(order.seats())));

        assertThat(cluster.count("coordination_lock where owner like 'survivor%'"))
                .isEqualTo(2);
        assertThat(cluster.count("coordination_fence f join coordination_lock l on l.lock_key = f.lock_key"
                        + " where l.owner like 'survivor%' and f.token >= l.token_base * 1024"))
                .as("fenced leases")
                .isEqualTo(2);
        next.finish();

        assertRolledBackBeforeWork();
    }

    @Test
    void nextHolderDoesNotRollBackSuccess() {
        survivor.stopScans();
        pauseAt("owner has committed", () -> owner.shop.chargeUnderLock(order));

        survivor.shop.work(order.seats());

        survivor.startScans();
        assertThat(awaitRecovery()).isEmpty();
    }

    @Test
    void rollbackIsIsolatedFromNextHoldersContext() {
        ThreadLocal<String> tenant = ThreadLocal.withInitial(() -> "none");
        script.runOnce(
                "survivor refunds",
                () -> survivor.bean(JdbcTemplate.class)
                        .update("insert into ticket values (?)", order.id() + tenant.get()));
        crashWhileHoldingLock(order);

        tenant.set("other");
        survivor.newTransactionTemplate().executeWithoutResult(status -> {
            survivor.shop.work(order.seats());
            status.setRollbackOnly();
        });

        assertThat(cluster.count("ticket where order_id = ?", order.id() + "none"))
                .isOne();
    }

    @Test
    void ownerThatLostItsLockCannotCommit() {
        BlockedCall<Receipt> call = blockAt("owner charges", () -> owner.shop.chargeUnderLock(order));
        cluster.jdbc.update("update coordination_lock set lease_until = 0, owner = '' where lock_key = ?", seat.key());

        survivor.shop.work(order.seats());

        assertRolledBackBeforeWork();
        assertThatThrownBy(call::finish).isInstanceOfAny(DurableOperationException.class, LeaseLostException.class);
        assertThat(countTickets(order)).isZero();
    }

    @Test
    void lockIsRefusedWhileRollbackIsStuck() throws InterruptedException {
        script.runOnce("survivor refunds", Script::fail);
        crashWhileHoldingLock(order);

        for (AcquisitionMethod method : AcquisitionMethod.values()) {
            assertFails(Reason.UNFINISHED, () -> workUnderLock(method));
        }
        assertThat(script.count("survivor works")).isZero();
        assertThat(survivor.durableOperations.resolve(awaitStuck(stuck -> true).id()))
                .isTrue();
        workUnderLock(AcquisitionMethod.ANNOTATION);

        assertRolledBackBeforeWork();
    }

    @Test
    void nextPermitHolderRollsBackOpenOperationFirst() {
        survivor.stopScans();
        script.holdAll("owner charges");
        Stream.of(1, 2).forEach(permit -> runAsync(Executors.callable(() -> owner.shop.payAtTerminal(order))));
        Cluster.await(() -> script.count("owner charges") == 2);
        owner.pause();

        survivor.shop.payAtTerminal(order);

        assertThat(script.reached()).containsSubsequence("survivor refunds", "survivor charges");
    }

    @Test
    void rollbackCanCallOperationWhenNoSlotIsFree() {
        ShopInstance third = cluster.thirdInstance();
        script.runOnce("third refunds", () -> third.shop.ship(order));
        crashWhileHoldingLock(order);

        third.shop.chargeUnderLock(order);

        assertThat(script.reached()).containsSubsequence("third refunds", "third ships", "third charges");
    }

    @Test
    void newInstanceRollsBackOperationUnderProgrammaticLock() throws InterruptedException {
        Resource enclosing = Resource.of("unnamed", order.id());
        survivor.stopScans();
        pauseAt(
                "owner charges",
                () -> owner.locks.call(enclosing, LockOptions.defaults(), lease -> owner.shop.charge(order)));
        Gate statisticsQuery = script.holdAll("new before survey");

        try (ShopInstance newInstance = cluster.start("new", beans -> {})) {
            newInstance.locks.run(enclosing, lease -> script.reach("new works"));
            statisticsQuery.open();
        }

        assertThat(script.reached()).containsSubsequence("new refunds", "new works");
    }

    @Test
    void applicationMayCallItsOwnLockLeader() throws InterruptedException {
        Resource enclosing = Resource.of("leader", order.id());
        survivor.stopScans();
        pauseAt(
                "owner charges",
                () -> owner.locks.call(enclosing, LockOptions.defaults(), lease -> owner.shop.charge(order)));

        assertThat(cluster.count("coordination_operation_lock where lock_name = 'leader'"))
                .isOne();
        survivor.startScans();
        awaitRecovery();
    }

    @Test
    void waitersAreRefusedToFreeConnectionForRollback() {
        crashWhileHoldingLock(order);
        Gate inTransaction = script.holdAll("caller has a connection");
        Callable<Object> caller = () -> survivor.newTransactionTemplate().execute(status -> {
            script.reach("caller has a connection");
            try {
                survivor.shop.work(order.seats());
                return "worked";
            } catch (LockNotAcquiredException refused) {
                return refused.getMessage().contains("exhausted pool") ? "refused" : refused;
            }
        });
        var calls = Stream.generate(() -> runAsync(caller))
                .limit(ShopInstance.POOL_SIZE)
                .toList();
        Cluster.await(() -> script.count("caller has a connection") == calls.size());

        inTransaction.open();

        assertThat(calls.stream().map(Scenario::awaitResult)).containsOnly("worked", "refused");
        assertThat(script.reached()).containsSubsequence("survivor refunds", "survivor works");
    }

    @Test
    void nextRedisLockHolderRollsBackOpenOperationFirst() {
        int redisPort = RealRedis.connections().getPort();
        try (Wire redisProxy = new Wire(0, redisPort);
                ShopInstance crashing = startInstanceWithRedis("dying", redisProxy.port())) {
            BlockedCall<Receipt> call = blockAt("dying charges", () -> crashing.shop.chargeUnderLock(order));
            survivor.stopScans();
            owner.stopScans();
            redisProxy.silence(true, true);
            crashing.pause();
            StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());
            assertThat(redis.keys("*:lock:4:seat:" + seat.key()))
                    .singleElement()
                    .satisfies(lock -> redis.opsForHash().put(lock, "until", "0"));

            try (ShopInstance next = startInstanceWithRedis("next", redisPort)) {
                next.stopScans();
                next.shop.work(order.seats());
                assertThat(script.reached()).containsSubsequence("next refunds", "next works");
            } finally {
                redisProxy.heal();
                crashing.resume();
                call.gate().open();
            }
            assertThatThrownBy(call::finish).isInstanceOfAny(DurableOperationException.class, LeaseLostException.class);
            assertThat(countTickets(order)).isZero();
        }
    }

    private ShopInstance startInstanceWithRedis(String node, int port) {
        return cluster.start(
                node,
                beans -> beans.registerBean(
                        LettuceConnectionFactory.class, () -> new LettuceConnectionFactory("localhost", port)),
                "--coordination.store=redis");
    }
}

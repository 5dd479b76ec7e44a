package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.CoordinationException;
import io.coordination.ProcessId;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.LockedBody;
import io.coordination.lock.LockedRun;
import io.coordination.lock.OnLost;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the lock API, as used by an application that sells seats under a lock. */
class LocksTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final LockOptions NO_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ZERO);

    private final DistributedLockManager locks = DistributedLockManager.inThisJvm();

    @AfterEach
    void close() {
        locks.close();
    }

    @Test
    void leaseExcludesOtherCallers() throws InterruptedException {
        try (Lease lease = locks.acquire(SEAT)) {
            lease.ensureHeld();
            assertThat(lease.resource()).isEqualTo(SEAT);
            assertThat(lease.state()).isEqualTo(LeaseState.HELD);
            assertThat(lease.remaining()).isPositive();
            assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isEmpty();
            assertThatExceptionOfType(LockNotAcquiredException.class)
                    .isThrownBy(() -> locks.acquire(SEAT, NO_WAIT))
                    .satisfies(busy -> {
                        assertThat(busy.resource()).isEqualTo(SEAT);
                        assertThat(busy.reason()).isEqualTo(LockNotAcquiredException.Reason.BUSY);
                    });
        }
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    void bodyRunsUnderLockAndCanReenter() throws Exception {
        List<FencingToken> tokens = new ArrayList<>();
        LockedRun<RuntimeException> recordToken = lease -> tokens.add(lease.token());
        LockedBody<FencingToken, RuntimeException> readToken = lease -> {
            locks.ensureHeld();
            return locks.current().orElseThrow().token();
        };
        locks.run(SEAT, recordToken);
        locks.run(SEAT, NO_WAIT, recordToken);
        tokens.add(locks.call(SEAT, NO_WAIT, readToken));
        tokens.add(locks.callAsync(SEAT, NO_WAIT, lease -> CompletableFuture.completedFuture(lease.token()))
                .join());
        assertThat(tokens).isSorted().doesNotHaveDuplicates();
        assertThat(tokens.get(0)).isEqualTo(new FencingToken(tokens.get(0).value()));
        assertThat(tokens.get(0).compareTo(tokens.get(1))).isNegative();
        assertThat(tokens.get(0).value() % FencingToken.BLOCK).isZero();

        Lease outer = locks.acquireAsync(SEAT, NO_WAIT).join();
        LeaseFrame leaseFrame = outer.enter();
        locks.acquire(SEAT, NO_WAIT).close();
        leaseFrame.close();
        Lease second = outer.reenter();
        outer.close();
        assertThat(second.state()).isEqualTo(LeaseState.HELD);
        second.close();
        assertThat(second.state()).isEqualTo(LeaseState.RELEASED);
    }

    @Test
    void revokedLeaseIsReported() throws InterruptedException {
        Lease lease = locks.acquire(SEAT);
        CompletableFuture<LeaseLoss> reportedLoss = new CompletableFuture<>();
        lease.onLost(reportedLoss::complete);

        LeaseLoss loss = locks.revoke(SEAT).orElseThrow();

        assertThat(reportedLoss.join()).isEqualTo(loss);
        assertThat(loss).isEqualTo(new LeaseLoss(loss.resource(), loss.token(), loss.holder(), loss.reason()));
        assertThat(loss.reason()).isEqualTo(LeaseLoss.Reason.REVOKED);
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
        try {
            lease.ensureHeld();
            throw new AssertionError("Expected a LeaseLostException.");
        } catch (LeaseLostException lost) {
            assertThat(lost.loss()).isEqualTo(loss);
        }
        assertThatExceptionOfType(CoordinationException.class).isThrownBy(lease::ensureHeld);
    }

    @Test
    void heldLocksAreListed() throws InterruptedException {
        Lease lease = locks.acquire(SEAT);

        LockStatus status = locks.locks().get(0);

        assertThat(status)
                .isEqualTo(new LockStatus(status.resource(), status.held(), status.waiting(), status.heldElsewhere()));
        LockStatus.Held held = status.held();
        assertThat(held)
                .isEqualTo(new LockStatus.Held(
                        held.holder(), held.token(), held.since(), held.heldFor(), held.remaining(), held.state()));
        Holder holder = lease.holder();
        assertThat(held.holder()).isEqualTo(holder).isEqualTo(new Holder(holder.process(), holder.thread()));
        ProcessId process = holder.process();
        assertThat(process).isEqualTo(new ProcessId(process.nodeId(), process.incarnation()));
        assertThat(process.compareTo(new ProcessId("~".repeat(ProcessId.LONGEST_NODE_ID), 1)))
                .isNegative();
    }

    @Test
    void acquireFailsAfterShutdown() throws InterruptedException {
        locks.shutDown().join();
        try {
            locks.acquire(SEAT);
            throw new AssertionError("Expected a LockNotAcquiredException after the shutdown.");
        } catch (LockNotAcquiredException exception) {
            switch (exception.reason()) {
                case SHUT_DOWN -> assertThat(exception).hasMessageContaining("seat");
                case BUSY, FULL, STORE_UNAVAILABLE -> throw exception;
                default -> throw new AssertionError("Expected the reason SHUT_DOWN.", exception);
            }
        }
    }

    @Test
    void optionsAreUnchanged() {
        assertThat(locks.optionsFor(SEAT))
                .isEqualTo(LockOptions.defaults())
                .isEqualTo(new LockOptions(
                        Duration.ofSeconds(30),
                        null,
                        Duration.ofMillis(100),
                        300,
                        Duration.ofMinutes(10),
                        OnLost.REPORT,
                        true,
                        Duration.ZERO));
        LockOptions options = LockOptions.defaults()
                .withLease(Duration.ofSeconds(1))
                .withWaitAtMost(Duration.ofSeconds(2))
                .withRetryInterval(Duration.ofSeconds(3))
                .withMaxRetries(4)
                .withMaximumHold(LockOptions.LONGEST)
                .withOnLost(OnLost.INTERRUPT)
                .withRenew(false)
                .withMinimumHold(Duration.ofSeconds(5));
        assertThat(options)
                .isEqualTo(new LockOptions(
                        options.lease(),
                        options.waitAtMost(),
                        options.retryInterval(),
                        options.maxRetries(),
                        options.maximumHold(),
                        options.onLost(),
                        options.renew(),
                        options.minimumHold()))
                .isEqualTo(new LockOptions(
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(3),
                        4,
                        LockOptions.LONGEST,
                        OnLost.INTERRUPT,
                        false,
                        Duration.ofSeconds(5)));
    }

    @Test
    void nameLengthLimitIsUnchanged() {
        Resource longest = Resource.named("x".repeat(Resource.LONGEST));
        assertThat(longest).isEqualTo(new Resource(longest.name(), longest.key()));
        assertThat(List.of(LeaseState.values())).contains(LeaseState.AT_RISK);
        assertThat(List.of(LeaseLoss.Reason.values()))
                .contains(LeaseLoss.Reason.EXPIRED, LeaseLoss.Reason.TAKEN, LeaseLoss.Reason.MAXIMUM_HOLD);
    }
}

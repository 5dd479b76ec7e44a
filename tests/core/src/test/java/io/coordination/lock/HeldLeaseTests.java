package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Scripted tests for a held lease: its deadline, renewal and maximum hold. A {@link StoreLease} tracks a lease that the
 * store has granted to this instance.
 */
class HeldLeaseTests extends ScriptedLockTestSupport {

    private static final ReleaseAnswer RELEASED = new ReleaseAnswer.Released();
    private static final Ticket UNKNOWN_TICKET = new Ticket(1, new ProcessId("other", 1));

    @ParameterizedTest
    @MethodSource("steps")
    void anyStepAfterDeadlineLosesTheLease(Step step) {
        Grant grant = acquireGrant(OPTIONS.withRenew(false), false);
        nowMillis += LEASE.toMillis();

        step.apply(lock, grant, now());

        assertThat(grant.state()).isEqualTo(LeaseState.LOST);
        Grant ended = takeSingle(Effect.Ended.class).grant();
        assertThat(ended).isSameAs(grant);
        assertThat(ended.loss()).satisfies(loss -> assertThat(loss.reason()).isEqualTo(LeaseLoss.Reason.EXPIRED));
    }

    static Stream<Named<Step>> steps() {
        return Stream.of(
                Named.of("acquire", (lock, grant, now) -> lock.acquire(OPTIONS, HOLDER, now)),
                Named.of("giveUp", (lock, grant, now) -> lock.cancelWait(unknownWaiter(grant, now), now)),
                Named.of(
                        "answered",
                        (lock, grant, now) -> lock.onAcquireResponse(
                                request(grant, now), new AcquireAnswer.Busy(Duration.ofSeconds(1), null), now)),
                Named.of(
                        "renewalAnswered",
                        (lock, grant, now) ->
                                lock.onRenewResponse(request(grant, now), new RenewAnswer.Renewed(now, false), now)),
                Named.of(
                        "releaseAnswered", (lock, grant, now) -> lock.onReleaseResponse(UNKNOWN_TICKET, RELEASED, now)),
                Named.of("storeHold", (lock, grant, now) -> lock.storeHold(grant, LEASE, now)),
                Named.of("released", (lock, grant, now) -> lock.onReleased(grant, now)),
                Named.of("onWakeUp", (lock, grant, now) -> lock.onWakeUp(now)),
                Named.of("revoke", (lock, grant, now) -> lock.revoke(now)),
                Named.of("expireIfDue", (lock, grant, now) -> lock.expireIfDue(now)),
                Named.of("tick", (lock, grant, now) -> lock.tick(now)),
                Named.of("shutDown", (lock, grant, now) -> lock.shutDown(now)));
    }

    @Test
    void minimumHoldIsRenewedAndExcludesWaiters() {
        Grant grant = acquireGrant(OPTIONS.withMinimumHold(LEASE.multipliedBy(3)), false);
        Waiter next = lock.acquire(OPTIONS.withWaitAtMost(Duration.ofMinutes(5)), HOLDER, now());

        lock.onReleased(grant, now());

        assertThat(grant.state()).isEqualTo(LeaseState.RELEASED);
        assertThat(effectsOfType(Effect.Release.class)).isEmpty();
        for (int i = 0; i < 8; i++) {
            effects.clear();
            nowMillis += LEASE.toMillis() * 10 / 29;
            lock.tick(now());
            Effect.Renew renewal = takeSingle(Effect.Renew.class);
            lock.onRenewResponse(renewal.request(), new RenewAnswer.Renewed(now(), false), now());
        }
        assertThat(effectsOfType(Effect.DeliverGrant.class)).isEmpty();

        nowMillis += 8_000;
        lock.tick(now());
        assertThat(takeSingle(Effect.DeliverGrant.class).grant().waiter).isSameAs(next);
    }

    @Test
    void revokedLeaseIsLostAndNextWaiterQueriesStore() {
        Grant grant = acquireGrant(OPTIONS, false);
        Waiter next = lock.acquire(OPTIONS, HOLDER, now());

        LeaseLoss loss = lock.revoke(now());

        assertThat(loss).isEqualTo(grant.loss());
        assertThat(grant.state()).isEqualTo(LeaseState.LOST);
        takeSingle(Effect.Release.class);
        assertThat(takeSingle(Effect.Acquire.class).request().ticket()).isEqualTo(next.ticket);
        assertThat(lock.revoke(now())).isNull();
    }

    @Test
    void minimumHoldCanBeRevoked() {
        Grant grant = acquireGrant(OPTIONS.withMinimumHold(LEASE.multipliedBy(3)), false);
        lock.onReleased(grant, now());

        assertThat(lock.revoke(now())).extracting(LeaseLoss::token).isEqualTo(grant.token());

        assertThat(grant.state()).isEqualTo(LeaseState.RELEASED);
        takeSingle(Effect.Release.class);
    }

    @Test
    void unusedGrantHasNoMinimumHold() {
        Grant grant = acquireGrant(OPTIONS.withMinimumHold(LEASE), false);

        lock.cancelWait(grant.waiter, now());

        assertThat(lock.held()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"10, 0", "1, 10"})
    void longHoldIsReportedOnceAndEndsAtItsLimit(int maximumHoldSeconds, int minimumHoldSeconds) {
        LockOptions options = OPTIONS.withMinimumHold(Duration.ofSeconds(minimumHoldSeconds))
                .withMaximumHold(Duration.ofSeconds(maximumHoldSeconds))
                .withRenew(false);
        Grant grant = acquireGrant(options, false);
        long start = now().nanos();
        assertThat(lock.due()).isEqualTo(start + Duration.ofSeconds(5).toNanos());
        nowMillis += 4_999;
        lock.tick(now());
        assertThat(effects).isEmpty();
        nowMillis += 1;
        lock.tick(now());
        assertThat(takeSingle(Effect.LongHoldWarning.class).grant()).isSameAs(grant);
        assertThat(lock.due()).isEqualTo(start + Duration.ofSeconds(10).toNanos());
        nowMillis += 4_999;
        lock.tick(now());
        assertThat(effects).isEmpty();

        nowMillis += 1;
        lock.tick(now());

        assertThat(grant.loss()).satisfies(loss -> assertThat(loss.reason()).isEqualTo(LeaseLoss.Reason.MAXIMUM_HOLD));
        assertThat(grant.heldFor()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void eachFailedRenewalIsReportedWithItsCause() {
        Grant grant = acquireGrant(OPTIONS, false);
        nowMillis = Duration.ofNanos(lock.due()).toMillis() + 1;
        lock.tick(now());
        LeaseRequest renewal = takeSingle(Effect.Renew.class).request();
        assertThat(effects).as("the first renewal is not reported").isEmpty();

        Throwable cause = new IllegalStateException("down");
        lock.onRenewResponse(renewal, new RenewAnswer.Unknown(cause), now());
        assertThat(takeSingle(Effect.AtRisk.class).cause()).isSameAs(cause);
        assertThat(grant.state()).isEqualTo(LeaseState.AT_RISK);

        nowMillis += LEASE.toMillis() / 12;
        lock.tick(now());
        renewal = takeSingle(Effect.Renew.class).request();
        assertThat(effects).as("no further failure has occurred").isEmpty();
        nowMillis += LEASE.toMillis() / 12;
        lock.tick(now());
        assertThat(takeSingle(Effect.AtRisk.class).cause())
                .as("a missing response has no cause")
                .isNull();

        lock.onRenewResponse(renewal, new RenewAnswer.Renewed(renewal.sentAt(), false), now());
        assertThat(grant.state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void leaseUnknownToStoreIsLostImmediately() {
        Grant grant = acquireGrant(OPTIONS, false);
        lock.onRenewResponse(request(grant, now()), new RenewAnswer.NotHeld(), now());
        assertThat(grant.loss()).satisfies(loss -> assertThat(loss.reason()).isEqualTo(LeaseLoss.Reason.TAKEN));
        assertThat(lock.held()).isNull();
    }

    @Test
    void takenAwayResponseAffectsOnlyItsOwnGrant() {
        Grant first = acquireGrant(OPTIONS.withRenew(false), false);
        LeaseRequest earlierRequest = request(first, now());
        lock.onAcquireResponse(earlierRequest, new AcquireAnswer.TakenAway(), now());
        assertThat(first.loss()).satisfies(loss -> assertThat(loss.reason()).isEqualTo(LeaseLoss.Reason.TAKEN));
        effects.clear();

        Grant second = acquireGrant(OPTIONS, false);
        lock.onAcquireResponse(earlierRequest, new AcquireAnswer.TakenAway(), now());

        assertThat(second.state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void renewalsAreJitteredAroundOneThirdOfLease() {
        Set<Long> delays = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            StoreLease storeLease = createStoreLease(1_700_000_000_000_000L + i, false);
            delays.add(storeLease.renewalDue() - now().nanos());
            Moment later = later(Duration.ofSeconds(10));
            storeLease.onRenewed(new RenewAnswer.Renewed(later, false), later);
            delays.add(storeLease.renewalDue() - later.nanos());
        }
        assertThat(delays)
                .hasSizeGreaterThan(50)
                .allSatisfy(delay ->
                        assertThat(delay).isBetween(LEASE.toNanos() / 3 - LEASE.toNanos() / 30, LEASE.toNanos() / 3));
    }

    @Test
    void handoverStopsAfterOtherInstancesWaited100Millis() {
        StoreLease storeLease = createStoreLease(1, true);
        Waiter next = lock.acquire(OPTIONS, HOLDER, now());
        assertThat(storeLease.canHandOverTo(next, later(Duration.ofMillis(99)))).isTrue();
        assertThat(storeLease.canHandOverTo(next, later(Duration.ofMillis(100))))
                .isFalse();
    }

    private StoreLease createStoreLease(long micros, boolean othersMayWait) {
        Ticket ticket = new Ticket(micros, HOLDER.process());
        StoreLease storeLease = new StoreLease(ticket, LEASE, 1, now());
        storeLease.recordContention(othersMayWait, now());
        return storeLease;
    }

    private Moment later(Duration delay) {
        return new Moment(now().nanos() + delay.toNanos(), now().micros() + delay.toNanos() / 1_000);
    }

    private static LeaseRequest request(Grant grant, Moment now) {
        return new LeaseRequest(grant.waiter.resource, grant.storeLease.ticket, LEASE, HOLDER, now);
    }

    private static Waiter unknownWaiter(Grant grant, Moment now) {
        return new Waiter(grant.waiter.resource, OPTIONS, HOLDER, UNKNOWN_TICKET, now);
    }

    /** One event that can happen to a lock. */
    interface Step {
        void apply(ResourceLock lock, Grant grant, Moment now);
    }
}

package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Scripted tests for rules that the randomized simulations reach too rarely, or whose removal affects performance but
 * not safety. A ticket identifies a lease request and its position in the store's queue.
 */
class ResourceLockTests extends ScriptedLockTestSupport {

    @Test
    void grantAfterLastWaiterLeftIsReleased() {
        Waiter waiter = lock.acquire(OPTIONS, HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        lock.cancelWait(waiter, now());
        lock.onReleaseResponse(request.ticket(), new ReleaseAnswer.Released(), now());
        effects.clear();

        lock.onAcquireResponse(request, grantedAnswer(request, false), now());

        assertThat(takeSingle(Effect.Release.class).ticket()).isEqualTo(request.ticket());
    }

    @Test
    void lateGrantIsReleasedAndCurrentGrantIsKept() {
        Waiter first = lock.acquire(OPTIONS, HOLDER, now());
        LeaseRequest late = takeSingle(Effect.Acquire.class).request();
        lock.cancelWait(first, now());
        Waiter second = lock.acquire(OPTIONS, HOLDER, now());
        LeaseRequest current = takeSingle(Effect.Acquire.class).request();
        lock.onAcquireResponse(current, grantedAnswer(current, false), now());
        assertThat(takeSingle(Effect.DeliverGrant.class).grant().waiter).isSameAs(second);
        effects.clear();

        lock.onAcquireResponse(late, grantedAnswer(late, false), now());
        assertThat(takeSingle(Effect.Release.class).ticket()).isEqualTo(late.ticket());
        lock.onAcquireResponse(current, grantedAnswer(current, false), now());
        assertThat(effects).as("a duplicate response").isEmpty();
    }

    @Test
    void expiredGrantIsReleasedAndRetriedWithNewTicket() {
        lock.acquire(OPTIONS.withWaitAtMost(Duration.ofMinutes(5)), HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        nowMillis += LEASE.toMillis();

        lock.onAcquireResponse(request, grantedAnswer(request, false), now());

        assertThat(takeSingle(Effect.Release.class).ticket()).isEqualTo(request.ticket());
        assertThat(effectsOfType(Effect.Acquire.class)).isEmpty();
        nowMillis += OPTIONS.retryInterval().toMillis();
        lock.tick(now());
        assertThat(takeSingle(Effect.Acquire.class).request().ticket()).isGreaterThan(request.ticket());
    }

    @Test
    void waiterRetriesWhenCurrentLeaseExpires() {
        lock.acquire(OPTIONS, HOLDER, now());
        respondBusy(takeSingle(Effect.Acquire.class).request(), Duration.ofSeconds(7));
        nowMillis += 6_900;
        lock.tick(now());
        assertThat(effectsOfType(Effect.Acquire.class)).isEmpty();
        nowMillis += 100;
        assertThat(lock.due()).isEqualTo(now().nanos());
        lock.tick(now());
        takeSingle(Effect.Acquire.class);
    }

    @Test
    void wakeUpsTriggerRetriesButAreRateLimited() {
        lock.acquire(OPTIONS, HOLDER, now());
        respondBusy(takeSingle(Effect.Acquire.class).request(), Duration.ofSeconds(20));
        for (int i = 0; i < 16; i++) {
            lock.onWakeUp(now());
            respondBusy(takeSingle(Effect.Acquire.class).request(), Duration.ofSeconds(20));
            nowMillis += 1;
        }
        for (int i = 0; i < 50; i++) {
            lock.onWakeUp(now());
            nowMillis += 1;
        }
        assertThat(effectsOfType(Effect.Acquire.class)).isEmpty();
        nowMillis += 34;
        lock.tick(now());
        takeSingle(Effect.Acquire.class);
    }

    @Test
    void wakeUpDuringAttemptIsNotLost() {
        lock.acquire(OPTIONS, HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        lock.onWakeUp(now());
        respondBusy(request, Duration.ofSeconds(20));
        takeSingle(Effect.Acquire.class);
    }

    @Test
    void attemptsBackOffWhileTheStoreFails() {
        lock.acquire(OPTIONS.withWaitAtMost(Duration.ofMinutes(2)), HOLDER, now());
        List<Long> delays = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            lock.onAcquireResponse(
                    takeSingle(Effect.Acquire.class).request(),
                    new AcquireAnswer.Unknown(new IllegalStateException("down")),
                    now());
            long next = Duration.ofNanos(lock.due()).toMillis();
            delays.add(next - nowMillis);
            nowMillis = next;
            lock.tick(now());
        }
        assertThat(delays).containsExactly(100L, 200L, 400L, 800L, 1_600L, 3_200L, 5_000L, 5_000L, 5_000L);
    }

    @Test
    void noHandoverToWaiterWithDifferentLeaseLength() {
        Grant grant = acquireGrant(OPTIONS, false);
        lock.acquire(OPTIONS.withLease(Duration.ofSeconds(5)), HOLDER, now());
        effects.clear();
        lock.onReleased(grant, now());
        assertThat(effectsOfType(Effect.DeliverGrant.class)).isEmpty();
        takeSingle(Effect.Release.class);
        assertThat(takeSingle(Effect.Acquire.class).request().lease()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void leaseDueForRenewalIsNotHandedOver() {
        Grant grant = acquireGrant(OPTIONS, false);
        lock.acquire(OPTIONS, HOLDER, now());
        effects.clear();
        nowMillis += LEASE.toMillis() / 3;
        lock.onReleased(grant, now());
        assertThat(effectsOfType(Effect.DeliverGrant.class)).isEmpty();
        takeSingle(Effect.Acquire.class);
    }

    @Test
    void localHandoversAreLimitedInCountWhileOthersWait() {
        Grant grant = acquireGrant(OPTIONS, true);
        int handOvers = 0;
        while (true) {
            lock.acquire(OPTIONS, HOLDER, now());
            effects.clear();
            lock.onReleased(grant, now());
            if (effectsOfType(Effect.DeliverGrant.class).isEmpty()) {
                break;
            }
            grant = takeSingle(Effect.DeliverGrant.class).grant();
            handOvers++;
        }
        assertThat(handOvers).isEqualTo(StoreLease.MAX_CONTENDED_HAND_OVERS);
    }

    @Test
    void hintThatOvertakesTheGrantLimitsHandovers() {
        lock.acquire(OPTIONS, HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        lock.onWakeUp(now());
        lock.onAcquireResponse(request, grantedAnswer(request, false), now());
        Grant grant = takeSingle(Effect.DeliverGrant.class).grant();
        lock.acquire(OPTIONS, HOLDER, now());
        effects.clear();
        nowMillis += 100;

        lock.onReleased(grant, now());

        assertThat(effectsOfType(Effect.DeliverGrant.class)).isEmpty();
    }

    @Test
    void localHandoversAreLimitedInTimeWhileOthersWait() {
        Grant grant = acquireGrant(OPTIONS, true);
        for (int i = 0; i < 4; i++) {
            nowMillis += LEASE.toMillis() / 3;
            lock.tick(now());
            LeaseRequest renewal = takeSingle(Effect.Renew.class).request();
            lock.onRenewResponse(renewal, new RenewAnswer.Renewed(renewal.sentAt(), true), now());
        }
        lock.acquire(OPTIONS, HOLDER, now());
        effects.clear();
        lock.onReleased(grant, now());
        assertThat(effectsOfType(Effect.DeliverGrant.class)).isEmpty();
    }

    @Test
    void unansweredRenewalPutsLeaseAtRiskAndIsRetried() {
        Grant grant = acquireGrant(OPTIONS, false);
        int renewals = 0;
        while (grant.state() != LeaseState.LOST) {
            nowMillis = Duration.ofNanos(lock.due()).toMillis() + 1;
            lock.tick(now());
            renewals += effectsOfType(Effect.Renew.class).size();
            if (renewals > 1 && grant.state() != LeaseState.LOST) {
                assertThat(grant.state()).isEqualTo(LeaseState.AT_RISK);
            }
            effects.removeIf(Effect.Renew.class::isInstance);
        }
        assertThat(renewals).isBetween(5, 12);
        assertThat(nowMillis - 1_000).isLessThan(LEASE.toMillis());
    }

    @Test
    void staleGrantCannotReleaseItsSuccessor() {
        Grant stale = acquireGrant(OPTIONS.withRenew(false), false);
        nowMillis += LEASE.toMillis();
        lock.tick(now());
        Grant successor = acquireGrant(OPTIONS, false);
        effects.clear();
        lock.onReleased(stale, now());
        assertThat(effects).isEmpty();
        assertThat(lock.held()).isSameAs(successor);
    }

    @Test
    void releaseIsRetriedUntilLeaseExpires() {
        Grant grant = acquireGrant(OPTIONS, false);
        lock.onReleased(grant, now());
        int releases = 0;
        while (!lock.isIdle()) {
            releases += effectsOfType(Effect.Release.class).size();
            effects.clear();
            nowMillis = Duration.ofNanos(lock.due()).toMillis() + 1;
            lock.tick(now());
        }
        assertThat(releases).isBetween(5, 12);
        assertThat(nowMillis - 1_000).isLessThanOrEqualTo(LEASE.toMillis() + 10);
        assertThat(lock.due()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void singleAttemptFailsImmediatelyIfHeldLocally() {
        acquireGrant(OPTIONS, false);
        effects.clear();
        lock.acquire(OPTIONS.withWaitAtMost(Duration.ZERO), HOLDER, now());
        assertThat(takeSingle(Effect.Refuse.class).refusal().holder()).isEqualTo(HOLDER.toString());
        assertThat(lock.waiters.queue).isEmpty();
    }
}

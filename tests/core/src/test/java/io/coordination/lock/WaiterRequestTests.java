package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Scripted tests for waiters: when requests are sent to the store, and how the waiters are notified. */
class WaiterRequestTests extends ScriptedLockTestSupport {

    private static final LockOptions LONG_WAIT = OPTIONS.withWaitAtMost(Duration.ofMinutes(5));

    @Test
    void unansweredAttemptIsAbandonedAfterLeaseDuration() {
        Waiter waiter = lock.acquire(LONG_WAIT, HOLDER, now());
        takeSingle(Effect.Acquire.class);
        assertThat(lock.due()).isEqualTo(now().nanos() + LEASE.toNanos());
        nowMillis += LEASE.toMillis() - 1;
        lock.tick(now());
        assertThat(effects).isEmpty();

        nowMillis += 1;
        lock.tick(now());

        assertThat(takeSingle(Effect.Waiting.class).waiter()).isSameAs(waiter);
        assertThat(effects).isEmpty();
        nowMillis += OPTIONS.retryInterval().toMillis();
        lock.tick(now());
        takeSingle(Effect.Acquire.class);
    }

    @Test
    void delayedWaiterIsReportedAsWaitingOnce() {
        Waiter first = lock.acquire(LONG_WAIT, HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        Waiter second = lock.acquire(LONG_WAIT, HOLDER, now());
        assertThat(takeSingle(Effect.Waiting.class).waiter()).isSameAs(second);

        respondBusy(request, Duration.ofSeconds(20));
        assertThat(takeSingle(Effect.Waiting.class).waiter()).isSameAs(first);
        lock.onWakeUp(now());
        respondBusy(takeSingle(Effect.Acquire.class).request(), Duration.ofSeconds(20));
        assertThat(effectsOfType(Effect.Waiting.class)).isEmpty();
    }

    @Test
    void refusalContainsStoreResponse() {
        Throwable cause = new IllegalStateException("down");
        lock.acquire(NO_WAIT, HOLDER, now());
        lock.onAcquireResponse(takeSingle(Effect.Acquire.class).request(), new AcquireAnswer.Unknown(cause), now());
        assertThat(takeSingle(Effect.Refuse.class).refusal()).isEqualTo(Refusal.storeUnavailable(cause));

        lock.acquire(NO_WAIT, HOLDER, now());
        lock.onAcquireResponse(
                takeSingle(Effect.Acquire.class).request(),
                new AcquireAnswer.Busy(Duration.ofSeconds(5), "them"),
                now());
        assertThat(takeSingle(Effect.Refuse.class).refusal()).isEqualTo(Refusal.busy("them"));
    }

    @Test
    void remoteHolderIsKnownWhileWaiting() {
        lock.acquire(LONG_WAIT, HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        assertThat(lock.remoteHolder()).isNull();
        lock.onAcquireResponse(request, new AcquireAnswer.Busy(Duration.ofSeconds(5), "them"), now());
        assertThat(lock.remoteHolder()).extracting(AcquireAnswer.Busy::holder).isEqualTo("them");

        lock.onAcquireResponse(request, grantedAnswer(request, false), now());
        assertThat(lock.remoteHolder()).isNull();
    }

    @Test
    void singleAttemptIsRefusedIfGrantArrivesTooLate() {
        lock.acquire(NO_WAIT, HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        nowMillis += LEASE.toMillis() - 20;

        lock.onAcquireResponse(request, grantedAnswer(request, false), now());

        assertThat(takeSingle(Effect.Refuse.class).refusal().reason())
                .isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE);
        assertThat(effectsOfType(Effect.DeliverGrant.class)).isEmpty();
        assertThat(lock.waiters.queue).isEmpty();
    }

    @Test
    void nearlyExpiredGrantAfterTimeoutIsReplaced() {
        LeaseRequest late = timeOutAttempt();
        nowMillis += 20_001;

        lock.onAcquireResponse(late, grantedAnswer(late, false), now());

        assertThat(effectsOfType(Effect.DeliverGrant.class)).isEmpty();
        lock.onReleaseResponse(takeSingle(Effect.Release.class).ticket(), new ReleaseAnswer.Released(), now());
        LeaseRequest next = takeSingle(Effect.Acquire.class).request();
        lock.onAcquireResponse(next, grantedAnswer(next, false), now());
        Grant grant = takeSingle(Effect.DeliverGrant.class).grant();
        assertThat(grant.storeLease.remaining(now())).isGreaterThan(LEASE.minusSeconds(1));
    }

    @Test
    void grantAfterTimeoutIsUsedWhileOneThirdOfItsLeaseRemains() {
        LeaseRequest late = timeOutAttempt();
        nowMillis += 20_000;

        lock.onAcquireResponse(late, grantedAnswer(late, false), now());

        assertThat(effectsOfType(Effect.DeliverGrant.class)).hasSize(1);
    }

    @Test
    void slowGrantOfShortLeaseIsUsed() {
        lock.acquire(NO_WAIT.withLease(Duration.ofSeconds(1)), HOLDER, now());
        LeaseRequest slow = takeSingle(Effect.Acquire.class).request();
        nowMillis += 800;

        lock.onAcquireResponse(slow, grantedAnswer(slow, false), now());

        assertThat(effectsOfType(Effect.DeliverGrant.class)).hasSize(1);
    }

    private LeaseRequest timeOutAttempt() {
        lock.acquire(LONG_WAIT, HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        lock.onAcquireResponse(request, new AcquireAnswer.Unknown(new TimeoutException()), now());
        return request;
    }

    @Test
    void grantWithWrongLeaseLengthIsReleased() {
        Waiter first = lock.acquire(LONG_WAIT, HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        lock.acquire(LONG_WAIT.withLease(Duration.ofSeconds(5)), HOLDER, now());
        lock.cancelWait(first, now());

        lock.onAcquireResponse(request, grantedAnswer(request, false), now());

        assertThat(effectsOfType(Effect.DeliverGrant.class)).isEmpty();
        assertThat(takeSingle(Effect.Release.class).ticket()).isEqualTo(request.ticket());
        LeaseRequest next = takeSingle(Effect.Acquire.class).request();
        assertThat(next.lease()).isEqualTo(Duration.ofSeconds(5));
        assertThat(next.ticket()).isNotEqualTo(request.ticket());
    }

    @Test
    void onlyTimedOutWaitersAreRefused() {
        lock.acquire(LONG_WAIT, HOLDER, now());
        Waiter shortWaiter = lock.acquire(OPTIONS.withWaitAtMost(Duration.ofSeconds(1)), HOLDER, now());
        nowMillis += 1_000;

        lock.tick(now());

        assertThat(takeSingle(Effect.Refuse.class).waiter()).isSameAs(shortWaiter);
        assertThat(lock.waiters.queue).hasSize(1);
    }

    @Test
    void waiterRetriesOnlyWhenLocalReleaseIsConfirmed() {
        Grant grant = acquireGrant(OPTIONS, false);
        lock.acquire(LONG_WAIT.withLease(Duration.ofSeconds(5)), HOLDER, now());
        lock.onReleased(grant, now());
        Ticket released = takeSingle(Effect.Release.class).ticket();
        respondBusy(takeSingle(Effect.Acquire.class).request(), Duration.ofSeconds(20));

        lock.onReleaseResponse(released, new ReleaseAnswer.Unknown(new IllegalStateException("down")), now());
        lock.onReleaseResponse(new Ticket(1, new ProcessId("other", 1)), new ReleaseAnswer.Released(), now());
        assertThat(effectsOfType(Effect.Acquire.class)).isEmpty();
        lock.onReleaseResponse(released, new ReleaseAnswer.Released(), now());
        respondBusy(takeSingle(Effect.Acquire.class).request(), Duration.ofSeconds(20));
        nowMillis += OPTIONS.retryInterval().toMillis();
        lock.onReleaseResponse(released, new ReleaseAnswer.Released(), now());
        assertThat(effectsOfType(Effect.Acquire.class))
                .as("after a duplicate response")
                .isEmpty();
    }

    @Test
    void localReleaseDoesNotConsumeLaterWakeUp() {
        Grant grant = acquireGrant(OPTIONS, false);
        lock.acquire(LONG_WAIT.withLease(Duration.ofSeconds(5)), HOLDER, now());
        lock.onReleased(grant, now());
        Ticket released = takeSingle(Effect.Release.class).ticket();
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        lock.onReleaseResponse(released, new ReleaseAnswer.Released(), now());
        respondBusy(request, Duration.ofSeconds(20));
        respondBusy(takeSingle(Effect.Acquire.class).request(), Duration.ofSeconds(20));

        lock.onWakeUp(now());

        takeSingle(Effect.Acquire.class);
    }
}

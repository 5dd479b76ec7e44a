package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.test.VirtualTime;
import io.coordination.time.Alarm;
import io.coordination.time.HybridClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests how a {@link Stripe}, one partition of the lock manager's resources, drops idle resources and manages their
 * timers.
 */
class StripeTests {

    private static final ProcessId SELF = new ProcessId("me", 1);
    private static final Holder HOLDER = new Holder(SELF, "thread");
    private static final LockOptions OPTIONS = LockOptions.defaults();

    private final VirtualTime time = new VirtualTime();
    private final LockCounters counters = new LockCounters(1_000, 1_000);
    private final EffectRunner runner =
            new EffectRunner(new LocalLeaseStore(time), List.of(), counters, resource -> this.stripe, time);
    private final Alarm alarm = new Alarm(time, () -> this.stripe.tick());
    private final Stripe stripe = new Stripe(time, new Tickets(SELF, new HybridClock()), runner::run, alarm, counters);

    @Test
    void idleResourcesAreDropped() {
        for (int i = 0; i < 1_000; i++) {
            release(acquire(seat(i)));
        }

        assertThat(retainedResources()).isEmpty();
        assertThat(stripe.timers.size()).isZero();
        assertThat(counters.whenIdle()).as("no resource is in use").isCompleted();
    }

    @Test
    void reacquiredResourceIsNotEvicted() {
        release(acquire(seat(0)));
        Grant held = acquire(seat(0));
        for (int i = 1; i <= 1_000; i++) {
            release(acquire(seat(i)));
        }

        assertThat(retainedResources()).containsExactly(seat(0));
        release(held);
        assertThat(held.state()).isEqualTo(LeaseState.RELEASED);
        assertThat(retainedResources()).isEmpty();
    }

    @Test
    void reacquiredResourceIsStillRenewed() {
        release(acquire(seat(0)));
        Grant held = acquire(seat(0));

        time.advance(OPTIONS.lease().multipliedBy(5));

        assertThat(held.state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void shortWaitTimesOutDespiteLaterTimer() {
        Grant held = acquire(seat(0));
        LockOptions shortWait = OPTIONS.withWaitAtMost(Duration.ofSeconds(1));
        Waiter waiter = stripe.step(seat(0), (lock, now) -> lock.acquire(shortWait, HOLDER, now));
        assertThat(stripe.timers.size())
                .as("the earlier timer replaces the later timer")
                .isEqualTo(1);

        time.advance(Duration.ofSeconds(1));

        assertThat(waiter).isCompletedWithValueMatching(outcome -> outcome instanceof Refusal);
        release(held);
    }

    @Test
    void idleResourcesHaveNoTimer() {
        for (int i = 0; i < 100; i++) {
            release(acquire(seat(i)));
        }

        time.advance(OPTIONS.lease());

        assertThat(time.scheduled()).isZero();
        assertThat(stripe.timers.size()).isZero();
        assertThat(retainedResources()).isEmpty();
    }

    @Test
    void deadlineOfEarlierWaiterIsDiscarded() {
        LockOptions shortWait = OPTIONS.withWaitAtMost(Duration.ofSeconds(1));
        Grant first = acquire(seat(0));
        Waiter second = stripe.step(seat(0), (lock, now) -> lock.acquire(shortWait, HOLDER, now));
        release(first);
        release((Grant) second.join());
        Grant third = acquire(seat(0));
        stripe.step(seat(0), (lock, now) -> lock.acquire(OPTIONS, HOLDER, now));

        List<Long> nanosUntilDue = new ArrayList<>();
        stripe.forEach(
                (resource, lock) -> nanosUntilDue.add(lock.due() - time.now().nanos()));

        assertThat(nanosUntilDue)
                .singleElement()
                .satisfies(nanos ->
                        assertThat(nanos).isGreaterThan(Duration.ofSeconds(2).toNanos()));
        release(third);
    }

    @Test
    void timersFireWhenDueRegardlessOfInsertionOrder() {
        LockOptions unrenewed = OPTIONS.withRenew(false);
        Grant longLease = acquire(seat(0), unrenewed.withLease(Duration.ofSeconds(60)));
        Grant shortLease = acquire(seat(1), unrenewed.withLease(Duration.ofSeconds(10)));
        Grant otherShortLease = acquire(seat(2), unrenewed.withLease(Duration.ofSeconds(10)));

        time.advance(Duration.ofSeconds(10));

        assertThat(shortLease.state()).isEqualTo(LeaseState.LOST);
        assertThat(otherShortLease.state()).as("due at the same moment").isEqualTo(LeaseState.LOST);
        assertThat(longLease.state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void earlierTimerReplacesLaterTimer() {
        for (int seconds : List.of(60, 10, 20)) {
            acquire(seat(seconds), OPTIONS.withRenew(false).withLease(Duration.ofSeconds(seconds)));
        }
        LockOptions shortWait = OPTIONS.withWaitAtMost(Duration.ofSeconds(1));
        Waiter waiter = stripe.step(seat(60), (lock, now) -> lock.acquire(shortWait, HOLDER, now));
        assertThat(stripe.timers.size()).isEqualTo(3);

        time.advance(Duration.ofSeconds(1));

        assertThat(waiter).isDone();
        assertThat(stripe.timers.size()).isEqualTo(3);
    }

    @Test
    void stripeLockIsReleasedAfterEveryCall() {
        release(acquire(seat(0)));
        stripe.runAll(ResourceLock::shutDown);
        assertThat(stripe.timers.size()).isLessThanOrEqualTo(1);

        assertThat(CompletableFuture.supplyAsync(this::retainedResources))
                .succeedsWithin(Duration.ofSeconds(30))
                .isEqualTo(List.of());
    }

    private Grant acquire(Resource resource) {
        return acquire(resource, OPTIONS);
    }

    private Grant acquire(Resource resource, LockOptions options) {
        assertThat(counters.admit(() -> 0)).isNull();
        Waiter waiter = stripe.step(resource, (lock, now) -> lock.acquire(options, HOLDER, now));
        return (Grant) waiter.join();
    }

    private void release(Grant grant) {
        stripe.run(grant.waiter.resource, (lock, now) -> lock.onReleased(grant, now));
    }

    private List<Resource> retainedResources() {
        List<Resource> resources = new ArrayList<>();
        stripe.forEach((resource, lock) -> resources.add(resource));
        return resources;
    }

    private static Resource seat(int number) {
        return Resource.of("seat", Integer.toString(number));
    }
}

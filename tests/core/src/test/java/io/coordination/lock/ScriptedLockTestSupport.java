package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Base class for scripted tests of one {@link ResourceLock}. Provides its clock, the events that it receives, and the
 * effects that it requests.
 */
class ScriptedLockTestSupport {

    static final Duration LEASE = Duration.ofSeconds(30);
    static final LockOptions OPTIONS = LockOptions.defaults().withLease(LEASE);
    static final LockOptions NO_WAIT = OPTIONS.withWaitAtMost(Duration.ZERO);
    static final Holder HOLDER = new Holder(new ProcessId("me", 1), "thread");

    private static final Resource SEAT = Resource.named("seat");

    final ArrayDeque<Effect> effects = new ArrayDeque<>();
    final ResourceLock lock = new ResourceLock(SEAT, new Tickets(HOLDER.process(), new HybridClock()), effects);
    long nowMillis = 1_000;

    final Grant acquireGrant(LockOptions options, boolean othersMayWait) {
        lock.acquire(options, HOLDER, now());
        LeaseRequest request = takeSingle(Effect.Acquire.class).request();
        lock.onAcquireResponse(request, grantedAnswer(request, othersMayWait), now());
        return takeSingle(Effect.DeliverGrant.class).grant();
    }

    final AcquireAnswer grantedAnswer(LeaseRequest request, boolean othersMayWait) {
        return new AcquireAnswer.Granted(now().micros(), request.sentAt(), othersMayWait);
    }

    final void respondBusy(LeaseRequest request, Duration remaining) {
        lock.onAcquireResponse(request, new AcquireAnswer.Busy(remaining, null), now());
    }

    final Moment now() {
        return new Moment(nowMillis * 1_000_000, 1_700_000_000_000_000L + nowMillis * 1_000);
    }

    final <E extends Effect> List<E> effectsOfType(Class<E> kind) {
        return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /**
     * Asserts that there is exactly one effect of this kind, and removes it so that the next one is again the only one.
     */
    final <E extends Effect> E takeSingle(Class<E> kind) {
        List<E> found = effectsOfType(kind);
        assertThat(found).as("%s among %s", kind.getSimpleName(), effects).hasSize(1);
        effects.remove(found.get(0));
        return found.get(0);
    }
}

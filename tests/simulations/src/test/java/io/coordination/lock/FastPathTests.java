package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.test.VirtualTime;
import io.coordination.time.HybridClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class FastPathTests {

    private static final Resource SEAT = Resource.named("seat");
    private static final ProcessId SELF = new ProcessId("a", 1);

    private final VirtualTime time = new VirtualTime();
    private final LocalLeaseStore store = new LocalLeaseStore(time);
    private final Queue<Effect> effects = new ArrayDeque<>();
    private final ResourceLock lock =
            new ResourceLock(SEAT, new Tickets(SELF, new HybridClock()), store.fastPath(time), effects);

    private Waiter requestLock() {
        return lock.acquire(LockOptions.defaults(), new Holder(SELF, "main"), time.now());
    }

    @Test
    void freeLockNeedsNoStoreRequest() {
        requestLock();
        lock.onReleased(lock.held(), time.now());

        assertThat(effects).hasExactlyElementsOfTypes(Effect.DeliverGrant.class, Effect.Ended.class);
        assertThat(lock.isIdle()).isTrue();
    }

    @Test
    void waiterOfAnotherManagerIsWokenAndNotOvertaken() {
        ProcessId other = new ProcessId("b", 1);
        Waiter first = requestLock();
        store.acquire(
                new LeaseRequest(
                        SEAT, new Ticket(1, other), Duration.ofSeconds(1), new Holder(other, "main"), time.now()),
                answer -> {});
        lock.onReleased(lock.held(), time.now());
        store.release(SEAT, first.ticket, answer -> lock.onReleaseResponse(first.ticket, answer, time.now()));
        requestLock();

        assertThat(effects)
                .hasExactlyElementsOfTypes(
                        Effect.DeliverGrant.class,
                        Effect.Ended.class,
                        Effect.Release.class,
                        Effect.Confirm.class,
                        Effect.Acquire.class);
    }

    @Test
    void grantsNothingAfterShutdown() {
        lock.shutDown(time.now());
        Waiter late = requestLock();

        assertThat(effects).containsExactly(new Effect.Refuse(late, Refusal.SHUT_DOWN, time.now()));
    }

    @Test
    void fastPathIsUnavailableWithDifferentTimeSource() {
        assertThat(store.fastPath(new VirtualTime())).isNull();
    }
}

package io.coordination.jdbc.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.LeaseStoreFixture;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;

/** Ten instances wait for one lock, and retry only when they are woken. */
@ParameterizedClass
@StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL", "REDIS", "REDIS_CLUSTER"})
@Timeout(120)
@Tag("integration")
class HandOverTests {

    private static final Resource SEAT = Resource.of("sé:at€\uD83C\uDFAB", "1:2");
    private static final String BROADCAST_WAKE_UP = SharedWakeUps.text(SharedWakeUps.EVERYBODY, SEAT);

    private final LeaseStoreFixture fixture;
    private final LeaseRequest holder = LeaseStoreFixture.request(SEAT, "holder");
    private final List<LeaseRequest> waiters = IntStream.range(0, 10)
            .mapToObj(number -> LeaseStoreFixture.request(SEAT, "web-" + number))
            .toList();

    HandOverTests(LeaseStoreFixture.Kind kind) {
        fixture = new LeaseStoreFixture(kind);
    }

    @BeforeEach
    void acquireAndEnqueueWaiters() throws Exception {
        acquire(holder);
        assertAllBusy(waiters);
        assertThat(fixture.wakeUps())
                .as("the holder is notified of the first waiter")
                .containsExactly(wakeUpFor(holder));
    }

    @AfterEach
    void close() throws Exception {
        fixture.close();
    }

    @Test
    void eachReleaseWakesOnlyTheNextInstance() throws Exception {
        LeaseRequest last = assertHandedOverInOrder(holder, waiters.subList(0, 9));

        release(last);
        acquire(waiters.get(9));
        release(waiters.get(9));

        acquire(LeaseStoreFixture.request(SEAT, "later"));
    }

    @Test
    void waitersThatGiveUpAreSkipped() throws Exception {
        for (int number : new int[] {0, 1, 4}) {
            release(waiters.get(number));
        }

        assertHandedOverInOrder(holder, Stream.of(2, 3, 5, 6).map(waiters::get).toList());
    }

    @Test
    void wokenWaiterThatGivesUpWakesNextWaiter() throws Exception {
        release(holder);
        assertThat(fixture.wakeUps()).containsExactly(wakeUpFor(waiters.get(0)));

        assertHandedOverInOrder(waiters.get(0), waiters.subList(1, 4));
    }

    @Test
    void deadWaitersDelayTheOthersOnlyOnce() throws Exception {
        List<LeaseRequest> liveWaiters =
                Stream.of(1, 3, 5, 7, 9).map(waiters::get).toList();
        release(holder);
        assertThat(fixture.wakeUps()).containsExactly(wakeUpFor(waiters.get(0)));

        // Retry, as the waiter would when it polls for free locks
        Awaitility.await()
                .pollInterval(Duration.ofMillis(50))
                .until(() -> fixture.store.acquire(liveWaiters.get(0)) instanceof AcquireAnswer.Granted);
        assertThat(fixture.wakeUps()).containsExactly(BROADCAST_WAKE_UP);
        assertAllBusy(liveWaiters.subList(1, 5));
        fixture.wakeUps();

        assertHandedOverInOrder(liveWaiters.get(0), liveWaiters.subList(1, 4));
    }

    @Test
    void legacyWaiterIsWokenByBroadcast() throws Exception {
        fixture.simulateLegacyWaiter();

        release(holder);

        assertThat(fixture.wakeUps()).containsExactly(BROADCAST_WAKE_UP);
        acquire(waiters.get(0));
        assertAllBusy(waiters.subList(1, 10));
        fixture.wakeUps();
        assertHandedOverInOrder(waiters.get(0), waiters.subList(1, 4));
    }

    /** Verifies that each release wakes only the next expected waiter, and returns the last holder. */
    private LeaseRequest assertHandedOverInOrder(LeaseRequest first, List<LeaseRequest> expected) throws Exception {
        LeaseRequest current = first;
        for (LeaseRequest next : expected) {
            release(current);
            assertThat(fixture.wakeUps()).containsExactly(wakeUpFor(next));
            assertThat(acquire(next).othersMayWait()).isTrue();
            current = next;
        }
        return current;
    }

    private void assertAllBusy(List<LeaseRequest> requests) throws Exception {
        for (LeaseRequest request : requests) {
            assertThat(fixture.store.acquire(request)).isInstanceOf(AcquireAnswer.Busy.class);
        }
    }

    private AcquireAnswer.Granted acquire(LeaseRequest request) throws Exception {
        AcquireAnswer response = fixture.store.acquire(request);
        assertThat(response).isInstanceOf(AcquireAnswer.Granted.class);
        return (AcquireAnswer.Granted) response;
    }

    private void release(LeaseRequest request) throws Exception {
        fixture.store.release(SEAT, request.ticket());
    }

    private static String wakeUpFor(LeaseRequest request) {
        return SharedWakeUps.text(request.ticket().owner().toString(), SEAT);
    }
}

package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;

/** Ten instances wait for one lock, and retry only when they are woken. */
@ParameterizedClass
@StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL", "REDIS", "REDIS_CLUSTER"})
@Timeout(120)
class HandOverTests {

    private static final Resource SEAT = Resource.of("sé:at€\uD83C\uDFAB", "1:2");
    private static final String EVERYBODY = SharedWakeUps.text(SharedWakeUps.EVERYBODY, SEAT);

    private final StoreAtHand under;
    private final LeaseRequest holder = StoreAtHand.request(SEAT, "holder");
    private final List<LeaseRequest> waiters = IntStream.range(0, 10)
            .mapToObj(number -> StoreAtHand.request(SEAT, "web-" + number))
            .toList();

    HandOverTests(StoreAtHand.Kind kind) {
        under = new StoreAtHand(kind);
    }

    @BeforeEach
    void queueUp() throws Exception {
        take(holder);
        askInVain(waiters);
        assertThat(under.wakeUps()).as("the holder is notified of the first waiter").containsExactly(wakeUpOf(holder));
    }

    @AfterEach
    void close() throws Exception {
        under.close();
    }

    @Test
    void eachReleaseWakesOnlyTheNextInstance() throws Exception {
        LeaseRequest last = serveInOrder(holder, waiters.subList(0, 9));

        release(last);
        take(waiters.get(9));
        release(waiters.get(9));

        take(StoreAtHand.request(SEAT, "later"));
    }

    @Test
    void waitersThatGiveUpAreSkipped() throws Exception {
        for (int number : new int[] {0, 1, 4}) {
            release(waiters.get(number));
        }

        serveInOrder(holder, Stream.of(2, 3, 5, 6).map(waiters::get).toList());
    }

    @Test
    void aWokenWaiterThatGivesUpPassesItsTurnOn() throws Exception {
        release(holder);
        assertThat(under.wakeUps()).containsExactly(wakeUpOf(waiters.get(0)));

        serveInOrder(waiters.get(0), waiters.subList(1, 4));
    }

    @Test
    void halfOfTheWaitersDieAndDelayTheOthersOnce() throws Exception {
        List<LeaseRequest> living = Stream.of(1, 3, 5, 7, 9).map(waiters::get).toList();
        release(holder);
        assertThat(under.wakeUps()).containsExactly(wakeUpOf(waiters.get(0)));

        // Retry, as the waiter's poll for free locks would cause it to
        Awaitility.await()
                .pollInterval(Duration.ofMillis(50))
                .until(() -> under.store.acquire(living.get(0)) instanceof AcquireAnswer.Granted);
        assertThat(under.wakeUps()).containsExactly(EVERYBODY);
        askInVain(living.subList(1, 5));
        under.wakeUps();

        serveInOrder(living.get(0), living.subList(1, 4));
    }

    @Test
    void aWaiterOfAnEarlierReleaseIsWokenWithAllOthers() throws Exception {
        under.waitAsAnEarlierRelease();

        release(holder);

        assertThat(under.wakeUps()).containsExactly(EVERYBODY);
        take(waiters.get(0));
        askInVain(waiters.subList(1, 10));
        under.wakeUps();
        serveInOrder(waiters.get(0), waiters.subList(1, 4));
    }

    /** Returns the last holder. */
    private LeaseRequest serveInOrder(LeaseRequest first, List<LeaseRequest> expected) throws Exception {
        LeaseRequest current = first;
        for (LeaseRequest next : expected) {
            release(current);
            assertThat(under.wakeUps()).containsExactly(wakeUpOf(next));
            assertThat(take(next).othersMayWait()).isTrue();
            current = next;
        }
        return current;
    }

    private void askInVain(List<LeaseRequest> requests) throws Exception {
        for (LeaseRequest request : requests) {
            assertThat(under.store.acquire(request)).isInstanceOf(AcquireAnswer.Busy.class);
        }
    }

    private AcquireAnswer.Granted take(LeaseRequest request) throws Exception {
        AcquireAnswer answer = under.store.acquire(request);
        assertThat(answer).isInstanceOf(AcquireAnswer.Granted.class);
        return (AcquireAnswer.Granted) answer;
    }

    private void release(LeaseRequest request) throws Exception {
        under.store.release(SEAT, request.ticket());
    }

    private static String wakeUpOf(LeaseRequest request) {
        return SharedWakeUps.text(request.ticket().owner().toString(), SEAT);
    }
}

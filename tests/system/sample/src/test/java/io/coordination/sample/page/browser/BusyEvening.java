package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;

/** The box office with everything that its page can show: rushes, seats sold and reserved, locks and operations with waiters. */
final class BusyEvening implements AutoCloseable {

    /** Of 96; nobody else asks for the last seats. */
    private static final int WANTED = 92;

    private static final int SOLD = 93;
    private static final int RESERVED = 94;
    private static final int LOCKED = 95;

    private final String wanted;
    private final HeldSeat held;
    private final HeldTurn turn;

    BusyEvening(BoxOfficeApi api, DistributedLockManager locks, AtomicOperationExecutor operations) {
        api.ensureRush(false);
        api.ensureRush(true);
        api.post("/api/seats/" + api.seatOfTheEvening(SOLD) + "/purchase?buyer=ada");
        api.post("/api/seats/" + api.seatOfTheEvening(RESERVED) + "/reservation?buyer=ada");
        wanted = "#seat-" + api.seatOfTheEvening(WANTED);
        held = new HeldSeat(locks, api.seatOfTheEvening(LOCKED), 2);
        turn = new HeldTurn(operations);
    }

    /** Fails to buy a seat on the page, and waits until it shows all there is. */
    void awaitOn(Page page) {
        // By script: a click would be where the Tab key goes on from
        page.script("""
                document.getElementById('trouble').value = 'OUT_OF_PAPER';
                [arguments[0], '#buy'].forEach((css) => document.querySelector(css).click());
                """, wanted);
        page.soon().untilAsserted(() -> {
            assertThat(page.lock(held.title())).contains("2 waiting");
            assertThat(page.count(".facts")).isEqualTo(2);
            assertThat(page.count("#evening [data-status=SOLD]")).isPositive();
            assertThat(page.count("#evening [data-status=RESERVED]")).isPositive();
            assertThat(page.count("#evening .locked")).isPositive();
            assertThat(page.count("#history td:nth-child(5)")).isEqualTo(8);
            assertThat(page.count("#story [data-kind=UNDONE]")).isEqualTo(2);
            assertThat(page.text("#operations")).contains("running", "queued");
            assertThat(page.text("#recent")).contains("succeeded", "charge, reserve");
            assertThat(page.text("#news")).contains("reserved", "free again");
        });
        page.expectRefusals("/purchase?");
    }

    @Override
    public void close() {
        turn.close();
        held.close();
    }
}

package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;

/**
 * Populates every part of the page with data: results of rushes (bursts of concurrent purchases), sold and reserved
 * seats, and locks and operations with waiters.
 */
final class BusyPage implements AutoCloseable {

    /** Positions among the 96 seats. No other test uses the last four. */
    private static final int FAILING_SEAT_INDEX = 92;

    private static final int SOLD_SEAT_INDEX = 93;
    private static final int RESERVED_SEAT_INDEX = 94;
    private static final int LOCKED_SEAT_INDEX = 95;

    private final String failingSeatSelector;
    private final HeldSeat heldSeat;
    private final BlockedOperation operation;

    BusyPage(BoxOfficeApi api, DistributedLockManager locks, AtomicOperationExecutor operations) {
        api.ensureRush(false);
        api.ensureRush(true);
        api.post("/api/seats/" + api.eveningSeatId(SOLD_SEAT_INDEX) + "/purchase?buyer=ada");
        api.post("/api/seats/" + api.eveningSeatId(RESERVED_SEAT_INDEX) + "/reservation?buyer=ada");
        failingSeatSelector = "#seat-" + api.eveningSeatId(FAILING_SEAT_INDEX);
        heldSeat = new HeldSeat(locks, api.eveningSeatId(LOCKED_SEAT_INDEX), 2);
        operation = new BlockedOperation(operations);
    }

    /** Makes a failing purchase on the page, and waits until all parts of the page are filled. */
    void awaitFilled(BoxOfficePage page) {
        // Use a script, because a real click would move the starting point of the Tab key
        page.executeScript("""
                document.getElementById('fault').value = 'OUT_OF_PAPER';
                [arguments[0], '#buy'].forEach((css) => document.querySelector(css).click());
                """, failingSeatSelector);
        page.eventually().untilAsserted(() -> {
            assertThat(page.lockText(heldSeat.title())).contains("2 waiting");
            assertThat(page.count(".facts")).isEqualTo(2);
            assertThat(page.count("#evening [data-status=SOLD]")).isPositive();
            assertThat(page.count("#evening [data-status=RESERVED]")).isPositive();
            assertThat(page.count("#evening .locked")).isPositive();
            assertThat(page.count("#history td:nth-child(5)")).isEqualTo(8);
            assertThat(page.count("#timeline [data-kind=UNDONE]")).isEqualTo(2);
            assertThat(page.text("#operations")).contains("running", "queued");
            assertThat(page.text("#recent")).contains("succeeded", "charge, reserve");
            assertThat(page.text("#news")).contains("reserved", "free again");
        });
        page.expectFailedRequests("/purchase?");
        page.openTab("order");
        page.click("#ask");
        page.eventually()
                .untilAsserted(() -> assertThat(page.text("#conversation")).contains("Held back"));
        page.openTab("state");
        page.click("#pay");
        page.eventually()
                .untilAsserted(() -> assertThat(page.text("#booking-steps")).contains("rolled back"));
        page.openTab("queue");
        page.eventually().until(() -> page.count("#submitted li") > 0);
        page.openTab("links");
        page.eventually().until(() -> page.count("#link-views .panel") == 3);
    }

    @Override
    public void close() {
        operation.close();
        heldSeat.close();
    }
}

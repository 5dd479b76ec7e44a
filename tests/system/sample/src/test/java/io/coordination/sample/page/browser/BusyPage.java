package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;

/** Fills every part of the page: rushes, sold and reserved seats, and locks and operations with waiters. */
final class BusyPage implements AutoCloseable {

    /** Positions among the 96 seats. No other test uses the last four. */
    private static final int FAILING = 92;

    private static final int SOLD = 93;
    private static final int RESERVED = 94;
    private static final int LOCKED = 95;

    private final String failingSeat;
    private final HeldSeat held;
    private final BlockedOperation operation;

    BusyPage(BoxOfficeApi api, DistributedLockManager locks, AtomicOperationExecutor operations) {
        api.ensureRush(false);
        api.ensureRush(true);
        api.post("/api/seats/" + api.eveningSeatId(SOLD) + "/purchase?buyer=ada");
        api.post("/api/seats/" + api.eveningSeatId(RESERVED) + "/reservation?buyer=ada");
        failingSeat = "#seat-" + api.eveningSeatId(FAILING);
        held = new HeldSeat(locks, api.eveningSeatId(LOCKED), 2);
        operation = new BlockedOperation(operations);
    }

    /** Makes a failing purchase on the page, and waits until all parts of the page are filled. */
    void awaitOn(Page page) {
        // Use a script, because a real click would move the starting point of the Tab key
        page.script("""
                document.getElementById('fault').value = 'OUT_OF_PAPER';
                [arguments[0], '#buy'].forEach((css) => document.querySelector(css).click());
                """, failingSeat);
        page.eventually().untilAsserted(() -> {
            assertThat(page.lock(held.title())).contains("2 waiting");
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
        page.expectRefusals("/purchase?");
    }

    @Override
    public void close() {
        operation.close();
        held.close();
    }
}

package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

@BrowserTest
class StateTabTests {

    @Test
    void bookingChangesOnlyIfGuardAndActionsSucceed(BoxOfficePage page) {
        page.openTab("state");

        page.click("#expired-card");
        page.click("#pay");
        await(
                page,
                "RESERVED",
                0,
                "failed guard: the card has expired",
                "result GUARD_REJECTED: the booking stays RESERVED");

        page.click("#expired-card");
        page.click("#pay");
        await(
                page,
                "RESERVED",
                0,
                "done 45 € charged",
                "failed the printer is out of paper",
                "rolled back 45 € refunded",
                "result ACTION_FAILED: the booking stays RESERVED");

        page.click("#no-paper");
        page.click("#pay");
        await(page, "PAID", 45, "done ticket printed", "result COMMITTED: the booking is now PAID");

        page.click("#pay");
        await(page, "PAID", 45, "result NOT_PERMITTED: the booking stays PAID");

        page.click("#refund");
        await(page, "RESERVED", 0, "done 45 € refunded", "result COMMITTED: the booking is now RESERVED");
    }

    private static void await(BoxOfficePage page, String state, int euros, String... lastSteps) {
        page.eventually().untilAsserted(() -> {
            assertThat(page.texts("#booking-steps li")).endsWith(lastSteps);
            assertThat(page.text("#machine [aria-current]")).isEqualTo(state);
            assertThat(page.text("#charged")).endsWith(" " + euros + " €.");
        });
    }
}

package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.BoxOfficeCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@BrowserTest
class StateTabTests {

    @Autowired
    BoxOfficeCluster cluster;

    @Test
    void bookingChangesOnlyIfGuardAndActionsSucceed(BoxOfficePage page) {
        page.openTab("state");

        page.click("#expired-card");
        page.click("#pay");
        await(
                page,
                "RESERVED",
                0,
                "failed box-a: guard: the card has expired",
                "result box-a: GUARD_REJECTED: the booking is RESERVED");

        page.click("#expired-card");
        page.click("#pay");
        await(
                page,
                "RESERVED",
                0,
                "done box-a: 45 € charged",
                "failed box-a: the printer is out of paper",
                "rolled back box-a: 45 € refunded",
                "result box-a: ACTION_FAILED: the booking is RESERVED");

        page.click("#no-paper");
        page.click("#pay");
        await(page, "PAID", 45, "done box-a: ticket printed", "result box-a: COMMITTED: the booking is PAID");

        page.click("#pay");
        await(page, "PAID", 45, "result box-a: NOT_PERMITTED: the booking is PAID");

        page.click("#refund");
        await(page, "RESERVED", 0, "done box-a: 45 € refunded", "result box-a: COMMITTED: the booking is RESERVED");
    }

    @Test
    void bookingIsPaidOnceIfTwoInstancesPayAtOnce(BoxOfficePage page) {
        page.openTab("state");

        page.click("#pay-twice");

        page.eventually().untilAsserted(() -> {
            assertThat(page.texts("#booking-steps li"))
                    .anyMatch(step -> step.matches("result box-[ab]: COMMITTED: the booking is PAID"))
                    .anyMatch(step -> step.startsWith("result box-b"))
                    .filteredOn(step -> step.startsWith("result"))
                    .anyMatch(step -> step.matches(".*(CONFLICT|NOT_PERMITTED): the booking is PAID"));
            assertThat(page.text("#charged")).isEqualTo("The booking is PAID, and the card is charged with 45 €.");
        });
        new BoxOfficeApi(cluster.http("box-c")).post("/api/booking?event=REFUND");
        await(page, "RESERVED", 0, "result box-c: COMMITTED: the booking is RESERVED");
    }

    private static void await(BoxOfficePage page, String state, int euros, String... lastSteps) {
        page.eventually().untilAsserted(() -> {
            assertThat(page.texts("#booking-steps li")).endsWith(lastSteps);
            assertThat(page.text("#machine [aria-current]")).isEqualTo(state);
            assertThat(page.text("#charged")).endsWith(" " + euros + " €.");
        });
    }
}

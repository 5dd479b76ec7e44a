package io.coordination.sample;

import org.springframework.test.web.servlet.client.RestTestClient;

/**
 * Shared by the tests of each store: runs a rush (a burst of concurrent purchases) of 64 buyers for 30 seats, with the
 * lock enabled.
 */
final class LockedRush {

    private LockedRush() {}

    static void assertSellsEverySeatOnce(RestTestClient http) {
        http.post()
                .uri("/api/rush?locked=true&buyers=64&seats=30")
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.seatsSoldTwice")
                .isEqualTo(0)
                .jsonPath("$.seatsSold")
                .isEqualTo(30)
                .jsonPath("$.tickets")
                .isEqualTo(30)
                .jsonPath("$.failures")
                .isEqualTo(0);
    }
}

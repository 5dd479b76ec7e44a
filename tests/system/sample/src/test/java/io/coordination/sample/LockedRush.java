package io.coordination.sample;

import org.springframework.test.web.servlet.client.RestTestClient;

/** 64 buyers who want 30 seats at all instances at once, whatever arbitrates. */
final class LockedRush {

    private LockedRush() {}

    static void sellsEverySeatOnce(RestTestClient http) {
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

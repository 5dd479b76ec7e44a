package io.coordination.sample;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.show.SeatStatus;
import io.coordination.sample.show.ShowRepository;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.client.RestTestClient;

@BoxOfficeTest
@ActiveProfiles({"postgres", "jdbc"})
@DirtiesContext
class PostgresTests {

    @Autowired
    RestTestClient http;

    @Autowired
    ShowRepository shows;

    @DynamicPropertySource
    static void registerDatabaseProperties(DynamicPropertyRegistry properties) throws IOException {
        // The embedded server's shutdown hook stops it when the JVM exits
        EmbeddedPostgres postgres = EmbeddedPostgres.start();
        properties.add("spring.datasource.url", () -> postgres.getJdbcUrl("postgres", "postgres"));
        properties.add("spring.datasource.username", () -> "postgres");
    }

    @Test
    void concurrentPurchasesWithLockSellEachSeatOnce() {
        LockedRush.assertSellsEverySeatOnce(http);
    }

    @Test
    void reservedSeatCanBeBought() {
        var show = shows.create("Matinee", 1);
        long seat = show.seats().get(0).id();

        http.post()
                .uri("/api/seats/{id}/reservation?buyer=ada", seat)
                .exchange()
                .expectStatus()
                .isOk();
        assertThat(shows.find(show.id()).orElseThrow().seats().get(0).status()).isEqualTo(SeatStatus.RESERVED);

        http.post()
                .uri("/api/seats/{id}/purchase?buyer=ada", seat)
                .exchange()
                .expectStatus()
                .isOk();
        assertThat(shows.find(show.id()).orElseThrow().seats().get(0).status()).isEqualTo(SeatStatus.SOLD);
    }

    @Test
    void failedPurchaseIsRolledBack() {
        var show = shows.create("Matinee", 1);
        long seat = show.seats().get(0).id();

        for (String fault : List.of("OUT_OF_PAPER", "NONE")) {
            http.post()
                    .uri("/api/seats/{id}/purchase?buyer=ada&fault={fault}", seat, fault)
                    .exchange()
                    .expectStatus()
                    .value(status -> assertThat(status == 200)
                            .as("%d with fault %s", status, fault)
                            .isEqualTo(fault.equals("NONE")));
        }

        http.get()
                .uri("/api/shows/{id}/books", show.id())
                .exchange()
                .expectBody()
                .jsonPath("$.tickets")
                .isEqualTo(1)
                .jsonPath("$.charges")
                .isEqualTo(2)
                .jsonPath("$.refunds")
                .isEqualTo(1)
                .jsonPath("$.balanced")
                .isEqualTo(true);
    }
}

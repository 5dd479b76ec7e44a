package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.client.RestTestClient;

@BrowserTest
class QueueTabTests {

    @Autowired
    RestTestClient http;

    @Autowired
    AtomicOperationExecutor operations;

    @Test
    void burstWaitsInTheQueueAndRunsByPriority(BoxOfficePage page) {
        page.openTab("queue");
        // Holds the printer, so that the page shows the whole queue
        var jam = new CompletableFuture<String>();
        operations.submit(
                Operation.ofAsync("jam", context -> jam).withKey("printer").withTimeout(null));
        try {
            page.click("#print");

            page.eventually().untilAsserted(() -> {
                assertThat(page.texts("#print-queue li"))
                        .containsExactly(
                                "safety notice CRITICAL, queued",
                                "tickets HIGH, queued",
                                "programmes MEDIUM, queued",
                                "invoices MEDIUM, queued",
                                "posters LOW, queued",
                                "envelopes HIGH, waits for tickets");
                assertThat(page.texts("#gauges dd")).containsExactly("5", "1");
                assertThat(page.count("#print[aria-disabled=true]")).isEqualTo(1);
            });
            http.post().uri("/api/printer").exchange().expectStatus().isEqualTo(HttpStatus.CONFLICT);
        } finally {
            jam.complete("cleared");
        }

        page.eventually().untilAsserted(() -> {
            assertThat(page.texts("#printed b"))
                    .containsExactly("safety notice", "tickets", "envelopes", "programmes", "invoices", "posters");
            assertThat(page.texts("#gauges dd")).containsExactly("0", "0");
        });

        // The tickets of the first burst do not satisfy the dependency of the second
        page.click("#print");

        page.eventually()
                .untilAsserted(() -> assertThat(page.texts("#printed b"))
                        .hasSize(6)
                        .startsWith("programmes")
                        .containsSubsequence("safety notice", "tickets", "envelopes", "invoices", "posters"));
    }
}

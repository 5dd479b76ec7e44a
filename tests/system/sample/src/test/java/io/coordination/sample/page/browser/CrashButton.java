package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;

/** Operates the page's crash button, for a test that runs each instance as a separate process. */
public final class CrashButton implements AutoCloseable {

    private final BoxOfficePage page;

    /** Opens the page of an instance. */
    public CrashButton(URI instance) {
        page = BoxOfficePage.open(BrowserExtension.chromium().driver(), "http://127.0.0.1:" + instance.getPort() + "/");
        page.openTab("purchases");
    }

    /** Crashes a purchase of the first seat, waits until the seat is free again, and returns the timeline. */
    public List<String> pressAndAwaitRefund() {
        page.click("#evening .seat");
        page.click("#crash");
        page.eventually().untilAsserted(() -> {
            assertThat(page.text("#timeline-news")).startsWith("2 steps undone");
            assertThat(page.count("#evening .seat[aria-pressed=true][data-status=FREE]"))
                    .isEqualTo(1);
            assertThat(page.text("#revenue")).startsWith("The books balance").endsWith("1 charge, 1 refunded.");
        });
        page.expectFailedRequests("/api/demo/crash?");
        return PurchasePanelTests.timeline(page);
    }

    /** Waits until the button is disabled, and returns the reason that the page gives. */
    public String awaitDisabledReason() {
        page.eventually().until(() -> page.count("#crash[aria-disabled=true]") == 1);
        return page.text("#crash-hint");
    }

    /** Leaves the page, which would otherwise keep polling stopped instances. */
    @Override
    public void close() {
        BrowserExtension.chromium().driver().get("about:blank");
    }
}

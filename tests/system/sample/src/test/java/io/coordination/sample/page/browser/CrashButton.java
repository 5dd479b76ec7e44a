package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;

/** The crash button, for a test that runs each instance as a process. */
public final class CrashButton implements AutoCloseable {

    private final Page page;

    /** Opens the page of an instance. */
    public CrashButton(URI instance) {
        page = Page.open(BrowserExtension.chromium().driver(), "http://127.0.0.1:" + instance.getPort() + "/");
    }

    /** Crashes the purchase of the first seat. Returns its story, when the page shows the seat as free again. */
    public List<String> pressAndAwaitRefund() {
        page.click("#evening .seat");
        page.click("#crash");
        page.soon().untilAsserted(() -> {
            assertThat(page.text("#story-news")).startsWith("2 steps undone");
            assertThat(page.count("#evening .seat[aria-pressed=true][data-status=FREE]"))
                    .isEqualTo(1);
            assertThat(page.text("#till")).startsWith("The books balance").endsWith("1 charge, 1 paid back.");
        });
        page.expectRefusals("/api/demo/crash?");
        return PurchaseOnThePageTests.story(page);
    }

    /** Waits until the button is disabled, and returns the reason that the page gives. */
    public String awaitRefusal() {
        page.soon().until(() -> page.count("#crash[aria-disabled=true]") == 1);
        return page.text("#crash-hint");
    }

    /** Leaves the page, which would otherwise keep asking instances that have ended. */
    @Override
    public void close() {
        BrowserExtension.chromium().driver().get("about:blank");
    }
}

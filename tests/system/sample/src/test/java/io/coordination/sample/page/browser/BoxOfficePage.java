package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.springframework.core.io.ClassPathResource;

/** The page object of the box office. */
final class BoxOfficePage {

    static final List<String> TABS = List.of("rush", "purchases", "queue", "order", "state", "links");

    private final ChromeDriver driver;

    private BoxOfficePage(ChromeDriver driver) {
        this.driver = driver;
    }

    /** Loads the page in a wide window with the light theme, and waits for its first data. */
    static BoxOfficePage open(ChromeDriver driver, String address) {
        var page = new BoxOfficePage(driver);
        page.browserLog().drainErrors();
        page.setViewport(1280, 900);
        page.setColorScheme("light");
        driver.get(address);
        page.eventually()
                .untilAsserted(() -> assertThat((String) page.executeScript("return document.body.dataset.live"))
                        .isEqualTo("yes"));
        return page;
    }

    /** Opens one of the {@link #TABS}. */
    void openTab(String name) {
        click(".tabs a[href='#" + name + "']");
        eventually().until(() -> find("#" + name + "-tab").isDisplayed());
    }

    /** The texts of all matching elements, each on one line. */
    List<String> texts(String css) {
        return executeScript(
                "return [...document.querySelectorAll(arguments[0])].map((node) => node.textContent)", css);
    }

    /** Polls for a condition, with a timeout that is long enough for a busy machine. */
    ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(60)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(200));
    }

    BrowserLog browserLog() {
        return new BrowserLog(driver);
    }

    /** Expects failed requests to the given path, and clears them. Any other browser error fails the test. */
    void expectFailedRequests(String path) {
        assertThat(browserLog().drainErrors())
                .isNotEmpty()
                .allSatisfy(error -> assertThat(error).contains(path));
    }

    WebElement find(String css) {
        return driver.findElement(By.cssSelector(css));
    }

    /**
     * Returns the text of an element, or an empty string if it does not exist. Finds and reads the element in one step,
     * because the page may replace it at any time.
     */
    String text(String css) {
        return executeScript("return document.querySelector(arguments[0])?.innerText ?? ''", css);
    }

    /** The entries of a description list, by term. */
    Map<String, String> descriptionList(String css) {
        return executeScript("""
                const facts = [...document.querySelectorAll(`${arguments[0]} > div`)];
                return Object.fromEntries(facts.map((fact) => ['dt', 'dd'].map((part) => fact.querySelector(part).innerText)));
                """, css);
    }

    /** The text of a held lock, or empty if the page does not show it. */
    String lockText(String title) {
        return executeScript("""
                const locks = [...document.querySelectorAll('.lock')];
                return locks.find((lock) => lock.querySelector('b').innerText === arguments[0])?.innerText ?? '';
                """, title);
    }

    int count(String css) {
        return this.<Long>executeScript("return document.querySelectorAll(arguments[0]).length", css)
                .intValue();
    }

    void enterText(String css, String text) {
        WebElement input = find(css);
        input.clear();
        input.sendKeys(text);
    }

    /** Waits until the element is enabled, and clicks it. */
    void click(String css) {
        runWhenEnabled(css, () -> find(css).click());
    }

    /** Sends the second click of a double click. */
    void clickAgain(String css) {
        executeScript(
                "document.querySelector(arguments[0]).dispatchEvent(new MouseEvent('click', { detail: 2 }))", css);
    }

    /**
     * Waits until the element is enabled, and runs the action. Redraws are paused meanwhile, as they could disable or
     * move it.
     */
    void runWhenEnabled(String css, Runnable action) {
        eventually()
                .alias(css + " can be used")
                .until(() -> this.<Boolean>runWithScriptFile("freeze.js", "return freezeIfUsable(arguments[0])", css));
        try {
            action.run();
        } finally {
            // The function is undefined if the action has left the page
            executeScript("window.resumeResponses?.()");
        }
    }

    /** Sends keys to the focused element. */
    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** A CSS selector of the focused element, or "body" if there is none. */
    String focusedSelector() {
        return this.<String>runWithScriptFile("focus.js", "return focused()");
    }

    /** Sets the size of the viewport. Narrow widths emulate a phone. */
    void setViewport(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
    }

    /** Sets the color scheme, "light" or "dark". Also disables transitions, so that tests see the final colors. */
    void setColorScheme(String scheme) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                Map.of("name", "prefers-color-scheme", "value", scheme),
                                Map.of("name", "prefers-reduced-motion", "value", "reduce"))));
    }

    /** A PNG of the whole page, including the part below the viewport. */
    byte[] screenshot() {
        List<Long> pageSize = executeScript(
                "const { scrollWidth, scrollHeight } = document.documentElement; return [scrollWidth, scrollHeight]");
        Map<String, Object> clip =
                Map.of("x", 0, "y", 0, "width", pageSize.get(0), "height", pageSize.get(1), "scale", 1);
        Map<String, Object> response = executeCdpCommand(
                "Page.captureScreenshot", Map.of("format", "png", "captureBeyondViewport", true, "clip", clip));
        return Base64.getDecoder().decode((String) response.get("data"));
    }

    <T> T runWithScriptFile(String file, String script, Object... arguments) {
        return executeScript(readScript(file) + script, arguments);
    }

    @SuppressWarnings("unchecked")
    <T> T executeScript(String script, Object... arguments) {
        return (T) ((JavascriptExecutor) driver).executeScript(script, arguments);
    }

    Map<String, Object> executeCdpCommand(String name, Map<String, Object> parameters) {
        return driver.executeCdpCommand(name, parameters);
    }

    private static String readScript(String file) {
        try {
            return new ClassPathResource(file, BoxOfficePage.class).getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

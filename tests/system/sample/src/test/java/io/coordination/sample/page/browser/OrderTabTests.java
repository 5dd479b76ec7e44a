package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

@BrowserTest
class OrderTabTests {

    private static final String QUESTION = "“Is seat B4 free?” [box-a: 1, box-b: 0, box-c: 0]";
    private static final String ANSWER = "“Yes, it is.” [box-a: 1, box-b: 1, box-c: 0]";
    private static final String THIRD_INSTANCE = "#conversation > :nth-child(3) ";

    @Test
    void answerWaitsWhileTheQuestionIsDelayed(BoxOfficePage page) {
        ask(page, "60");

        page.eventually().untilAsserted(() -> {
            assertThat(page.texts("#conversation > :nth-child(2) li"))
                    .containsExactly("Delivered: " + QUESTION, "Sent: " + ANSWER);
            assertThat(page.texts(THIRD_INSTANCE + "li")).containsExactly("Held back: " + ANSWER);
            assertThat(page.text(THIRD_INSTANCE + ".clock")).endsWith("[box-a: 0, box-b: 0, box-c: 0]");
            assertThat(page.text("#order-result")).startsWith("The answer is waiting.");
        });
    }

    @Test
    void lateQuestionIsDeliveredBeforeItsAnswer(BoxOfficePage page) {
        ask(page, "1");

        page.eventually().untilAsserted(() -> {
            assertThat(page.texts(THIRD_INSTANCE + "li"))
                    .containsExactly("Held back: " + ANSWER, "Delivered: " + QUESTION, "Delivered: " + ANSWER);
            assertThat(page.text(THIRD_INSTANCE + ".clock")).endsWith("[box-a: 1, box-b: 1, box-c: 0]");
            assertThat(page.text("#order-result"))
                    .isEqualTo("The answer arrived first, but box-c delivered the question first.");
        });
    }

    @Test
    void listenerGetsTheQuestionFirstAlthoughItsLinkIsCut(BoxOfficePage page) {
        page.openTab("order");
        page.enterText("#delay", "1");
        page.click("#ask-listener");

        page.eventually().untilAsserted(() -> {
            assertThat(page.texts(THIRD_INSTANCE + "b"))
                    .containsExactly("Delivered: “Is seat B4 free?”", "Delivered: “Yes, it is.”");
            assertThat(page.text("#order-result")).isEqualTo("The listener on box-c got the question first.");
        });
    }

    private static void ask(BoxOfficePage page, String delaySeconds) {
        page.openTab("order");
        page.enterText("#delay", delaySeconds);
        page.click("#ask");
    }
}

package io.coordination.spring.websocket;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.spring.websocket.ChatInstances.Browser;
import io.coordination.spring.websocket.ChatInstances.LinkMode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.messaging.simp.SimpMessagingTemplate;

/** Two instances run the same listeners, which send to a browser connected to the first instance. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class ListenerFramesTests {
    private static final String DURABLE_TOPIC_PROPERTY = "coordination.messages.topics.orders.publish=durable";

    @RegisterExtension
    final ChatInstances chats = new ChatInstances();

    private ConfigurableApplicationContext a;
    private ConfigurableApplicationContext b;
    private Browser ada;

    private void start(Class<?> listeners) throws Exception {
        a = chats.start("a", LinkMode.DIRECT, listeners, DURABLE_TOPIC_PROPERTY);
        b = chats.start("b", LinkMode.DIRECT, listeners, DURABLE_TOPIC_PROPERTY);
        ada = connectBrowser(a);
    }

    private Browser connectBrowser(ConfigurableApplicationContext instance) throws Exception {
        Browser browser =
                chats.connect(instance, "ada").subscribe("/topic/sales").subscribe("/user/queue/orders");
        awaitEarlierFrames(browser);
        return browser;
    }

    private void awaitEarlierFrames(Browser browser) {
        for (var sender : List.of(a, b)) {
            browser.awaitProbe(sender, "/topic/sales");
            browser.awaitProbe(sender, "/user/ada/queue/orders");
        }
    }

    private void publish(String topic, String order) throws Exception {
        PublishOptions untilHandled = PublishOptions.defaults().withGuarantee(Guarantee.HANDLED);
        a.getBean(CrossInstanceSynchronizer.class)
                .publish(topic, order, untilHandled)
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES);
    }

    private static List<String> warnedListeners(CapturedOutput output) {
        return Pattern.compile("The listener \"(\\w+)\" sends to .* LocalBrowsers.ONLY")
                .matcher(output)
                .results()
                .map(warning -> warning.group(1))
                .toList();
    }

    @Test
    void duplicatingListenerIsReportedOnce(CapturedOutput output) throws Exception {
        start(DuplicatingListeners.class);
        for (var instance : List.of(a, b)) {
            var unused = instance.getBean(CrossInstanceSynchronizer.class)
                    .subscribe(Subscriber.of(
                                    "sales",
                                    String.class,
                                    message -> ChatInstances.template(instance).convertAndSend("/topic/sales", "api"))
                            .withName("api"));
        }

        for (int i = 0; i < 2; i++) {
            publish("sales", "sale");
            publish("orders", "order");
        }

        eventually(() -> assertThat(ada.received).hasSize(12).containsOnly("sale", "order", "api"));
        assertThat(warnedListeners(output)).containsExactlyInAnyOrder("board", "notes", "api");
        assertThat(ada.headerNames).noneMatch(name -> name.startsWith("coordination"));
    }

    @Test
    void nonDuplicatingSendersCauseNoWarning(CapturedOutput output) throws Exception {
        start(NonDuplicatingListeners.class);
        Browser secondTab = connectBrowser(b);

        publish("sales", "sale");
        publish("orders", "order");

        for (Browser browser : List.of(ada, secondTab)) {
            eventually(() -> assertThat(browser.received).contains("sale", "sale for ada", "sale of a", "order"));
            awaitEarlierFrames(browser);
            assertThat(browser.received).hasSize(4);
            assertThat(browser.headerNames).contains("priority").noneMatch(name -> name.startsWith("coordination"));
        }
        assertThat(warnedListeners(output)).isEmpty();
    }

    record DuplicatingListeners(SimpMessagingTemplate template) {
        @CausalListener(topic = "sales", name = "board")
        public void broadcast(String sale) {
            template.convertAndSend("/topic/sales", sale);
        }

        @CausalListener(topic = "orders", name = "notes")
        public void sendToUser(String order) {
            template.convertAndSendToUser("ada", "/queue/orders", order);
        }
    }

    record NonDuplicatingListeners(SimpMessagingTemplate template, Environment environment) {
        @CausalListener("sales")
        public void broadcast(String sale) {
            template.convertAndSend("/topic/sales", sale, LocalBrowsers.ONLY);
        }

        @CausalListener("sales")
        public void sendToUser(String sale) {
            template.convertAndSendToUser(
                    "ada", "/queue/orders", sale + " for ada", Map.of("priority", 1), LocalBrowsers.ONLY);
        }

        @CausalListener("sales")
        public void broadcastFromOneInstance(String sale) {
            if ("a".equals(environment.getProperty("coordination.node-id"))) {
                template.convertAndSend("/topic/sales", sale + " of a");
            }
        }

        @CausalListener(topic = "orders", oncePerApplication = true)
        public void broadcastOncePerApplication(String order) {
            template.convertAndSend("/topic/sales", order);
        }
    }
}

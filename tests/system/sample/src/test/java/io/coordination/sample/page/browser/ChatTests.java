package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.chat.Chat;
import io.coordination.test.network.Wire;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.chrome.ChromeDriver;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;

/**
 * Tests the features of Spring's simple broker with stomp.js in a browser, on three instances behind a proxy. Windows 0
 * and 1 belong to Ada, and window 2 to Bob. With {@code -Dchat.instances=1}, the same tests show how Spring behaves
 * without this library.
 */
class ChatTests {

    private static final int INSTANCE_COUNT = Integer.getInteger("chat.instances", 3);
    private static final List<ConfigurableApplicationContext> RUNNING_INSTANCES = new CopyOnWriteArrayList<>();
    private static Wire proxy;

    private final ChromeDriver browser = BrowserExtension.chromium().driver();

    @BeforeAll
    static void startAll() {
        IntStream.range(0, INSTANCE_COUNT).forEach(i -> RUNNING_INSTANCES.add(start(i)));
        AtomicInteger next = new AtomicInteger();
        proxy = new Wire(0, () -> port(next.getAndIncrement() % RUNNING_INSTANCES.size()));
    }

    private static ConfigurableApplicationContext start(int number) {
        return new SpringApplicationBuilder(Chat.class)
                .properties(
                        "spring.config.name=chat",
                        "server.port=0",
                        "spring.sql.init.mode=never",
                        "spring.datasource.url=jdbc:h2:mem:chat;DB_CLOSE_DELAY=-1",
                        "coordination.store=jdbc",
                        "coordination.websocket.span-instances=" + (INSTANCE_COUNT > 1),
                        "coordination.node-id=chat-" + number)
                .run();
    }

    private static int port(int number) {
        return RUNNING_INSTANCES.get(number).getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    @AfterAll
    static void stopAll() {
        proxy.close();
        RUNNING_INSTANCES.forEach(ConfigurableApplicationContext::close);
        RUNNING_INSTANCES.clear();
    }

    @AfterEach
    void closeWindows() {
        browser.executeScript("return Promise.all(windows.map((each) => each.deactivate()))");
        RUNNING_INSTANCES.forEach(instance -> eventually()
                .until(() -> instance.getBean(SimpUserRegistry.class).getUserCount() == 0));
        // Discard the errors of connections that this test broke, so that they do not fail the next test
        browser.get("about:blank");
        new BrowserLog(browser).drainErrors();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20));
    }

    private void openWindows(String destination, Map<String, String> headers) {
        browser.get("http://127.0.0.1:" + port(0) + "/webjars/stomp__stompjs/7.2.1/bundles/stomp.umd.min.js");
        browser.executeScript("""
                (0, eval)(document.body.textContent);
                const [brokerURL, destination, headers] = arguments;
                window.windows = ['ada', 'ada', 'bob'].map((login) => {
                  const client = new StompJs.Client({ brokerURL, connectHeaders: { login }, reconnectDelay: 100 });
                  client.received = [];
                  client.onConnect = () => {
                    client.subscription = client.subscribe(destination, (frame) => client.received.push(frame), headers);
                    client.subscribe('/topic/marks', (frame) => (client.mark = frame.body));
                  };
                  client.activate();
                  return client;
                });
                """, "ws://127.0.0.1:" + proxy.port() + "/stomp", destination, headers);
        RUNNING_INSTANCES.forEach(instance -> eventually()
                .until(() -> instance.getBean(SimpUserRegistry.class)
                                .findSubscriptions(subscription ->
                                        subscription.getDestination().equals("/topic/marks"))
                                .size()
                        == 3));
        awaitDelivery();
    }

    /** Sends a marker from each window until all windows have it. Then they have also received all earlier frames. */
    private void awaitDelivery() {
        for (int i = 0; i < 3; i++) {
            Object[] markerArguments = {i, UUID.randomUUID().toString()};
            eventually().until(() -> (Boolean) browser.executeScript("""
                    const [from, body] = arguments;
                    if (windows.every((each) => each.mark === body)) return true;
                    if (windows[from].connected) windows[from].publish({ destination: '/topic/marks', body });
                    return false;
                    """, markerArguments));
        }
    }

    private void send(String destination, String body) {
        browser.executeScript(
                "windows[0].publish({ destination: arguments[0], body: arguments[1] })", destination, body);
    }

    private List<Object> receivedFrames(String frameExpression) {
        awaitDelivery();
        return List.copyOf((List<?>) browser.executeScript(
                "return windows.map((each) => each.received.map((frame) => " + frameExpression + ").join())"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            default destination,        /topic/plain,      /app/plain,            012
            @SendTo,                    /topic/room/1,     /app/room/1,           012
            another destination,        /topic/room/2,     /app/room/1,           ''
            pattern,                    /topic/room/*,     /app/room/1,           012
            from browser to broker,     /topic/direct,     /topic/direct,         012
            @SendToUser,                /user/queue/notes, /app/me,               01
            one session,                /user/queue/notes, /app/window,           0
            convertAndSendToUser,       /user/queue/notes, /app/to/bob,           2
            from browser to user,       /user/queue/notes, /user/bob/queue/notes, 2
            @MessageExceptionHandler,   /user/queue/notes, /app/fail,             01
            @SubscribeMapping,          /app/welcome,      /app/nothing,          012
            forbidden to send,          /topic/staff,      /topic/staff,          ''
            destination of the links,   /coordination/*,   /coordination/messages, ''
            """)
    void frameReachesExpectedWindows(String feature, String subscribed, String sentTo, String windows) {
        openWindows(subscribed, Map.of());
        send(sentTo, "hello");
        String frame = "hello at " + subscribed.replace("*", "1");
        assertThat(receivedFrames("frame.body + ' at ' + frame.headers.destination"))
                .as(feature)
                .isEqualTo(Stream.of("0", "1", "2")
                        .map(window -> windows.contains(window) ? frame : "")
                        .toList());
    }

    @Test
    void selectorsAndInterceptorsFilterFrames() {
        openWindows("/topic/staff", Map.of("selector", "headers.nativeHeaders['team'][0] == 'red'"));
        for (var instance : RUNNING_INSTANCES) {
            for (String team : List.of("red", "blue")) {
                instance.getBean(SimpMessagingTemplate.class)
                        .convertAndSend("/topic/staff", List.of(1), Map.of("team", team));
            }
        }
        assertThat(receivedFrames("frame.headers.team + frame.body + frame.headers['content-type']"))
                .containsExactly(
                        "",
                        "",
                        String.join(",", Collections.nCopies(RUNNING_INSTANCES.size(), "red[1]application/json")));
    }

    @Test
    void smallAndLargeFramesKeepTheirOrder() {
        openWindows("/topic/sizes", Map.of());
        List<Integer> sizes =
                IntStream.range(0, 200).mapToObj(i -> i == 100 ? 200_000 : i).toList();
        sizes.forEach(size -> RUNNING_INSTANCES
                .get(0)
                .getBean(SimpMessagingTemplate.class)
                .convertAndSend("/topic/sizes", new byte[size]));
        assertThat(receivedFrames("frame.binaryBody.length"))
                .containsOnly(sizes.stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    @Test
    void usersAndSubscriptionsSpanInstances() {
        openWindows("/topic/news", Map.of());
        for (var instance : RUNNING_INSTANCES) {
            SimpUserRegistry users = instance.getBean(SimpUserRegistry.class);
            assertThat(users.getUsers()).extracting(SimpUser::getName).containsExactlyInAnyOrder("ada", "bob");
            assertThat(users.getUser("ada").getSessions()).hasSize(2);
        }
        eventually().until(() -> countForwardedFrames("/topic/news") == RUNNING_INSTANCES.size() - 1);
        browser.executeScript("windows.forEach((each) => each.subscription.unsubscribe())");
        eventually().until(() -> countForwardedFrames("/topic/news") == 0);
    }

    private static double countForwardedFrames(String destination) {
        var sent = RUNNING_INSTANCES
                .get(0)
                .getBean(MeterRegistry.class)
                .find("coordination.websocket.frames")
                .tag("outcome", "sent")
                .functionCounter();
        double before = sent == null ? 0 : sent.count();
        RUNNING_INSTANCES.get(0).getBean(SimpMessagingTemplate.class).convertAndSend(destination, "news");
        return sent == null ? 0 : sent.count() - before;
    }

    @Test
    void windowsReconnectAfterRestart() {
        openWindows("/user/queue/notes", Map.of());
        RUNNING_INSTANCES.get(0).close();
        RUNNING_INSTANCES.set(0, start(0));
        awaitDelivery();
        SimpUserRegistry users = RUNNING_INSTANCES.get(0).getBean(SimpUserRegistry.class);
        eventually().until(() -> users.findSubscriptions(subscription -> true).size() == 6);
        RUNNING_INSTANCES
                .get(0)
                .getBean(SimpMessagingTemplate.class)
                .convertAndSendToUser("ada", "/queue/notes", "back");
        eventually()
                .untilAsserted(() -> assertThat(receivedFrames("frame.body")).containsExactly("back", "back", ""));
    }
}

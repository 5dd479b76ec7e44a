package io.coordination.spring.websocket;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Channel;
import io.coordination.spring.websocket.ChatInstances.Browser;
import io.coordination.spring.websocket.ChatInstances.LinkMode;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.socket.messaging.SessionDisconnectEvent;

@Tag("system")
class LastFramesTests {
    private static final int SESSIONS = 30;

    /** In total, the frames are seven times as large as the flow control window of a link. */
    private static final int FRAMES_PER_SESSION = 15;

    private static final String PADDING = " ".repeat(4_000);

    @RegisterExtension
    final ChatInstances chats = new ChatInstances();

    @ParameterizedTest
    @CsvSource({"DIRECT,graceful,false", "THROUGH_STORE,immediate,false", "LISTED,immediate,true"})
    void framesSentDuringShutdownReachOtherInstance(LinkMode linkMode, String shutdown, boolean hasBrokerExecutor)
            throws Exception {
        var remaining = chats.start("a", linkMode, Object.class);
        var stopping = chats.start(
                "b",
                linkMode,
                PresenceAnnouncer.class,
                "server.shutdown=" + shutdown,
                "chat.broker-executor=" + hasBrokerExecutor);
        Browser ada = chats.connect(remaining, "ada").subscribe("/topic/presence");
        ada.awaitProbe(stopping, "/topic/presence");
        for (int i = 0; i < SESSIONS; i++) {
            chats.connect(stopping, "user" + i);
        }

        stopping.close();

        eventually(() -> assertThat(ada.received.size()).isEqualTo(SESSIONS * FRAMES_PER_SESSION));
    }

    @Test
    void shutdownWaitsForAsyncListener() throws Exception {
        var remaining = chats.start("a", LinkMode.DIRECT, Object.class);
        var stopping = chats.start("b", LinkMode.DIRECT, SlowPresenceAnnouncer.class);
        Browser ada = chats.connect(remaining, "ada").subscribe("/topic/presence");
        ada.awaitProbe(stopping, "/topic/presence");
        chats.connect(stopping, "bob");

        stopping.close();

        eventually(() -> assertThat(ada.received).containsExactly("bob has left"));
    }

    record PresenceAnnouncer(SimpMessagingTemplate template) {
        @EventListener
        void onDisconnect(SessionDisconnectEvent event) {
            for (int i = 0; i < FRAMES_PER_SESSION; i++) {
                template.convertAndSend("/topic/presence", event.getUser().getName() + PADDING);
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    static class SlowPresenceAnnouncer {
        @Autowired
        @Lazy
        SimpMessagingTemplate template;

        @Autowired
        ApplicationContext context;

        @Bean
        static ThreadPoolTaskExecutor taskExecutor() {
            return new ThreadPoolTaskExecutor();
        }

        @Async
        @EventListener
        public void onDisconnect(SessionDisconnectEvent event) throws InterruptedException {
            // Simulate slow work, which ends early if the shutdown proceeds without waiting for it
            CountDownLatch unlinked = new CountDownLatch(1);
            var unused = context.getBean(Channel.class).watch(change -> unlinked.countDown());
            boolean unusedResult = unlinked.await(500, TimeUnit.MILLISECONDS);
            template.convertAndSend("/topic/presence", event.getUser().getName() + " has left");
        }
    }
}

package io.coordination.spring.websocket;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.websocket.ChatInstances.Browser;
import io.coordination.spring.websocket.ChatInstances.LinkMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.user.SimpUserRegistry;

@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class FirstFramesTests {
    @RegisterExtension
    final ChatInstances chats = new ChatInstances();

    @ParameterizedTest
    @EnumSource
    void newInstanceKnowsRemoteUsersWhenReady(LinkMode linkMode, CapturedOutput output) throws Exception {
        Browser ada = connectBrowserToFirstInstance(linkMode);

        chats.start("b", linkMode, StartupSender.class);

        eventually(() -> assertThat(ada.received).containsExactlyInAnyOrder("1 user", "for ada"));
        assertThat(output).doesNotContain("has not received the subscriptions");
    }

    @Test
    void frameSentDuringStartupWaitsForSubscriptions() throws Exception {
        Browser ada = connectBrowserToFirstInstance(LinkMode.THROUGH_STORE);

        chats.start("b", LinkMode.THROUGH_STORE, EarlySender.class);

        eventually(() -> assertThat(ada.received).containsExactly("early"));
    }

    private Browser connectBrowserToFirstInstance(LinkMode linkMode) throws Exception {
        var a = chats.start("a", linkMode, Object.class);
        Browser ada = chats.connect(a, "ada").subscribe("/topic/news").subscribe("/user/queue/notes");
        ada.awaitProbe(a, "/topic/news");
        ada.awaitProbe(a, "/user/ada/queue/notes");
        return ada;
    }

    record StartupSender(SimpMessagingTemplate template, SimpUserRegistry users) implements ApplicationRunner {
        @Override
        public void run(ApplicationArguments arguments) {
            template.convertAndSend("/topic/news", users.getUserCount() + " user");
            template.convertAndSendToUser("ada", "/queue/notes", "for ada");
        }
    }

    record EarlySender(SimpMessagingTemplate template, ApplicationContext context) implements SmartLifecycle {
        @Override
        public int getPhase() {
            return context.getBean("coordinationMessagesLifecycle", SmartLifecycle.class)
                    .getPhase();
        }

        @Override
        public void start() {
            template.convertAndSendToUser("ada", "/queue/notes", "early");
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }
    }
}

package io.coordination.spring.websocket;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.websocket.ChatInstances.Browser;
import io.coordination.spring.websocket.ChatInstances.LinkMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.StringUtils;

@Tag("system")
class UserDestinationsTests {
    @RegisterExtension
    final ChatInstances chats = new ChatInstances();

    /**
     * The broker receives the browser's destination and Spring's translation of it in either order, so a test with a
     * single user could pass by chance.
     */
    @ParameterizedTest
    @CsvSource({"/user,/,/queue/notes,false", "/private/,.,/notes.new,true"})
    void brokerWithoutPrefixesReachesRemoteUsers(String prefix, String separator, String queue, boolean isOrdered)
            throws Exception {
        String[] properties = {
            "chat.prefixes=",
            "chat.user-prefix=" + prefix,
            "chat.separator=" + separator,
            "chat.receive-in-order=" + isOrdered
        };
        var a = chats.start("a", LinkMode.DIRECT, Object.class, properties);
        var b = chats.start("b", LinkMode.DIRECT, Object.class, properties);
        String userPrefix = StringUtils.trimTrailingCharacter(prefix, '/');
        Browser eavesdropper =
                chats.connect(a, "eve").subscribe(userPrefix + "/user0" + queue).subscribe("/end");

        for (int i = 0; i < 5; i++) {
            String user = "user" + i;
            Browser browser = chats.connect(a, user).subscribe(userPrefix + queue);
            browser.awaitProbe(b, userPrefix + "/" + user + queue);
            ChatInstances.template(b).convertAndSendToUser(user, queue, "for " + user);
            eventually(() -> assertThat(browser.received).containsExactly("for " + user));
        }

        eavesdropper.awaitProbe(b, "/end");
        assertThat(eavesdropper.received).isEmpty();
    }
}

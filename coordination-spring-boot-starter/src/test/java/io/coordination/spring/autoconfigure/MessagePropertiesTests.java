package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.causal.MessageSettings;
import io.coordination.causal.Publishing;
import io.coordination.causal.SubscriberOptions;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

@ExtendWith(OutputCaptureExtension.class)
class MessagePropertiesTests {

    private final ApplicationContextRunner contextRunner =
            new ApplicationContextRunner().withUserConfiguration(Properties.class);

    @Test
    void defaultsMatchCoreDefaults() {
        withBoundProperties(messages -> {
            assertThat(messages.settings()).isEqualTo(MessageSettings.defaults());
            assertThat(messages.topics()).isEmpty();
        });
    }

    @Test
    void allPropertiesAreBound() {
        withBoundProperties(
                messages -> {
                    assertThat(messages.settings())
                            .isEqualTo(new MessageSettings(64, 1 << 20, 2 << 20, Duration.ofMinutes(5)));
                    MessageProperties.Topic topic = messages.topics().get("seats");
                    assertThat(topic).isNotNull();
                    assertThat(topic.applyTo(SubscriberOptions.defaults()))
                            .isEqualTo(new SubscriberOptions(
                                    4, 3, Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(5), null));
                    assertThat(messages.publishing()).isEqualTo(Map.of("seats", Publishing.AFTER_COMMIT));
                },
                "coordination.messages.window=64",
                "coordination.messages.unhandled-bytes=1MB",
                "coordination.messages.buffered-bytes=2MB",
                "coordination.messages.patience=5m",
                "coordination.messages.topics.seats.concurrency=4",
                "coordination.messages.topics.seats.attempts=3",
                "coordination.messages.topics.seats.first-backoff=1s",
                "coordination.messages.topics.seats.longest-backoff=2s",
                "coordination.messages.topics.seats.timeout=5s",
                "coordination.messages.topics.seats.publish=after-commit",
                "coordination.messages.topics.news.attempts=1");
    }

    @Test
    void allInvalidValuesAreReportedTogether(CapturedOutput output) {
        SpringApplication application = new SpringApplication(Properties.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setDefaultProperties(Map.of(
                "coordination.messages.window", "3",
                "coordination.messages.unhandled-bytes", "1KB",
                "coordination.messages.buffered-bytes", "-1B",
                "coordination.messages.patience", "10ms",
                "coordination.messages.topics[ ].attempts", "1",
                "coordination.messages.topics.seats.concurrency", "0",
                "coordination.messages.topics.seats.attempts", "0",
                "coordination.messages.topics.seats.first-backoff", "0s",
                "coordination.messages.topics.seats.longest-backoff", "-1s",
                "coordination.messages.topics.seats.timeout", "0s"));

        assertThatThrownBy(application::run).isInstanceOf(Exception.class);

        assertThat(output)
                .contains("APPLICATION FAILED TO START")
                .contains("coordination.messages.window", "window must be from 4 to")
                .contains("coordination.messages.unhandled-bytes", "unhandledBytes must be at least")
                .contains("coordination.messages.buffered-bytes", "bufferedBytes must be at least")
                .contains("coordination.messages.patience", "patience must be at least 1 s")
                .contains("coordination.messages.topics[ ]", "A topic must have 1 to 128 characters")
                .contains("coordination.messages.topics[seats].concurrency", "concurrency must be from 1 to 1024")
                .contains("coordination.messages.topics[seats].attempts", "attempts must be positive")
                .contains("coordination.messages.topics[seats].first-backoff", "firstBackoff must be positive")
                .contains("coordination.messages.topics[seats].longest-backoff", "longestBackoff must be positive")
                .contains("coordination.messages.topics[seats].timeout", "timeout must be positive");
    }

    private void withBoundProperties(Consumer<MessageProperties> assertions, String... settings) {
        contextRunner
                .withPropertyValues(settings)
                .run(app -> assertions.accept(
                        app.getBean(CoordinationProperties.class).messages()));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties(CoordinationProperties.class)
    static class Properties {}
}

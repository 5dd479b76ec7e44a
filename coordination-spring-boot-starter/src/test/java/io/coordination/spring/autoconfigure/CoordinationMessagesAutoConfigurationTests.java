package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessagesStatus.State;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Reception;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.causal.VectorClockManager;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.message.FakeSynchronizer;
import io.coordination.spring.message.JsonPayloadCodec;
import io.coordination.spring.message.PlainPayloadCodec;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

@Tag("integration")
class CoordinationMessagesAutoConfigurationTests {

    private final FakeSynchronizer synchronizer = new FakeSynchronizer();

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=local")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationMessagesAutoConfiguration.class,
                    AnnotatedMethodsAutoConfiguration.class))
            .withBean(CrossInstanceSynchronizer.class, () -> synchronizer);

    @Test
    void synchronizerFollowsTheApplicationLifecycle() {
        contextRunner.withUserConfiguration(Subscribers.class).run(context -> {
            assertThat(synchronizer.calls()).containsExactly("subscribe annotated", "subscribe bean", "start");
            assertThat(synchronizer.status().state()).isEqualTo(State.JOINED);

            context.stop();
            context.start();
            assertThat(synchronizer.calls()).hasSize(3);

            context.close();
            assertThat(synchronizer.calls().subList(3, synchronizer.calls().size()))
                    .isNotEmpty()
                    .containsOnly("close");
        });
    }

    record Chat(VectorClockManager<String> clocks) {}

    @Test
    void vectorClockManagerIsLazy() {
        contextRunner.run(context -> {
            assertThat(context).hasSingleBean(VectorClockManager.class);
            assertThat(context.getBeanFactory().containsSingleton("coordinationVectorClockManager"))
                    .isFalse();
        });
    }

    @Test
    void injectedVectorClockManagerHasTheNodeId() {
        contextRunner
                .withPropertyValues("coordination.node-id=box-a")
                .withBean("first", Chat.class)
                .withBean("second", Chat.class)
                .run(context -> {
                    VectorClockManager<String> clocks =
                            context.getBean("first", Chat.class).clocks();

                    assertThat(clocks.processMessage(new VectorClockManager<String>("box-b").createMessage("question")))
                            .isEqualTo(new Reception.Deliverable<>(List.of("question")));
                    assertThat(clocks.createMessage("answer").clock())
                            .asString()
                            .matches("box-a/\\d+:1,box-b:1");
                    assertThat(context.getBean("second", Chat.class).clocks()).isSameAs(clocks);
                });
    }

    @Test
    void messagesOfARestartedInstanceAreNotTakenForDuplicates() {
        var receiver = new VectorClockManager<String>("box-b");
        ApplicationContextRunner instance =
                contextRunner.withPropertyValues("coordination.node-id=box-a").withBean(Chat.class);

        for (String text : List.of("before the restart", "after the restart")) {
            instance.run(context -> assertThat(receiver.processMessage(
                            context.getBean(Chat.class).clocks().createMessage(text)))
                    .isEqualTo(new Reception.Deliverable<>(List.of(text))));
        }
    }

    @Test
    void ownVectorClockManagerReplacesTheDefault() {
        var own = new VectorClockManager<String>("own");

        contextRunner
                .withBean(VectorClockManager.class, () -> own)
                .run(context ->
                        assertThat(context.getBean(VectorClockManager.class)).isSameAs(own));
    }

    @Test
    void messagesStopAfterOperationsAndBeforeLocks() {
        assertThat(new int[] {Phases.PEERS, Phases.LOCKS, Phases.MESSAGES, Phases.OPERATIONS})
                .isSorted();
        contextRunner.run(context -> assertThat(context.getBean("coordinationMessagesLifecycle", SmartLifecycle.class)
                        .getPhase())
                .isEqualTo(Phases.MESSAGES));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void missingLinksAreLoggedOnce(CapturedOutput output) {
        contextRunner
                .withPropertyValues("coordination.store=jdbc")
                .withBean(LeaseStore.class, () -> new LocalLeaseStore(new SystemTimeSource()))
                .withBean(
                        "placed",
                        Subscriber.class,
                        () -> Subscriber.of("orders", OrderPlaced.class, message -> {})
                                .withName("placed"))
                .withBean(
                        "paid",
                        Subscriber.class,
                        () -> Subscriber.of("orders", OrderPaid.class, message -> {})
                                .withName("paid"))
                .run(context -> assertThat(output)
                        .containsOnlyOnce("Messages reach only this instance")
                        .doesNotContain("cannot be distinguished"));
    }

    record OrderPlaced(int amount) {}

    record OrderPaid(int amount) {}

    @Test
    void topicPropertiesOverrideOptionsInCode() {
        contextRunner
                .withUserConfiguration(Subscribers.class)
                .withPropertyValues(
                        "coordination.messages.topics.seats.attempts=9",
                        "coordination.messages.topics.seats.first-backoff=2s",
                        "coordination.messages.topics[seats.sold].timeout=7s")
                .run(context -> {
                    assertThat(synchronizer.subscriber("annotated").options())
                            .isEqualTo(SubscriberOptions.defaults()
                                    .withConcurrency(2)
                                    .withAttempts(9)
                                    .withBackoff(Duration.ofSeconds(2), Duration.ofSeconds(10)));
                    assertThat(synchronizer.subscriber("bean").options())
                            .isEqualTo(SubscriberOptions.defaults()
                                    .withAttempts(25)
                                    .withTimeout(Duration.ofSeconds(7)));
                });
    }

    @Test
    void publishPropertyIsRejectedWithACustomSynchronizer() {
        contextRunner
                .withPropertyValues("coordination.messages.topics.seats.publish=after-commit")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("Call SynchronizerBuilder.publishing where it is built"));
    }

    @Test
    void dottedTopicWithoutBracketsIsRejected() {
        contextRunner
                .withPropertyValues("coordination.messages.topics.seats.sold.timeout=7s")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("coordination.messages.topics.\"[seats.sold]\".timeout"));
    }

    @Test
    void subscribersRequireAPrimarySynchronizer() {
        ApplicationContextRunner twoSynchronizers = contextRunner.withBean("other", FakeSynchronizer.class);

        twoSynchronizers.run(context -> assertThat(context).hasNotFailed());
        twoSynchronizers
                .withUserConfiguration(Subscribers.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("expected single matching bean but found 2"));
    }

    @Test
    void bootJacksonVersionIsPreferredForPayloads() {
        String expected = SpringBootVersion.getVersion().startsWith("3.") ? "row-number" : "row_number";

        assertPropertyIsNamed(expected, contextRunner);
    }

    @Test
    void payloadsUseWhicheverJacksonVersionIsAvailable() {
        assertPropertyIsNamed("row-number", contextRunner.withClassLoader(new FilteredClassLoader("tools.jackson")));
        assertPropertyIsNamed("row_number", contextRunner.withClassLoader(new FilteredClassLoader(ObjectMapper.class)));
    }

    @Test
    void jackson3CodecCanBeInjectedByClass() {
        contextRunner
                .withClassLoader(new FilteredClassLoader(ObjectMapper.class))
                .run(context -> assertThat(context).hasSingleBean(JsonPayloadCodec.class));
    }

    /**
     * Asserts the JSON name of a payload property. The application's Jackson 2 mapper writes kebab case, and its
     * Jackson 3 mapper writes snake case.
     */
    private static void assertPropertyIsNamed(String name, ApplicationContextRunner runner) {
        runner.withBean(
                        ObjectMapper.class,
                        () -> new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE))
                .withBean(
                        JsonMapper.class,
                        () -> JsonMapper.builder()
                                .propertyNamingStrategy(tools.jackson.databind.PropertyNamingStrategies.SNAKE_CASE)
                                .build())
                .run(context -> assertThat(context.getBean(PayloadCodec.class).write(new Seat(7)))
                        .asString()
                        .isEqualTo("{\"" + name + "\":7}"));
    }

    @Test
    void plainCodecIsUsedWithoutJackson() {
        contextRunner
                .withClassLoader(new FilteredClassLoader("tools.jackson", "com.fasterxml.jackson"))
                .run(context -> assertThat(context).getBean(PayloadCodec.class).isInstanceOf(PlainPayloadCodec.class));
    }

    @Test
    void customCodecReplacesTheDefault() {
        contextRunner
                .withBean("custom", PlainPayloadCodec.class)
                .run(context -> assertThat(context).getBean(PayloadCodec.class).isSameAs(context.getBean("custom")));
    }

    @Test
    void synchronizerIsCreatedBeforeAnyLinkOpens() {
        List<String> order = new ArrayList<>();
        new ApplicationContextRunner()
                .withPropertyValues(
                        "coordination.node-id=box-a",
                        "coordination.peers.members.box-a=ws://localhost:9000",
                        "coordination.peers.secret=a secret for tests only")
                .withConfiguration(AutoConfigurations.of(
                        CoordinationPeersAutoConfiguration.class,
                        CoordinationAutoConfiguration.class,
                        CoordinationMessagesAutoConfiguration.class,
                        AnnotatedMethodsAutoConfiguration.class))
                .withBean(Transport.class, () -> new StubTransport(() -> order.add("listens")))
                .withBean(CrossInstanceSynchronizer.class, () -> {
                    order.add("synchronizer");
                    return synchronizer;
                })
                // Otherwise the synchronizer would be created eagerly with all other beans
                .withInitializer(
                        app -> app.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(order).containsExactly("synchronizer", "listens");
                });
    }

    /** A transport that reports when it starts listening and never receives a connection. */
    private record StubTransport(Runnable onListen) implements Transport {

        @Override
        public void listen(Acceptor acceptor) {
            onListen.run();
        }

        @Override
        public void dial(URI address, Pipe.Listener listener) {
            listener.closed("connection refused");
        }

        @Override
        public void close() {}
    }

    record Seat(int rowNumber) {}

    @Configuration(proxyBeanMethods = false)
    static class Subscribers {

        @CausalListener(topic = "seats", name = "annotated", concurrency = 2)
        void on(String seat) {}

        @Bean
        Subscriber<?> bean() {
            return Subscriber.of("seats.sold", String.class, message -> {}).withName("bean");
        }
    }
}

package io.coordination.spring.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.causal.Subscriber;
import io.coordination.discovery.Mailbox;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.spring.internal.lifecycle.OnDemandTests.Board;
import io.coordination.spring.internal.lifecycle.OnDemandTests.Payments;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.message.StoredTopics;
import io.coordination.support.server.FreePort;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** Tests links that cannot start on their first use. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class FailedStartTests {

    @RegisterExtension
    final Applications applications = new Applications();

    private final int port = FreePort.find();

    /** Fails the start in its middle, when the components of the earlier phases have started. */
    static class BrokenMailbox implements BeanPostProcessor, MessageObserver {

        final CompletableFuture<Boolean> mayOpen = new CompletableFuture<>();
        final List<Reason> refusals = new CopyOnWriteArrayList<>();
        volatile boolean isBroken = true;

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof Mailbox)) {
                return bean;
            }
            ProxyFactory proxy = new ProxyFactory(bean);
            proxy.addAdvice((MethodBeforeAdvice) (method, arguments, target) -> {
                if (method.getName().equals("open")) {
                    mayOpen.get(1, TimeUnit.MINUTES);
                    Assert.state(!isBroken, "Broken");
                }
            });
            return proxy.getProxy();
        }

        @Override
        public void refused(String topic, Reason reason) {
            refusals.add(reason);
        }
    }

    /** Returns an instance that has accepted one message before the start of its links failed. */
    private ConfigurableApplicationContext startBrokenPublisher(String store) {
        ConfigurableApplicationContext publisher =
                applications.start(store, List.of(BrokenMailbox.class), "coordination.peers.port=" + port);
        CrossInstanceSynchronizer messages = publisher.getBean(CrossInstanceSynchronizer.class);
        messages.publish("orders", "accepted");
        publisher.getBean(BrokenMailbox.class).mayOpen.complete(true);
        assertThatThrownBy(() -> messages.subscribe(Subscriber.of("orders", String.class, message -> {})))
                .hasRootCauseMessage("Broken");
        return publisher;
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "REDIS"})
    void messagesAreRefusedUntilTheStartSucceeds(String store) {
        List<String> received = applications.start(store, List.of(Board.class)).getBean(Board.class).received;
        ApplicationContext publisher = startBrokenPublisher(store);
        CrossInstanceSynchronizer messages = publisher.getBean(CrossInstanceSynchronizer.class);

        assertThatThrownBy(() -> messages.publish("orders", "refused"))
                .isInstanceOf(MessageRefusedException.class)
                .hasRootCauseMessage("Broken");
        assertThat(publisher.getBean(BrokenMailbox.class).refusals).containsExactly(Reason.NOT_JOINED);

        publisher.getBean(BrokenMailbox.class).isBroken = false;

        StoreBackedInstances.eventually(() -> assertThat(received).containsExactly("accepted"));
        assertThat(messages.tryPublish("orders", "later")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "MARIADB"})
    void durableMessageIsHandledWithoutLinks(String store) {
        Payments payments = applications.start(store, List.of(Payments.class)).getBean(Payments.class);
        ApplicationContext publisher = startBrokenPublisher(store);

        publisher
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(status ->
                        publisher.getBean(CrossInstanceSynchronizer.class).publish("paid", "1"));

        StoreBackedInstances.eventually(() -> assertThat(payments.paid()).containsExactly("1"));
    }

    @Test
    void restartOfTheContextCompletesTheStart() {
        List<String> received = applications.start("H2", List.of(Board.class)).getBean(Board.class).received;
        ConfigurableApplicationContext publisher = startBrokenPublisher("H2");
        publisher.stop();
        publisher.getBean(BrokenMailbox.class).isBroken = false;

        publisher.start();

        assertThat(Applications.isOpen(port)).isTrue();
        StoreBackedInstances.eventually(() -> assertThat(received).containsExactly("accepted"));
    }

    @Test
    void shutdownReportsMessagesThatWereNeverSent(CapturedOutput output) {
        startBrokenPublisher("H2").close();

        assertThat(output).contains("may miss those messages");
    }

    @Test
    void messagingStartsOnceItsTablesAreUpdated() {
        applications.start("POSTGRESQL", List.of());
        ApplicationContext publisher =
                applications.start("POSTGRESQL", List.of(), "coordination.jdbc.initialize-schema=never");
        applications.start("POSTGRESQL", List.of(Payments.class)).close();
        JdbcTemplate jdbc = applications.jdbc("POSTGRESQL");
        jdbc.execute("alter table coordination_outbox_log drop column headers");
        StoreBackedInstances.eventually(
                () -> assertThat(publisher.getBean(StoredTopics.class).readAtStartup())
                        .contains("paid"));
        assertThatThrownBy(publisher.getBean(LinkRuntime.class).gate::openAndAwait)
                .rootCause()
                .hasMessageContaining("headers");

        jdbc.execute("alter table coordination_outbox_log add column headers text");

        publisher.getBean(LinkRuntime.class).gate.openAndAwait();
        assertThat(publisher.getBean(CrossInstanceSynchronizer.class).tryPublish("paid", "1"))
                .isTrue();
    }
}

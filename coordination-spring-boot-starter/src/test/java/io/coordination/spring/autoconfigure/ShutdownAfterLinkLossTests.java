package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.PublishOptions;
import io.coordination.support.server.FreePort;
import io.coordination.test.network.Wire;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Tests an instance that shuts down just after losing its link to another instance. */
@Timeout(60)
@Tag("integration")
class ShutdownAfterLinkLossTests {

    private final int portOfA = FreePort.find();
    private final int portOfB = FreePort.find();

    @Test
    void shutdownDoesNotWaitForFinalConnectionReport() {
        try (Wire proxyToA = new Wire(0, portOfA);
                Wire proxyToB = new Wire(0, portOfB);
                var a = start("a", portOfA, proxyToA, proxyToB);
                var b = start("b", portOfB, proxyToA, proxyToB)) {
            ShutdownObserver observer = a.getBean(ShutdownObserver.class);
            for (var instance : List.of(b, a)) {
                instance.getBean(CrossInstanceSynchronizer.class)
                        .publish("seats", "A-12", PublishOptions.defaults().withGuarantee(Guarantee.DELIVERED))
                        .toCompletableFuture()
                        .join();
            }
            proxyToA.cut();
            proxyToB.cut();

            SpringApplication.exit(a);

            assertThat(observer.hasTimedOut).isFalse();
        }
    }

    private static ConfigurableApplicationContext start(String node, int port, Wire proxyToA, Wire proxyToB) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "coordination.store=local",
                        "coordination.node-id=" + node,
                        "coordination.peers.secret=a secret for tests only",
                        "coordination.peers.address=localhost",
                        "coordination.peers.port=" + port,
                        "coordination.peers.members.a=ws://localhost:" + proxyToA.port(),
                        "coordination.peers.members.b=ws://localhost:" + proxyToB.port())
                .run();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        CoordinationPeersAutoConfiguration.class,
        CoordinationAutoConfiguration.class,
        CoordinationMessagesAutoConfiguration.class,
        CoordinationStateAutoConfiguration.class
    })
    @Import(ShutdownObserver.class)
    static class Application {}

    static class ShutdownObserver implements MessageObserver {

        volatile boolean hasTimedOut;

        @Override
        public void leftEarly() {
            hasTimedOut = true;
        }
    }
}

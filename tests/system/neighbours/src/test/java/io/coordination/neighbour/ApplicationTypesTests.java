package io.coordination.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.MemberChange;
import io.coordination.channel.MemberState;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tests reactive applications, lazy applications, and applications with virtual threads or a management port. */
class ApplicationTypesTests {

    @Test
    void reactiveApplicationVotesAndServesRequests() throws Exception {
        try (Cluster cluster = new Cluster(Reactive.class, WebApplicationType.REACTIVE)) {
            cluster.assertLocksAreExclusive();

            assertThat(cluster.app.getClass().getName()).contains("Reactive");
            assertThat(cluster.fetchStatus("/open")).isEqualTo(200);
        }
    }

    @Test
    void lazyApplicationConnectsAndReceivesMemberEvents() throws Exception {
        try (Cluster cluster = new Cluster(
                ListenerApplication.class, WebApplicationType.NONE, "--spring.main.lazy-initialization=true")) {
            cluster.assertLocksAreExclusive();

            MemberListener listener = cluster.app.getBean(MemberListener.class);
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> listener.upNodes.contains("plain"));
        }
    }

    @Test
    void virtualThreadsAreUsedIfEnabled() throws Exception {
        try (Cluster cluster = new Cluster(
                ListenerApplication.class, WebApplicationType.NONE, "--spring.threads.virtual.enabled=true")) {
            cluster.assertLocksAreExclusive();

            String thread = cluster.app
                    .getBean(AtomicOperationExecutor.class)
                    .submit(Operation.of(
                            "current-thread", context -> Thread.currentThread().toString()))
                    .result()
                    .get();
            assertThat(thread).startsWith("VirtualThread[");
        }
    }

    @Test
    void managementPortExposesCoordinationEndpoint() throws Exception {
        int port = Cluster.freePort();
        try (Cluster cluster = new Cluster(
                ManagementPortApplication.class,
                WebApplicationType.SERVLET,
                "--management.server.port=" + port,
                "--management.endpoints.web.exposure.include=coordination,health")) {
            cluster.assertLocksAreExclusive();

            assertThat(cluster.fetchStatus(port, "/actuator/coordination")).isEqualTo(200);
            assertThat(cluster.fetchStatus(port, "/actuator/health")).isEqualTo(200);
            assertThat(cluster.fetchStatus("/actuator/coordination")).isEqualTo(404);
            assertThat(cluster.fetchStatus("/open")).isEqualTo(200);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Reactive {

        @Bean
        SecurityWebFilterChain open(ServerHttpSecurity http) {
            return http.authorizeExchange(exchanges -> exchanges.anyExchange().permitAll())
                    .build();
        }

        @Bean
        Open controller() {
            return new Open();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration(
            excludeName = {
                "org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration",
                "org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration",
                "org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration"
            })
    static class ManagementPortApplication {

        @Bean
        Open controller() {
            return new Open();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class ListenerApplication {

        @Bean
        MemberListener listener() {
            return new MemberListener();
        }
    }

    static class MemberListener {

        final Queue<String> upNodes = new ConcurrentLinkedQueue<>();

        @EventListener
        void onMemberChange(MemberChange change) {
            if (change.now().state() == MemberState.UP) {
                upNodes.add(change.now().node());
            }
        }
    }

    @RestController
    static class Open {

        @GetMapping("/open")
        String open() {
            return "open";
        }
    }
}

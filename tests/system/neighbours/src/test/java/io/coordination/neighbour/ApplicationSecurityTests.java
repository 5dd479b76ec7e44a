package io.coordination.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Tests applications with Spring Security. The starter neither permits access to any path nor requires the application
 * to do so.
 */
class ApplicationSecurityTests {

    @Test
    void defaultSecurityStillProtectsEverything() throws Exception {
        try (Cluster cluster = new Cluster(SecuredApplication.class, WebApplicationType.SERVLET)) {
            cluster.assertLocksAreExclusive();

            assertThat(cluster.fetchStatus("/")).isEqualTo(401);
            assertThat(cluster.fetchStatus("/coordination")).isEqualTo(401);
            assertThat(cluster.fetchStatus("/anything")).isEqualTo(401);
        }
    }

    @Test
    void customFilterChainRemainsTheOnlyOne() throws Exception {
        try (Cluster cluster = new Cluster(CustomFilterChainApplication.class, WebApplicationType.SERVLET)) {
            cluster.assertLocksAreExclusive();

            assertThat(cluster.app.getBeansOfType(SecurityFilterChain.class)).containsOnlyKeys("chain");
            assertThat(cluster.fetchStatus("/open")).isEqualTo(200);
            assertThat(cluster.fetchStatus("/closed")).isEqualTo(403);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class SecuredApplication {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class CustomFilterChainApplication {

        @Bean
        SecurityFilterChain chain(HttpSecurity http) {
            return http.authorizeHttpRequests(requests -> requests.requestMatchers("/open")
                            .permitAll()
                            .anyRequest()
                            .denyAll())
                    .build();
        }

        @Bean
        Open open() {
            return new Open();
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

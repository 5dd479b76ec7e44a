package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.spring.internal.transaction.Entities.Account;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewFilter;
import org.springframework.web.client.RestClient;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Coordinated caches in front of JPA. */
@Tag("integration")
class CachedEntityTests {

    private static Shop shop;
    private static Cache balances;

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(with = {"ServletWebServerFactory", "TomcatServletWebServer", "DispatcherServlet", "WebMvc"})
    static class WebServer {

        static volatile Runnable controller;

        @Bean
        OpenEntityManagerInViewFilter openInView() {
            return new OpenEntityManagerInViewFilter();
        }

        @Bean
        RouterFunction<ServerResponse> route() {
            return RouterFunctions.route()
                    .GET("/", request -> {
                        controller.run();
                        return ServerResponse.ok().build();
                    })
                    .build();
        }
    }

    @BeforeAll
    static void start() {
        shop = Shop.start(
                Server.POSTGRESQL.createDatabase(),
                Shop.Access.JPA,
                List.of(ConcurrentMapCacheManager.class, WebServer.class),
                "spring.main.web-application-type=servlet",
                "server.port=0",
                "coordination.store=local",
                "coordination.caches.names=*");
        balances = shop.bean(CacheManager.class).getCache("balances");
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    private static int balance(long id) {
        return balances.get(id, () -> shop.entities().find(Account.class, id).balance);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void entityThatTheRequestHasReadBeforeItsEvictionIsNotCached(boolean inTransaction) {
        long changed = shop.createAccount();
        long unchanged = shop.createAccount();
        Runnable loads =
                () -> assertThat(List.of(balance(changed), balance(unchanged))).containsOnly(0);

        inRequest(() -> {
            shop.entities().find(Account.class, changed);
            shop.outside.update("update account set balance = 5 where id = ?", changed);
            CompletableFuture.runAsync(() -> balances.evict(changed)).join();
            if (inTransaction) {
                shop.inTransaction(loads);
            } else {
                loads.run();
            }
        });

        assertThat(balances.get(changed)).isNull();
        assertThat(balances.get(unchanged)).isNotNull();
    }

    private static void inRequest(Runnable controller) {
        WebServer.controller = controller;
        RestClient.create()
                .get()
                .uri("http://localhost:" + shop.bean(Environment.class).getProperty("local.server.port"))
                .retrieve()
                .toBodilessEntity();
    }

    @Test
    void evictionByAnEntityListenerWaitsForTheCommit() {
        long id = Shop.newId();

        shop.inTransaction(() -> shop.addAccount(id, 5, () -> {
            balances.evict(id);
            CompletableFuture.runAsync(() -> balances.get(id, () -> 0)).join();
        }));

        assertThat(balance(id)).isEqualTo(5);
    }

    @Test
    void failedFlushLeavesNoValue() {
        long id = Shop.newId();

        assertThatThrownBy(() -> shop.inTransaction(() -> {
                    shop.addAccount(id, -1, () -> {});
                    assertThat(balance(id)).isEqualTo(-1);
                }))
                .isInstanceOf(DataAccessException.class);

        assertThat(balances.get(id)).isNull();
    }
}

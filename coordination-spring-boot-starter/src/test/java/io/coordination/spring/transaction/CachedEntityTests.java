package io.coordination.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.spring.internal.cache.CoordinatedCaches;
import io.coordination.spring.internal.cache.OpenEntityManagers.RequestStartFilter;
import io.coordination.spring.transaction.Entities.Account;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.dao.DataAccessException;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.filter.RequestContextFilter;

/** Coordinated caches in front of JPA. */
class CachedEntityTests {

    private static Shop shop;
    private static Cache balances;

    @BeforeAll
    static void start() {
        shop = Shop.start(
                Server.POSTGRESQL.createDatabase(),
                Shop.Access.JPA,
                List.of(ConcurrentMapCacheManager.class),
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
    void entityThatTheRequestHasReadBeforeItsEvictionIsNotCached(boolean inTransaction) throws Exception {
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

    private static void inRequest(Runnable controller) throws Exception {
        new RequestStartFilter(shop.bean(CoordinatedCaches.class).coordinator())
                .doFilter(
                        new MockHttpServletRequest(),
                        new MockHttpServletResponse(),
                        (request, response) -> new RequestContextFilter()
                                .doFilter(request, response, (sameRequest, sameResponse) -> {
                                    Runnable close = shop.openInView();
                                    try {
                                        controller.run();
                                    } finally {
                                        close.run();
                                    }
                                }));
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

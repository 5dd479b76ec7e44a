package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.AtomicOperation;
import io.coordination.journal.DurableOperationException;
import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.operation.WhenDuplicate;
import io.coordination.spring.internal.transaction.Entities.Card;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import reactor.core.publisher.Mono;

/** Tests calls that repeat the id of an operation whose result depends on a transaction. */
@Tag("integration")
class RepeatedCallTests {

    static class Payments {
        private final AtomicInteger charges = new AtomicInteger();

        @AtomicOperation(name = "charge", id = "#p0", durable = true)
        @Transactional
        public int charge(long id) {
            return charges.incrementAndGet();
        }

        @AtomicOperation(name = "join", id = "#p0", durable = true, whenDuplicate = WhenDuplicate.JOIN)
        @Transactional
        public int chargeOrJoin(long id) {
            return charges.incrementAndGet();
        }

        @AtomicOperation(name = "in-memory", id = "#p0", whenDuplicate = WhenDuplicate.JOIN)
        @Transactional
        public int chargeInMemory(long id) {
            return charges.incrementAndGet();
        }
    }

    static class Cards {
        private final EntityManager entities;

        Cards(EntityManagerFactory factory) {
            entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        }

        @AtomicOperation(name = "load", id = "#p0", durable = true)
        @Transactional
        public Card load(long id) {
            Card card = entities.find(Card.class, id);
            card.balance += 10;
            return card;
        }
    }

    @RestController
    static class Api {
        private final AtomicInteger charges = new AtomicInteger();

        @AtomicOperation(name = "pay", id = "#p0", durable = true)
        public int pay(long id) {
            return charges.incrementAndGet();
        }

        @AtomicOperation(name = "pay-reactively", id = "#p0", durable = true)
        public Mono<Integer> payReactively(long id) {
            return Mono.fromSupplier(charges::incrementAndGet);
        }
    }

    private static Shop shop;

    @BeforeAll
    static void start() {
        shop = Shop.start(
                Server.POSTGRESQL.createDatabase(), Access.JPA, List.of(Payments.class, Cards.class, Api.class));
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @Test
    void secondCallInTheSameTransactionGetsTheFirstResult() {
        Payments payments = shop.bean(Payments.class);
        for (LongToIntFunction charge : List.<LongToIntFunction>of(payments::charge, payments::chargeOrJoin)) {
            long id = Shop.newId();
            List<Integer> results = new ArrayList<>();

            shop.inTransaction(() -> results.addAll(List.of(charge.applyAsInt(id), charge.applyAsInt(id))));

            assertThat(results).containsOnly(charge.applyAsInt(id));
        }
    }

    @Test
    void operationInMemoryDoesNotWaitForItsOwnTransaction() {
        Payments payments = shop.bean(Payments.class);
        long id = Shop.newId();

        shop.inTransaction(() -> assertThat(List.of(payments.chargeInMemory(id), payments.chargeInMemory(id)))
                .hasSize(2));
    }

    @Test
    void secondCallInAnInnerTransactionIsRefusedAtOnce() {
        Payments payments = shop.bean(Payments.class);
        TransactionTemplate inner = shop.transaction(TransactionDefinition.ISOLATION_DEFAULT);
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        long id = Shop.newId();

        shop.inTransaction(() -> {
            payments.chargeOrJoin(id);
            assertThatException()
                    .isThrownBy(() -> inner.execute(status -> payments.chargeOrJoin(id)))
                    .withMessageContaining("Repeat the call after that transaction has ended");
        });
    }

    @Test
    void controllerGivesAResultOnlyToItsUser() {
        Api api = shop.bean(Api.class);
        List<BiFunction<String, Long, Integer>> routes = List.of(
                (user, id) -> asUser(user, () -> api.pay(id)),
                (user, id) -> asUser(user, () -> api.payReactively(id).block()),
                (user, id) -> inRequestOf(user, () -> api.pay(id)),
                (user, id) -> api.payReactively(id)
                        .contextWrite(ReactiveSecurityContextHolder.withAuthentication(login(user)))
                        .block());
        for (BiFunction<String, Long, Integer> pay : routes) {
            long id = Shop.newId();
            int receipt = pay.apply("ada", id);

            assertThat(pay.apply("ada", id)).isEqualTo(receipt);
            assertThatThrownBy(() -> pay.apply("bob", id))
                    .isInstanceOfSatisfying(
                            DurableOperationException.class,
                            refusal -> assertThat(refusal.reason()).isEqualTo(Reason.OTHER_ARGUMENTS));
        }
    }

    @Test
    void resultOfAUserIsRefusedWithoutALogin() {
        Api api = shop.bean(Api.class);
        long id = Shop.newId();
        asUser("ada", () -> api.pay(id));

        assertThatThrownBy(() -> api.pay(id)).hasMessageContaining("another user");
    }

    @Test
    void otherResultsAreShared() {
        Api api = shop.bean(Api.class);
        Payments payments = shop.bean(Payments.class);
        long id = Shop.newId();

        assertThat(api.pay(id)).isEqualTo(asUser("ada", () -> api.pay(id)));
        assertThat(asUser("ada", () -> payments.charge(id))).isEqualTo(payments.charge(id));
        assertThat(asUser(new Object(), () -> api.pay(-id))).isEqualTo(asUser(new Object(), () -> api.pay(-id)));
    }

    private static Authentication login(Object principal) {
        return UsernamePasswordAuthenticationToken.authenticated(principal, null, List.of());
    }

    private static Integer asUser(Object principal, Supplier<Integer> call) {
        SecurityContextHolder.getContext().setAuthentication(login(principal));
        try {
            return call.get();
        } finally {
            SecurityContextHolder.clearContext();
        }
    }

    /** The servlet container has authenticated the user. */
    private static Integer inRequestOf(String user, Supplier<Integer> call) {
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setUserPrincipal(() -> user);
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
        try {
            return call.get();
        } finally {
            RequestContextHolder.resetRequestAttributes();
        }
    }

    @Test
    void storedEntityHasTheVersionThatWasWritten() {
        Cards cards = shop.bean(Cards.class);
        shop.outside.update("insert into card (id) values (1), (2)");

        Card alone = cards.load(1);
        Card inOuterTransaction =
                shop.transaction(TransactionDefinition.ISOLATION_DEFAULT).execute(status -> cards.load(2));

        assertThat(List.of(alone, inOuterTransaction, cards.load(1), cards.load(2)))
                .extracting(card -> card.balance, card -> card.version)
                .containsOnly(tuple(10, 1));
    }
}

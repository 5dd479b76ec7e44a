package io.coordination.test.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.operation.RollbackContext;
import io.coordination.spring.autoconfigure.AnnotatedMethodsAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration;
import io.coordination.spring.autoconfigure.DurableOperationsAutoConfiguration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** The lease is one hour, so these tests fail if a recovery waits for the lease to expire or for a poll. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:crashes;DB_CLOSE_DELAY=-1",
            "coordination.store=local",
            "coordination.operations.durable.lease=1h"
        })
@WithOperationCrashes
@Tag("integration")
class OperationCrashesTests {

    private static final List<String> events = new CopyOnWriteArrayList<>();
    private static final Map<String, String> resultsInRollbacks = new ConcurrentHashMap<>();
    private static final List<Order> refunded = new CopyOnWriteArrayList<>();
    private static final AtomicBoolean isBankDown = new AtomicBoolean();

    @Autowired
    OperationCrashes crashes;

    @Autowired
    Shop shop;

    @Autowired
    Steps steps;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    TransactionTemplate transactionTemplate;

    private final Order order = new Order(UUID.randomUUID().toString());

    record Order(String id) {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        AopAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        TransactionAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        CoordinationAutoConfiguration.class,
        CoordinationOperationsAutoConfiguration.class,
        AnnotatedMethodsAutoConfiguration.class,
        DurableOperationsAutoConfiguration.class
    })
    @Import({Shop.class, Steps.class})
    static class App {}

    static class Shop {

        @Autowired
        Steps steps;

        @Autowired
        JdbcTemplate jdbc;

        @Autowired
        TransactionTemplate transactionTemplate;

        @WithLock("shop")
        @AtomicOperation(name = "buy", id = "#order.id", rollback = "cancel", durable = true)
        @Transactional
        public void buy(Order order) {
            steps.reserve(order);
            steps.charge(order);
            jdbc.update("insert into ticket values (?)", order.id());
        }

        void cancel(Order order) {
            events.add("cancel");
        }

        /** This operation is not durable; only its steps are. */
        @AtomicOperation(name = "buyIgnoringFailures")
        public void buyIgnoringFailures(Order order) {
            Throwable unused = catchThrowable(() -> steps.reserve(order));
            unused = catchThrowable(() -> steps.charge(order));
            unused = catchThrowable(() -> transactionTemplate.executeWithoutResult(
                    status -> jdbc.update("insert into ticket values (?)", order.id())));
        }
    }

    static class Steps {

        @AtomicOperation(name = "reserve", rollback = "release", durable = true)
        public String reserve(Order order) {
            events.add("reserve");
            return "seat";
        }

        void release(Order order, RollbackContext context) {
            events.add("release");
            resultsInRollbacks.put("release", String.valueOf(context.result()));
        }

        @AtomicOperation(name = "charge", id = "#order.id", rollback = "refund", durable = true)
        @Transactional
        public String charge(Order order) {
            events.add("charge");
            return "receipt";
        }

        @AtomicOperation(name = "chargeLater", rollback = "refund", durable = true)
        public CompletableFuture<String> chargeLater(Order order) {
            return CompletableFuture.supplyAsync(() -> String.valueOf(events.add("charge")));
        }

        void refund(Order order, RollbackContext context) {
            if (isBankDown.get()) {
                throw new IllegalStateException("The bank is down.");
            }
            events.add("refund");
            refunded.add(order);
            resultsInRollbacks.put("refund", String.valueOf(context.result()));
        }
    }

    @BeforeEach
    void resetState() {
        jdbc.execute("create table if not exists ticket (id varchar(64)); delete from ticket");
        events.clear();
        refunded.clear();
        resultsInRollbacks.clear();
        isBankDown.set(false);
    }

    private int countTickets() {
        return jdbc.queryForObject("select count(*) from ticket", Integer.class);
    }

    @Test
    void sagaIsUndoneOnlyWhenTheTestRecoversIt() {
        crashes.crashAfter("charge", () -> shop.buy(order));
        assertThat(events).containsExactly("reserve", "charge");

        crashes.recover();

        assertThat(events).containsExactly("reserve", "charge", "refund", "release", "cancel");
        assertThat(countTickets()).isZero();
        assertThat(refunded).singleElement().isEqualTo(order).isNotSameAs(order);
        assertThat(resultsInRollbacks).isEqualTo(Map.of("release", "seat", "refund", "null"));
    }

    @ParameterizedTest
    @CsvSource({"buy, cancel", "reserve, release cancel", "charge, reserve refund release cancel"})
    void stepThatCrashedBeforeItsBodyIsAlsoUndone(String step, String expected) {
        crashes.crashBefore(step, () -> shop.buy(order));
        crashes.recover();

        assertThat(events).containsExactly(expected.split(" "));
    }

    @Test
    void crashedOperationCanRunAgainAfterRecovery() {
        crashes.crashAfter("buy", () -> shop.buy(order));
        crashes.recover();
        assertThat(countTickets()).isZero();
        assertThat(resultsInRollbacks).containsEntry("refund", "receipt");

        shop.buy(order);

        assertThat(countTickets()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"reserve, reserve release", "charge, reserve charge refund release"})
    void bodyThatCatchesTheCrashCannotContinue(String step, String expected) {
        crashes.crashAfter(step, () -> shop.buyIgnoringFailures(order));
        crashes.recover();

        assertThat(events).containsExactly(expected.split(" "));
        assertThat(countTickets()).isZero();
    }

    @Test
    void callerThatCatchesTheCrashCannotCommit() {
        crashes.crashBefore(
                "charge",
                () -> transactionTemplate.executeWithoutResult(status -> {
                    Throwable unused = catchThrowable(() -> steps.charge(order));
                    jdbc.update("insert into ticket values (?)", order.id());
                }));

        assertThat(countTickets()).isZero();
    }

    @Test
    void asyncOperationCrashesAfterItsStageCompletes() {
        crashes.crashAfter("chargeLater", () -> steps.chargeLater(order).get());
        crashes.recover();

        assertThat(events).containsExactly("charge", "refund");
    }

    @Test
    void idSelectsOneOfSeveralCalls() {
        crashes.crashAfter("charge:" + order.id(), () -> {
            steps.charge(new Order("before " + order.id()));
            steps.charge(order);
        });
        crashes.recover();

        assertThat(refunded).containsExactly(order);
    }

    @Test
    void nextLockHolderUndoesTheCrashedOperationFirst() {
        crashes.crashAfter("reserve", () -> shop.buy(order));

        shop.buy(new Order("after " + order.id()));
        crashes.recover();

        assertThat(events).containsExactly("reserve", "release", "cancel", "reserve", "charge");
    }

    @Test
    void recoveryFailsUntilTheRollbackSucceeds() {
        crashes.crashAfter("charge", () -> steps.charge(order));
        isBankDown.set(true);
        // Each retry races with the end of the previous one
        for (int retry = 0; retry < 50; retry++) {
            assertThatThrownBy(crashes::recover)
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("The bank is down.");
        }

        isBankDown.set(false);
        crashes.recover();

        assertThat(events).containsExactly("charge", "refund");
    }

    @ParameterizedTest
    @ValueSource(strings = {"buy", "charge"})
    void unrecoveredCrashDoesNotAffectTheNextTest(String step) {
        crashes.crashAfter(step, () -> shop.buy(new Order("the same in both tests")));

        assertThat(events).containsExactly("reserve", "charge");
    }

    @Test
    void unreachedStepFailsTheTestAndDisarmsTheCrash() {
        assertThatThrownBy(() -> crashes.crashAfter("charge", () -> steps.reserve(order)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("after the body of \"charge\"");

        assertThat(steps.charge(order)).isEqualTo("receipt");
    }

    @Test
    @Transactional
    void transactionalTestIsRejected() {
        assertThatIllegalStateException()
                .isThrownBy(() -> crashes.crashAfter("charge", () -> steps.charge(order)))
                .withMessageContaining("Remove @Transactional");
    }
}

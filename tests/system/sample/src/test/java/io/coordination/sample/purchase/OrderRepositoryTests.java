package io.coordination.sample.purchase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.ShowRepository;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

@BoxOfficeTest
class OrderRepositoryTests {

    @Autowired
    BoxOfficeCluster cluster;

    @Autowired
    ShowRepository shows;

    @Autowired
    TransactionTemplate transaction;

    @ParameterizedTest
    @CsvSource({"PAID, EXPIRED", "EXPIRED, PAID"})
    void concurrentPaymentAndExpiryHaveOneWinner(OrderState first, OrderState second) throws Exception {
        long seatId = shows.create("Tour", 1).seats().get(0).id();
        Resource seat = Resource.of("seat", Long.toString(seatId));
        Order order = new Order("race for " + seatId, "key", seatId, "ada", Fault.NONE);
        transaction.executeWithoutResult(_ -> orders("box-a").create(order));
        assertThat(orders("box-c").findState(order.id())).contains(OrderState.RESERVED);
        FutureTask<Void> loser = new FutureTask<>(() -> {
            locks("box-c").run(seat, _ -> orders("box-c").updateState(order.id(), second));
            return null;
        });

        locks("box-b").run(seat, _ -> {
            Thread.ofPlatform().start(loser);
            await().until(() -> locks("box-c").status(seat).stream().anyMatch(status -> status.waiting() == 1));
            orders("box-b").updateState(order.id(), first);
        });

        assertThatThrownBy(loser::get)
                .cause()
                .isInstanceOf(PurchaseRefusedException.class)
                .hasMessageContaining("The order is " + first + ", and cannot change to " + second);
        assertThat(orders("box-a").findState(order.id())).contains(first);
    }

    private DistributedLockManager locks(String nodeId) {
        return cluster.instance(nodeId).getBean(DistributedLockManager.class);
    }

    private OrderRepository orders(String nodeId) {
        return cluster.instance(nodeId).getBean(OrderRepository.class);
    }
}

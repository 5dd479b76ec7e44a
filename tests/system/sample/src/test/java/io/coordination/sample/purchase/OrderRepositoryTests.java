package io.coordination.sample.purchase;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.ShowRepository;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

@BoxOfficeTest
class OrderRepositoryTests {

    private static final int ORDER_COUNT = 20;
    private static final Executor THREAD_PER_TASK = task -> new Thread(task).start();

    @Autowired
    BoxOfficeCluster cluster;

    @Autowired
    ShowRepository shows;

    @Autowired
    TransactionTemplate transaction;

    @Test
    void concurrentPaymentAndExpiryHaveOneWinner() {
        long seatId = shows.create("Tour", 1).seats().get(0).id();
        OrderRepository orders = cluster.instance("box-a").getBean(OrderRepository.class);
        List<OrderState> finalStates = new ArrayList<>();
        for (int i = 0; i < ORDER_COUNT; i++) {
            Order order = new Order("race " + i + " of " + seatId, "key", seatId, "ada", Fault.NONE);
            transaction.executeWithoutResult(status -> orders.create(order));
            CyclicBarrier barrier = new CyclicBarrier(2);

            CompletableFuture<Boolean> paid = transitionAsync("box-b", order, OrderState.PAID, barrier);
            CompletableFuture<Boolean> expired = transitionAsync("box-c", order, OrderState.EXPIRED, barrier);

            assertThat(paid.join()).isNotEqualTo(expired.join());
            finalStates.add(orders.findState(order.id()).orElseThrow());
            assertThat(finalStates.get(i)).isEqualTo(paid.join() ? OrderState.PAID : OrderState.EXPIRED);
        }
        assertThat(finalStates).containsOnly(OrderState.PAID, OrderState.EXPIRED);
    }

    /** Changes the order's state on the given instance. The future completes with whether the transition succeeded. */
    private CompletableFuture<Boolean> transitionAsync(
            String nodeId, Order order, OrderState to, CyclicBarrier barrier) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        barrier.await();
                        cluster.instance(nodeId)
                                .getBean(DistributedLockManager.class)
                                .run(
                                        Resource.of("seat", Long.toString(order.seatId())),
                                        lease -> cluster.instance(nodeId)
                                                .getBean(OrderRepository.class)
                                                .updateState(order.id(), to));
                        return true;
                    } catch (PurchaseRefusedException refused) {
                        return false;
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                THREAD_PER_TASK);
    }
}

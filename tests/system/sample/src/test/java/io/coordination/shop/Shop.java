package io.coordination.shop;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.operation.RollbackContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Transactional;

/** An application whose locks, listeners and operations can be made to hang or fail. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(Shop.Payments.class)
public class Shop {
    public static class Payments {
        public static final AtomicBoolean BANK_IS_DOWN = new AtomicBoolean();
        public static final List<String> COMPLETED_ACTIONS = new CopyOnWriteArrayList<>();

        @WithLock(name = "order", key = "#order", waitAtMost = "5m")
        @Transactional
        public void charge(String order, CompletableFuture<?> bankResponse) {
            bankResponse.join();
        }

        @CausalListener(topic = "invoices", name = "bookkeeper", attempts = 2)
        public void book(String invoice) {
            callBank("booked " + invoice);
        }

        @AtomicOperation(name = "ship", id = "#order", rollback = "refund")
        @WithLock(name = "parcel", key = "#order")
        public void ship(String order) {
            throw new IllegalStateException("No parcel");
        }

        public void refund(String order, RollbackContext context) {
            callBank(
                    "refunded " + order + " under " + context.lease().resource().name());
        }

        private static void callBank(String action) {
            if (BANK_IS_DOWN.get()) {
                throw new IllegalStateException("The bank is down");
            }
            COMPLETED_ACTIONS.add(action);
        }
    }

    /** Only some instances have this bean. It needs the durable topic {@code refunds}. */
    public static class Refunds {
        @CausalListener(topic = "refunds", name = "cashier", oncePerApplication = true, attempts = 1)
        public void pay(String refund) {
            if (Payments.BANK_IS_DOWN.get()) {
                throw new IllegalStateException("The bank refuses " + refund);
            }
            Payments.COMPLETED_ACTIONS.add("paid " + refund);
        }
    }
}

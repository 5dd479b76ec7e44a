package io.coordination.shop;

import io.coordination.annotation.SchedulerLock;
import io.coordination.shop.Shop.Payments;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A job that runs three times at startup, once for each schedule. Only some instances of the shop have this bean. */
@EnableScheduling
public class Reminders {

    @Scheduled(fixedDelay = 3_600_000)
    @Scheduled(fixedDelay = 7_200_000)
    @Scheduled(fixedDelay = 9_000_000)
    @SchedulerLock(name = "remind", key = "'<img src=x>'")
    public void remind() {
        if (Payments.BANK_IS_DOWN.get()) {
            throw new IllegalStateException("The bank is down");
        }
    }
}

package io.coordination.compatibility.description;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import java.util.concurrent.CountDownLatch;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** The part of an application that needs a database: jobs, a durable operation and durable listeners. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class BackOffice {

    private static final String LEAP_DAY = "0 0 0 29 2 *";

    /** Has a thread for the job that keeps running, and one for the others. */
    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setPoolSize(2);
        return scheduler;
    }

    @Bean
    Clerk clerk() {
        return new Clerk();
    }

    record Reservation(String seat) {}

    static class Clerk {

        private final CountDownLatch closingTime = new CountDownLatch(1);

        @Scheduled(cron = LEAP_DAY)
        @SchedulerLock(name = "invoices")
        void sendInvoices() {}

        @Scheduled(cron = LEAP_DAY)
        @SchedulerLock(name = "reminders")
        void sendReminders() {
            throw new IllegalStateException("The mail server is not responding.");
        }

        @Scheduled(cron = LEAP_DAY)
        @SchedulerLock(name = "archive")
        void archive() throws InterruptedException {
            closingTime.await();
        }

        @Scheduled(cron = LEAP_DAY)
        @SchedulerLock(name = "inventory")
        void countTickets() {}

        void stopArchiving() {
            closingTime.countDown();
        }

        @AtomicOperation(name = "book", id = "#booking", rollback = "cancel", rollbackAttempts = 1, durable = true)
        void book(String booking) {
            throw new IllegalStateException("The hall is taken.");
        }

        void cancel(String booking) {
            throw new IllegalStateException("The owner of the hall is not responding.");
        }

        @CausalListener(
                topic = "expiry",
                name = "seats",
                oncePerApplication = true,
                key = "#reservation.seat",
                attempts = 1)
        void freeSeat(Reservation reservation) {
            throw new IllegalStateException("The seating plan is missing.");
        }

        @CausalListener(topic = "shipments", name = "labels", oncePerApplication = true, attempts = 1)
        void printLabel(String ticket) {
            throw new IllegalStateException("The printer has no paper.");
        }
    }

    /** The listeners of an earlier version of the application, which leave a backlog when it has stopped. */
    static class RemovedListeners {

        @CausalListener(topic = "shipments", name = "courier", oncePerApplication = true)
        void callCourier(String ticket) {}

        @CausalListener(topic = "shipments", name = "fax", oncePerApplication = true)
        void sendFax(String ticket) {}
    }
}

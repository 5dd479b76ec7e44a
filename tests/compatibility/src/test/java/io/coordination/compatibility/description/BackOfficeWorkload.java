package io.coordination.compatibility.description;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperations;
import io.coordination.journal.StuckOperation;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Gives the {@link BackOffice} a job, an operation, a timer and a listener in each state that an operator can see, and invokes
 * each action on them once. The actions cannot be repeated, so their responses are kept.
 */
final class BackOfficeWorkload {

    private final ApplicationContext application;
    private final Endpoints endpoints;
    private final List<Fact> responses = new ArrayList<>();

    private BackOfficeWorkload(ApplicationContext application) {
        this.application = application;
        this.endpoints = new Endpoints(application);
    }

    /** Returns the facts about the responses to the actions. */
    static List<Fact> run(ApplicationContext application) throws InterruptedException {
        BackOfficeWorkload workload = new BackOfficeWorkload(application);
        workload.failListener();
        workload.runJobs();
        workload.failRollbacks();
        workload.skipAndPauseJob();
        workload.setTimers();
        workload.resumeAndPause("pauselistener", "seats");
        workload.useCache();
        workload.waitForLock();
        return workload.responses;
    }

    private void runJobs() {
        ScheduledJobs jobs = application.getBean(ScheduledJobs.class);
        post("runjob", Map.of("name", "archive"));
        jobs.runNow("invoices");
        for (int run = 1; run <= 3; run++) {
            int failures = run;
            jobs.runNow("reminders");
            awaitWithTimeout()
                    .until(() -> jobs.status("reminders").orElseThrow().failures() >= failures);
        }
    }

    private void failRollbacks() {
        DurableOperations operations = application.getBean(DurableOperations.class);
        for (String booking : List.of("booking-1", "booking-2")) {
            assertThatIllegalStateException()
                    .isThrownBy(
                            () -> application.getBean(BackOffice.Clerk.class).book(booking));
        }
        List<StuckOperation> stuck = awaitWithTimeout().until(() -> operations.stuck(2), found -> found.size() == 2);
        delete("stuckoperations", "id=" + stuck.get(0).id());
        post("stuckoperations", Map.of("id", stuck.get(1).id()));
        get("stuckoperations");
    }

    private void failListener() {
        DurableListeners listeners = application.getBean(DurableListeners.class);
        CrossInstanceSynchronizer synchronizer = application.getBean(CrossInstanceSynchronizer.class);
        application.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
            synchronizer.publish("shipments", "ticket 1");
            synchronizer.publish("shipments", "ticket 2");
        });
        List<StoredDeadLetter> letters =
                awaitWithTimeout().until(() -> listeners.deadLetters("labels", 2), found -> found.size() == 2);
        get("deadletters");
        delete("deadletters", "subscriber=labels&id=" + letters.get(0).id());
        post("deadletters", Map.of("subscriber", "labels"));
        post("retirelistener", Map.of("topic", "shipments", "listener", "fax"));
    }

    private void skipAndPauseJob() throws InterruptedException {
        ScheduledJobs jobs = application.getBean(ScheduledJobs.class);
        application.getBean(DistributedLockManager.class).call(Resource.named("inventory"), lease -> {
            jobs.runNow("inventory");
            return awaitWithTimeout()
                    .until(() -> jobs.status("inventory").orElseThrow(), status -> status.recentSkip() != null);
        });
        resumeAndPause("pausejob", "inventory");
    }

    /** Leaves a timer in each place that the search covers: pending, in a backlog, and as a dead letter. */
    private void setTimers() {
        Timers timers = application.getBean(Timers.class);
        DurableListeners listeners = application.getBean(DurableListeners.class);
        BackOffice.Reservation reservation = new BackOffice.Reservation("12");
        timers.publishAfter("expiry", "failed-12", reservation, Duration.ZERO, Map.of("channel", "web"));
        awaitWithTimeout().until(() -> !listeners.deadLetters("seats", 1).isEmpty());
        get("deadletters");
        timers.publishAfter("shipments", "fired-12", "ticket 12", Duration.ZERO);
        timers.publishAfter("expiry", "pending-12", reservation, Duration.ofDays(1));
    }

    private void waitForLock() {
        DistributedLockManager locks = application.getBean(DistributedLockManager.class);
        CompletableFuture<Lease> waiter;
        try (Lease holder = locks.acquireAsync(Resource.named("till")).join()) {
            waiter = locks.acquireAsync(holder.resource());
        }
        waiter.join().close();
    }

    private void useCache() {
        Cache prices = application.getBean(CacheManager.class).getCache("prices");
        prices.get("stalls", () -> 40);
        prices.evict("stalls");
        prices.clear();
    }

    private void resumeAndPause(String endpoint, String name) {
        delete(endpoint, "name=" + name);
        post(endpoint, Map.of("name", name));
    }

    private void get(String endpoint) {
        keep(endpoint, endpoints.get("/" + endpoint));
    }

    private void post(String endpoint, Map<String, String> body) {
        keep(endpoint, endpoints.post("/" + endpoint, body));
    }

    private void delete(String endpoint, String query) {
        keep(endpoint, endpoints.delete("/" + endpoint + "?" + query));
    }

    private void keep(String endpoint, JsonNode response) {
        Json.fields("endpoint " + endpoint, response).forEach(responses::add);
    }

    private static ConditionFactory awaitWithTimeout() {
        return await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1));
    }
}

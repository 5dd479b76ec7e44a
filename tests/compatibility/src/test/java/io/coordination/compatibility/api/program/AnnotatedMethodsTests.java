package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.compatibility.api.program.BoxOffice.Tickets;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.spring.method.CallInterruptedException;
import io.coordination.spring.method.InvalidAnnotationException;
import io.coordination.state.AtomicStateManager;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.Ordered;

/** Tests the behavior of the starter's annotations in an application. */
@BoxOffice.Open
class AnnotatedMethodsTests {

    @Autowired
    private Tickets tickets;

    @Test
    void methodsRunUnderLocks() {
        assertThat(tickets.sell("A-12")).isEqualTo("\"seat\" [A-12] is sold");
        assertThat(tickets.report()).isEqualTo("report");
        tickets.sendInvoices();
        assertThat(tickets.log()).contains("invoices");
    }

    @Test
    void methodsRunAsOperationsAndAreRolledBack() {
        assertThat(tickets.purchase("17", "ada")).isEqualTo("17 of ada");
        assertThat(tickets.print("17")).isEqualTo("17 is printed");
        assertThatIllegalArgumentException().isThrownBy(() -> tickets.purchase("18", "nobody"));
        await().until(() -> tickets.log().contains("refund 18"));
    }

    @Test
    void methodsReceiveMessages(@Autowired CrossInstanceSynchronizer messages) {
        await().untilAsserted(() -> messages.publish("seats", "A-12"));
        messages.publish("news", "sold out");
        await().until(() -> tickets.log().containsAll(List.of("sold A-12", "sold out")));
    }

    @Test
    void methodsRunOnTheLeader(@Autowired InstanceCoordinator coordinator) {
        await().until(() -> coordinator.isLeader("expiry"));
        assertThat(tickets.expire()).isEqualTo("expired");
        tickets.remind();
        assertThat(tickets.log()).contains("reminded");
    }

    @Test
    void stateChangesArePublishedAsEvents(@Autowired AtomicStateManager<String, String> door)
            throws InterruptedException {
        door.fire("open").orThrow();
        await().until(() -> tickets.log().contains("door, door, is open"));
    }

    @Test
    void invalidAnnotationFailsStartup() {
        new ApplicationContextRunner()
                .withUserConfiguration(BoxOffice.class)
                .withPropertyValues("coordination.store=local", "spring.datasource.generate-unique-name=true")
                .withBean(Wrong.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining(InvalidAnnotationException.class.getName()));
    }

    static class Wrong {

        @WithLock(name = "seat", lease = "soon")
        void sell() {}
    }

    @Test
    void waitingThreadCanBeInterrupted(@Autowired DistributedLockManager locks) throws InterruptedException {
        Lease held = locks.acquire(Resource.of("seat", "B-1"));
        Thread.currentThread().interrupt();
        try {
            tickets.sell("B-1");
            throw new AssertionError("Expected the call to be interrupted.");
        } catch (CallInterruptedException interrupted) {
            assertThat(Thread.interrupted()).isTrue();
        } finally {
            held.close();
        }
    }

    @Test
    void adviceOrderIsUnchanged() {
        assertThat(WithLock.ORDER).isEqualTo(AtomicOperation.ORDER).isEqualTo(Ordered.LOWEST_PRECEDENCE - 1000);
        assertThat(List.of(WhenBusy.values())).contains(WhenBusy.SKIP);
        assertThat(List.of(OnStoreFailure.values())).contains(OnStoreFailure.PROCEED);
        assertThat(List.of(LeaderOnly.Elsewhere.values())).contains(LeaderOnly.Elsewhere.SKIP);
    }
}

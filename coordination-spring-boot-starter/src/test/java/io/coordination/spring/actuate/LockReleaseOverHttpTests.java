package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "coordination.store=local",
            "spring.datasource.url=jdbc:h2:mem:lock-release;DB_CLOSE_DELAY=-1",
            "management.endpoint.lockrelease.access=unrestricted",
            "management.endpoints.web.exposure.include=lockrelease"
        })
@Tag("integration")
class LockReleaseOverHttpTests {

    private static final Resource SEAT = Resource.of("seat", "12");

    @LocalServerPort
    private int port;

    @Autowired
    private DistributedLockManager locks;

    @Autowired
    private JdbcFencingGuard guard;

    @Autowired
    private PlatformTransactionManager transactions;

    @Autowired
    private Application application;

    @Test
    void forcedReleaseRevokesLeaseAndRejectsStaleWrites() throws Exception {
        Lease hung = locks.acquire(SEAT);

        JsonNode response = release("""
                {"name": "seat", "key": "12"}""");

        assertThat(response.path("released").asBoolean()).isTrue();
        assertThat(response.path("token").asString()).isEqualTo(hung.token().toString());
        assertThat(response.path("outcome").asString())
                .contains("keeps running", "rejected only where its fencing token is checked");
        assertThat(hung.state()).isEqualTo(LeaseState.LOST);
        assertThatThrownBy(() -> write(hung)).isInstanceOf(StaleTokenException.class);
        hung.close();
        try (Lease next = locks.acquire(SEAT, LockOptions.defaults().withWaitAtMost(Duration.ZERO))) {
            write(next);
        }
        assertThat(application.auditEvents)
                .singleElement()
                .satisfies(event -> assertThat(event.getType()).isEqualTo("LOCK_RELEASED_BY_FORCE"))
                .satisfies(event -> assertThat(event.getData())
                        .containsEntry("name", "seat")
                        .containsEntry("token", hung.token().toString()));
    }

    @Test
    void releasingALockThatIsNotHeldChangesNothing() throws Exception {
        JsonNode response = release("""
                {"name": "unheld"}""");

        assertThat(response.path("released").asBoolean()).isFalse();
        assertThat(response.path("outcome").asString()).isEqualTo("The lock is not held.");
    }

    private void write(Lease lease) {
        new TransactionTemplate(transactions).executeWithoutResult(transaction -> guard.check(lease));
    }

    private JsonNode release(String body) throws Exception {
        return EndpointRequest.post(port, "lockrelease", body);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        private final List<AuditEvent> auditEvents = new CopyOnWriteArrayList<>();

        @EventListener
        void audit(AuditApplicationEvent event) {
            auditEvents.add(event.getAuditEvent());
        }
    }
}

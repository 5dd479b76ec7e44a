package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.ContextPropagator;
import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.DependencyFailedException;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationRejectedException;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.spring.internal.web.ServletRefusals;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import reactor.core.publisher.Mono;

@Tag("integration")
class DurableDependencyTests {

    private static final Applications applications = new Applications();
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "north");
    private static ApplicationContext second;
    private static Orders a;
    private static Orders b;

    static class Tenants implements ContextPropagator {
        @Override
        public Map<String, String> save() {
            return Map.of("tenant", TENANT.get());
        }

        @Override
        public ContextPropagator.Scope restore(Map<String, String> headers) {
            String previous = TENANT.get();
            TENANT.set(headers.get("tenant"));
            return () -> TENANT.set(previous);
        }
    }

    static class Orders {
        @AtomicOperation(name = "charge", id = "#p0", durable = true)
        public void charge(long id, boolean isAccepted) {
            if (!isAccepted) {
                throw new IllegalStateException("declined");
            }
        }

        @AtomicOperation(name = "ship", id = "#p0", dependsOn = "charge")
        public long ship(long id) {
            return id;
        }

        @AtomicOperation(name = "mail", id = "#p0", dependsOn = "charge")
        public Mono<Long> mail(long id) {
            return Mono.just(id);
        }

        @AtomicOperation(name = "bill", id = "#p0", dependsOn = "ship", durable = true)
        public UUID bill(long id) {
            return UUID.randomUUID();
        }
    }

    @BeforeAll
    static void start() {
        a = applications
                .start("POSTGRESQL", List.of(Orders.class, Tenants.class))
                .getBean(Orders.class);
        second = applications.start("POSTGRESQL", List.of(Orders.class, Tenants.class));
        b = second.getBean(Orders.class);
    }

    @AfterAll
    static void stop() {
        applications.close();
    }

    @AfterEach
    void resetTenant() {
        TENANT.remove();
    }

    private static void assertDependentsFail(Orders instance, long id, Class<?> expected) {
        assertThatThrownBy(() -> instance.ship(id)).isInstanceOf(expected);
        assertThatThrownBy(instance.mail(id)::block).isInstanceOf(expected);
    }

    @Test
    void successOnAnotherInstanceCountsEvenAfterAFailureHere() {
        assertDependentsFail(b, 1, OperationRejectedException.class);
        assertThatThrownBy(() -> b.charge(1, false)).hasMessage("declined");
        assertDependentsFail(b, 1, DependencyFailedException.class);

        a.charge(1, true);

        assertThat(b.ship(1)).isOne();
        assertThat(b.mail(1).block()).isOne();
    }

    @Test
    void successCountsForNestedAndSubmittedOperations() throws InterruptedException {
        a.charge(2, true);
        Operation<Long> saga = Operation.of("saga", context -> b.ship(2)).dependsOn("charge:2");

        assertThat(second.getBean(AtomicOperationExecutor.class).submit(saga).await())
                .isEqualTo(2);
    }

    @Test
    void idWithOtherArgumentsGetsStatus422AndKeepsItsSuccess() {
        a.charge(5, true);
        MockHttpServletResponse response = new MockHttpServletResponse();

        new ServletRefusals(new DefaultListableBeanFactory())
                .resolveException(new MockHttpServletRequest(), response, null, (Exception)
                        catchThrowable(() -> a.charge(5, false)));

        assertThat(response.getStatus()).isEqualTo(422);
        assertThat(response.getHeader("Retry-After")).isNull();
        assertThat(a.ship(5)).isEqualTo(5);
    }

    @Test
    void repeatedCallNeedsNoDependency() {
        a.charge(3, true);
        a.ship(3);

        assertThat(a.bill(3)).isEqualTo(b.bill(3));
    }

    @Test
    void successOfAnotherTenantCountsNowhere() {
        a.charge(4, true);
        TENANT.set("south");

        assertDependentsFail(a, 4, OperationRejectedException.class);
        assertDependentsFail(b, 4, OperationRejectedException.class);
    }
}

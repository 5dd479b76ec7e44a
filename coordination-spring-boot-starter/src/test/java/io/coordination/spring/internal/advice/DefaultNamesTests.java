package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.spring.internal.lock.LockContext;
import io.coordination.spring.method.InvalidAnnotationException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;

@Tag("aop")
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class DefaultNamesTests {

    static Stream<List<Class<?>>> conflictingBeans() {
        return Stream.of(
                List.of(Billing.Cleanup.class, Shipping.Cleanup.class),
                List.of(Customers.class, Invoices.class),
                List.of(TwoBeansOfOneClass.class),
                List.of(Billing.NonWaiting.class, Shipping.NonWaiting.class),
                List.of(Billing.Waits.class, Skipping.Waits.class),
                List.of(Skipping.Waits.class, Billing.Waits.class),
                List.of(Billing.Payment.class, Shipping.Payment.class));
    }

    @ParameterizedTest
    @MethodSource("conflictingBeans")
    void sameDefaultNameOnTwoBeansIsRejected(List<Class<?>> beans) {
        LockContext.with(beans.toArray(Class<?>[]::new))
                .run(app -> assertThat(app)
                        .getFailure()
                        .isInstanceOf(InvalidAnnotationException.class)
                        .hasMessageContaining(
                                "has the default name", "as does that of bean", "Set name on one of them"));
    }

    static Stream<List<Class<?>>> nonConflictingBeans() {
        return Stream.of(
                List.of(Billing.Named.class, Shipping.Named.class),
                List.of(CustomersByKey.class, InvoicesByKey.class),
                List.of(OneBeanWithTwoNames.class),
                List.of(Overloaded.class));
    }

    @ParameterizedTest
    @MethodSource("nonConflictingBeans")
    void deliberatelySharedNamesAreAccepted(List<Class<?>> beans, CapturedOutput output) {
        LockContext.with(beans.toArray(Class<?>[]::new))
                .run(app -> assertThat(app).hasNotFailed());
        assertThat(output).doesNotContain("has the default name");
    }

    @Test
    void sharedDefaultNameOfWaitingLocksLogsWarning(CapturedOutput output) {
        LockContext.with(Billing.Waits.class, Shipping.Waits.class)
                .run(app -> assertThat(app).hasNotFailed());
        assertThat(output).containsOnlyOnce("default name \"Waits.run\"").contains("one waits while the other runs");
    }

    /** Simulates an HTTP interface client, whose class is generated during startup. */
    @Test
    void lockOnAnInterfaceIsNamedAfterTheInterface() {
        LockContext.with(Clients.class)
                .run(app -> assertThat(app.getBean(Warehouse.class).book()).isEqualTo("Warehouse.book"));
    }

    interface Warehouse {

        @WithLock
        String book();
    }

    static class Clients {

        @Bean
        Warehouse warehouse(DistributedLockManager locks) {
            return (Warehouse) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Warehouse.class},
                    (proxy, method, arguments) -> method.getName().equals("book")
                            ? locks.current().map(Lease::resource).orElseThrow().name()
                            : method.invoke(locks, arguments));
        }
    }

    static class Billing {

        static class Cleanup {

            @SchedulerLock
            public void run() {}
        }

        static class NonWaiting {

            @WithLock(waitAtMost = "0s")
            public void run() {}
        }

        static class Payment {

            @AtomicOperation(id = "#id")
            public void run(long id) {}
        }

        static class Named {

            @SchedulerLock(name = "shared")
            public void run() {}
        }

        static class Waits {

            @WithLock
            public void run() {}
        }
    }

    static class Shipping {

        static class Cleanup {

            @SchedulerLock
            public void run() {}
        }

        static class NonWaiting {

            @WithLock(waitAtMost = "0s")
            public void run() {}
        }

        static class Payment {

            @AtomicOperation(id = "#id")
            public void run(long id) {}
        }

        static class Named {

            @SchedulerLock(name = "shared")
            public void run() {}
        }

        static class Waits {

            @WithLock
            public void run() {}
        }
    }

    static class Skipping {

        static class Waits {

            @SchedulerLock
            public void run() {}
        }
    }

    static class NightlyImport {

        @SchedulerLock
        public void run() {}
    }

    static class Customers extends NightlyImport {}

    static class Invoices extends NightlyImport {}

    static class TwoBeansOfOneClass {

        @Bean
        Customers customers() {
            return new Customers();
        }

        @Bean
        Customers formerCustomers() {
            return new Customers();
        }
    }

    static class OneBeanWithTwoNames {

        @Bean
        Customers customers() {
            return new Customers();
        }

        @Bean
        NightlyImport nightlyImport(Customers customers) {
            return customers;
        }
    }

    static class ImportByKey {

        @WithLock(name = "import", key = "target.class.name", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        public void run() {}
    }

    static class CustomersByKey extends ImportByKey {}

    static class InvoicesByKey extends ImportByKey {}

    static class Overloaded {

        @SchedulerLock
        public void run() {}

        @SchedulerLock
        public void run(String argument) {}
    }
}

package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.lock.OnLost;
import io.coordination.spring.internal.lock.LockContext;
import io.coordination.spring.method.InvalidAnnotationException;
import io.coordination.spring.method.LockNameListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.PriorityOrdered;
import reactor.core.publisher.Mono;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
public class AnnotationValidatorTests {

    @Test
    void methodsThatCannotBeInterceptedAreReported() {
        assertProblems(
                LockContext.with(Unreachable.class),
                "Unreachable.privateMethod(): a private method",
                "Unreachable.staticMethod(): a static method",
                "Unreachable.finalMethod(): a final method");
        assertProblems(
                withLazyInitialization(LockContext.with(FinalClass.class)), "FinalClass.run(): the class is final");
    }

    @Test
    void methodMissingFromAnInterfaceProxyIsReported() {
        ApplicationContextRunner withJdkProxies =
                LockContext.with(Named.class).withPropertyValues("spring.aop.proxy-target-class=false");
        assertProblems(withJdkProxies, "Named.notInTheInterface(): the bean has an interface-based proxy");
        assertProblems(
                withLazyInitialization(withJdkProxies),
                "Named.notInTheInterface(): the bean has an interface-based proxy");
        assertProblems(LockContext.with(Named.class));
        assertProblems(LockContext.with(GenericPortImplementation.class)
                .withPropertyValues("spring.aop.proxy-target-class=false"));
    }

    @Test
    void invalidKeysAreReported() {
        assertProblems(
                LockContext.with(Keys.class),
                "Keys.unparsable(Order): key = \"#order.\" is not a SpEL expression",
                "Keys.unknown(Order): key = \"#ordr.id\" uses the unknown variable #ordr; known"
                        + " variables: #order, #p0",
                "Keys.unknownProperty(Order): key = \"#order.idd\" uses the unknown property idd of Order",
                "Keys.unknownDeepProperty(Order): key = \"#order.address.town\" uses the unknown property town of Address",
                "Keys.unknownMethod(Order): key = \"#order.number()\" calls the unknown method number of Order",
                "Keys.unquoted(Order): key = \"order-1\" uses the unknown name order; #order is an argument",
                "Keys.arithmetic(): key = \"2026-11\" evaluates to the same value for every call",
                "Keys.function(Order): key = \"#twice(#order)\" calls an unknown function",
                "Keys.assigned(Order): key = \"#order = 5\" modifies a value, but must be read-only",
                "Keys.incremented(Order): key = \"#order.stops[0]++\" modifies a value, but must be read-only",
                "Keys.decremented(Order): key = \"--#order\" modifies a value, but must be read-only");
    }

    @Test
    void potentiallyValidKeysAreAccepted() {
        assertProblems(LockContext.with(ValidKeys.class));
    }

    @Test
    void invalidSettingsAreReported() {
        assertProblems(
                LockContext.with(Settings.class),
                "Settings.unreadable(): lease = \"soon\" is not a duration",
                "Settings.negative(): lease: lease must be from 1 ms to 365 d",
                "Settings.many(): waitAtMost: waitAtMost must not be negative",
                "Settings.many(): maxRetries: maxRetries must not be negative",
                "Settings.many(): onLost has 2 values",
                "Settings.placeholder(): lease = \"${no.such.lease}\"",
                "Settings.namePlaceholder(): name = \"${no.such.name}\"",
                "Settings.template(long): name = \"order-#{#id}\" contains an expression",
                "Settings.joined(long): name = \"'order-' + #id\" contains an expression",
                "Settings.numbered(long): name = \"#p0\" contains an expression",
                "Settings.blank(): A lock name must have at least one visible character",
                "Settings.control(): A lock name must not contain control characters",
                "Settings.twoNames(): the annotation has conflicting attributes");
    }

    @Test
    void unsupportedReturnTypesAreReported() {
        assertProblems(
                LockContext.with(Results.class),
                "Results.plainFuture(): it returns Future, whose completion cannot be tracked",
                "Results.customFuture(): it returns FutureTask, whose completion cannot be tracked",
                "Results.publisher(): it returns Publisher, whose subscriptions cannot be tracked",
                "Results.javaPublisher(): it returns Publisher, whose subscriptions cannot be tracked",
                "Results.skippedPrimitive(): a skipped call has no value for its return type, which is int",
                "Results.skippedValue(): a skipped call has no value for its return type, which is String",
                "Results.skippedStage(): a skipped call has no value for its return type, which is CompletableFuture");
    }

    @Test
    void skipSettingFromPropertiesIsValidated() {
        assertProblems(
                LockContext.with(Valid.class).withPropertyValues("coordination.locks.names.valid.when-busy=skip"),
                "Valid.run(): a skipped call has no value for its return type");
        assertProblems(LockContext.with(Valid.class));
    }

    @Test
    void lazyAndScopedBeansAreValidatedAtStartup() {
        assertProblems(LockContext.with(LazyBean.class), "LazyBean.closed(): a final method");
        assertProblems(
                withLazyInitialization(LockContext.with(Unreachable.class)),
                "Unreachable.privateMethod(): a private method",
                "Unreachable.staticMethod(): a static method",
                "Unreachable.finalMethod(): a final method");
        assertProblems(LockContext.with(ScopedBean.class), "ScopedBean.finalMethod(): a final method");
    }

    @Test
    void beanCreatedTooEarlyForAProxyIsReported() {
        assertProblems(
                LockContext.with(Valid.class, EarlyPostProcessor.class),
                "Valid.run(): the bean has no proxy with the advice");
    }

    @Test
    void failureReportListsEveryProblemAndAnAction(CapturedOutput output) {
        SpringApplication application = new SpringApplication(InvalidApplication.class);
        org.assertj.core.api.Assertions.assertThatThrownBy(() -> application.run(
                        "--spring.main.web-application-type=none",
                        "--spring.main.lazy-initialization=true",
                        // Jackson scans the classes of this package, and fails on one that is deliberately invalid
                        "--spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration,"
                                + "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
                        "--coordination.store=local"))
                .isInstanceOf(InvalidAnnotationException.class);
        assertThat(output)
                .contains("APPLICATION FAILED TO START")
                .contains("Found 4 invalid method annotations:")
                .contains("Unreachable.privateMethod(): a private method cannot be intercepted. Make it public.")
                .contains("LazyBean.closed(): a final method")
                .contains("Change the annotations");
    }

    @Test
    void listenersAreNotifiedOfEachNameOnce() {
        LockContext.with(Valid.class, RecordingNameListener.class, ValidKeys.class)
                .run(app -> assertThat(app.getBean(RecordingNameListener.class).names)
                        .containsExactly("good", "valid"));
    }

    private static ApplicationContextRunner withLazyInitialization(ApplicationContextRunner runner) {
        return runner.withInitializer(app -> app.addBeanFactoryPostProcessor(
                new org.springframework.boot.LazyInitializationBeanFactoryPostProcessor()));
    }

    private static void assertProblems(ApplicationContextRunner runner, String... expected) {
        runner.run(app -> {
            if (expected.length == 0) {
                assertThat(app).hasNotFailed();
                return;
            }
            assertThat(app).hasFailed();
            assertThat(app.getStartupFailure()).isInstanceOf(InvalidAnnotationException.class);
            String message = app.getStartupFailure().getMessage();
            assertThat(message)
                    .contains(List.of(expected).stream()
                            .map(problem -> "$" + problem)
                            .toList());
            assertThat(message.lines().skip(1)).as(message).hasSize(expected.length);
        });
    }

    record Address(String city) {}

    record Order(int id, Address address, Map<String, String> labels, List<Address> stops, Object anything) {}

    static class Unreachable {

        @WithLock
        private void privateMethod() {}

        @WithLock
        static void staticMethod() {}

        @WithLock
        final void finalMethod() {}
    }

    static final class FinalClass {

        @WithLock
        void run() {}
    }

    interface Service {

        void inTheInterface();
    }

    static class Named implements Service {

        @Override
        @WithLock
        public void inTheInterface() {}

        @WithLock
        public void notInTheInterface() {}
    }

    interface Port<T> {

        void take(T order);
    }

    static class GenericPortImplementation implements Port<Order> {

        @Override
        @WithLock
        public void take(Order order) {}
    }

    static class Keys {

        @WithLock(key = "#order.")
        void unparsable(Order order) {}

        @WithLock(key = "#ordr.id")
        void unknown(Order order) {}

        @WithLock(key = "#order.idd")
        void unknownProperty(Order order) {}

        @WithLock(key = "#order.address.town")
        void unknownDeepProperty(Order order) {}

        @WithLock(key = "#order.number()")
        void unknownMethod(Order order) {}

        @WithLock(key = "order-1")
        void unquoted(Order order) {}

        @WithLock(key = "2026-11")
        void arithmetic() {}

        @WithLock(key = "#twice(#order)")
        void function(Order order) {}

        @WithLock(key = "#order = 5")
        void assigned(Order order) {}

        @WithLock(key = "#order.stops[0]++")
        void incremented(Order order) {}

        @WithLock(key = "--#order")
        void decremented(Order order) {}
    }

    static class ValidKeys {

        @WithLock(name = "good", key = "#order.address.city.length()")
        void nestedProperty(Order order) {}

        @WithLock(name = "good", key = "#order.labels.shop + #order.labels['a'] + #order.labels[b]")
        void map(Order order) {}

        @WithLock(
                name = "good",
                key = "#order.stops[0].city + #order.stops.![city] + #order.stops.?[city == 'x'].size()")
        void list(Order order) {}

        @WithLock(name = "good", key = "#order.anything.whatever + #other.whatever + #many.length")
        void untyped(Order order, Object other, int[] many) {}

        @WithLock(
                name = "good",
                key = "#root.methodName + #this.args[0] + @bean.name + T(Math).abs(#p0) + #order?.intValue()")
        void rootBeanAndTypeReferences(Integer order) {}

        @WithLock(name = "good", key = "#value.name + #service.anything")
        <T extends Service> void generic(T value, Service service) {}

        @WithLock(name = "good", key = "42")
        void number() {}
    }

    static class Settings {

        @WithLock(lease = "soon")
        void unreadable() {}

        @WithLock(lease = "-1s")
        void negative() {}

        @WithLock(
                waitAtMost = "-1s",
                maxRetries = -2,
                onLost = {OnLost.REPORT, OnLost.INTERRUPT})
        void many() {}

        @WithLock(lease = "${no.such.lease}", waitAtMost = "${no.such.wait:1s}")
        void placeholder() {}

        @WithLock("${no.such.name}")
        void namePlaceholder() {}

        @WithLock("order-#{#id}")
        void template(long id) {}

        @WithLock("'order-' + #id")
        void joined(long id) {}

        @AtomicOperation(name = "#p0")
        void numbered(long id) {}

        @WithLock("order#id of #ids, #1")
        void text(long id) {}

        @WithLock(" ")
        void blank() {}

        @WithLock("a\u0007")
        void control() {}

        @WithLock(value = "one", name = "two")
        void twoNames() {}
    }

    static class Results {

        @WithLock
        Future<String> plainFuture() {
            return new CompletableFuture<>();
        }

        @WithLock
        FutureTask<String> customFuture() {
            return new FutureTask<>(() -> "");
        }

        @WithLock
        Publisher<String> publisher() {
            return Mono.empty();
        }

        @WithLock
        Flow.Publisher<String> javaPublisher() {
            return subscriber -> {};
        }

        @WithLock(whenBusy = WhenBusy.SKIP)
        int skippedPrimitive() {
            return 0;
        }

        @WithLock(whenBusy = WhenBusy.SKIP)
        String skippedValue() {
            return "";
        }

        @WithLock(whenBusy = WhenBusy.SKIP)
        CompletableFuture<String> skippedStage() {
            return new CompletableFuture<>();
        }

        @WithLock(whenBusy = WhenBusy.SKIP)
        Optional<String> good() {
            return Optional.empty();
        }
    }

    public static class Valid {

        @WithLock("valid")
        public String run() {
            return "";
        }
    }

    /** A post-processor that is created before the auto-proxy creator. */
    static class EarlyPostProcessor implements BeanPostProcessor, PriorityOrdered, BeanFactoryAware {

        @Override
        public void setBeanFactory(BeanFactory beans) {
            assertThat(beans.getBean(Valid.class)).isNotNull();
        }

        @Override
        public int getOrder() {
            return 0;
        }
    }

    @Lazy
    public static class LazyBean {
        @WithLock
        final void closed() {}
    }

    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class ScopedBean {

        @WithLock
        final void finalMethod() {}
    }

    @EnableAutoConfiguration
    @Import({Unreachable.class, LazyBean.class})
    static class InvalidApplication {}

    static class RecordingNameListener implements LockNameListener {

        final List<String> names = new ArrayList<>();

        @Override
        public void lockNamed(String name) {
            names.add(name);
        }
    }
}

package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.spring.internal.annotation.CallRoot;
import io.coordination.state.StateDefinition;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;
import org.springframework.util.ReflectionUtils;

class AnnotatedMethodHintsTests {

    private static final RuntimeHints hints = new RuntimeHints();

    @BeforeAll
    static void runAotProcessing() {
        var context = new AnnotationConfigApplicationContext();
        context.register(Beans.class);
        var classNameGenerator = new NameGenerator(ClassName.get(Beans.class));
        new ApplicationContextAotGenerator()
                .processAheadOfTime(
                        context, new DefaultGenerationContext(classNameGenerator, new InMemoryGeneratedFiles(), hints));
    }

    @Test
    void annotatedMethodsHaveHints() {
        assertThat(hasInvocationHint(Desk.class, "charge")).isTrue();
        assertThat(hasInvocationHint(Desk.class, "seat")).isTrue();
        assertThat(hasInvocationHint(Desk.class, "other")).isFalse();
    }

    @Test
    void interfaceMethodsHaveHintsForJdkProxies() {
        assertThat(hasInvocationHint(Cashier.class, "charge")).isTrue();
    }

    @Test
    void declaredAndInheritedRollbacksHaveHints() {
        assertThat(hasInvocationHint(Desk.class, "refund")).isTrue();
        assertThat(hasInvocationHint(BaseDesk.class, "release")).isTrue();
    }

    @Test
    void membersUsedInExpressionsHaveHints() {
        assertThat(hasInvocationHint(Order.class, "seat")).isTrue();
        assertThat(hasInvocationHint(Seat.class, "getRow")).isTrue();
        assertThat(hasInvocationHint(Seat.class, "describe")).isTrue();
        assertThat(hasInvocationHint(Seat.class, "getPrice")).isFalse();
        assertThat(hasInvocationHint(CallRoot.class, "getMethodName")).isTrue();
    }

    @Test
    void beanMethodsUsedInExpressionsHaveHints() {
        assertThat(hasInvocationHint(Halls.class, "of")).isTrue();
    }

    @Test
    void listenerAndSubscriberPayloadsHaveHints() {
        assertThat(hasInvocationHint(Sold.class, "row")).isTrue();
        assertThat(hasInvocationHint(Priced.class, "cents")).isTrue();
    }

    @Test
    void keysOfLocksHaveFieldHints() {
        assertThat(hasFieldHint(Order.class, "number")).isTrue();
    }

    @Test
    void keysOfCachesHaveHintsForFieldsAndEquals() {
        assertThat(hasFieldHint(PriceKey.class, "areas")).isTrue();
        assertThat(hasFieldHint(Area.class, "name")).isTrue();
        assertThat(hasInvocationHint(PriceKey.class, "equals")).isTrue();
    }

    @Test
    void cacheManagersHaveHints() {
        assertThat(hasInvocationHint(SimpleCacheManager.class, "setCaches")).isTrue();
    }

    @Test
    void statesHaveHints() {
        assertThat(hasInvocationHint(Open.class, "door")).isTrue();
    }

    @Test
    void subtypesAndInheritedFieldsOfPayloadsHaveHints() {
        assertThat(hasFieldHint(BaseEvent.class, "id")).isTrue();
        assertThat(RuntimeHintsPredicates.reflection()
                        .onConstructorInvocation(Refunded.class.getDeclaredConstructors()[0]))
                .accepts(hints);
    }

    @Test
    void namesakesOfPayloadsHaveResourceHints() {
        assertThat(List.of("com/example/Sold.class", "com/example/Events$Sold.class", "com/example/Priced.class"))
                .allMatch(AnnotatedMethodHintsTests::hasResourceHint);
        assertThat(hasResourceHint("com/example/Unsold.class")).isFalse();
    }

    @Test
    void classFilesWithAnnotationsHaveResourceHints() {
        assertThat(List.of(Desk.class, Cashier.class, OnRefund.class))
                .allMatch(type -> hasResourceHint(type.getName().replace('.', '/') + ".class"));
    }

    private static boolean hasResourceHint(String name) {
        return RuntimeHintsPredicates.resource().forResource(name).test(hints);
    }

    private static boolean hasFieldHint(Class<?> type, String name) {
        return RuntimeHintsPredicates.reflection()
                .onFieldAccess(ReflectionUtils.findField(type, name))
                .test(hints);
    }

    private static boolean hasInvocationHint(Class<?> type, String name) {
        var method = ReflectionUtils.findMethod(type, name, (Class<?>[]) null);
        assertThat(method).isNotNull();
        return RuntimeHintsPredicates.reflection().onMethodInvocation(method).test(hints);
    }

    interface Cashier {

        @AtomicOperation(id = "#order.seat.row", rollback = "refund")
        void charge(Order order);
    }

    static class BaseDesk {

        void release(Order order) {}
    }

    static class Desk extends BaseDesk implements Cashier {

        @Override
        public void charge(Order order) {}

        void refund(Order order) {}

        @WithLock(key = "@halls.of(#order)")
        @AtomicOperation(key = "#order.seat.describe() + methodName", rollback = "release")
        public void seat(Order order) {}

        @CausalListener("sold")
        void sold(ReceivedMessage<List<Sold>> seats) {}

        @OnRefund
        void changed(Change change) {}

        @Cacheable("prices")
        public int price(PriceKey key) {
            return 1;
        }

        void other() {}
    }

    static class Halls {

        public String of(Order order) {
            return "large";
        }
    }

    record Order(long number) {

        /** Not a field, whose class would get hints for all public methods. */
        public Seat seat() {
            return new Seat();
        }
    }

    static class Seat {

        public String getRow() {
            return "A";
        }

        public int getPrice() {
            return 1;
        }

        public String describe() {
            return "first row";
        }
    }

    record Sold(int row) {}

    record Priced(int cents) {}

    record PriceKey(List<Area> areas) {}

    record Area(String name) {}

    sealed interface Door {}

    record Open(int door) implements Door {}

    sealed interface Change {}

    static class BaseEvent {
        long id;
    }

    static final class Refunded extends BaseEvent implements Change {}

    @Retention(RetentionPolicy.RUNTIME)
    @CausalListener(topic = "refunded", attempts = 5)
    @interface OnRefund {}

    @Configuration(proxyBeanMethods = false)
    static class Beans {

        @Bean
        Desk desk() {
            return new Desk();
        }

        /** Stands for the bean that exists if caches are coordinated. */
        @Bean
        Object coordinationCaches() {
            return new Object();
        }

        @Bean
        SimpleCacheManager cacheManager() {
            return new SimpleCacheManager();
        }

        @Bean
        StateDefinition<Door, String> door() {
            return StateDefinition.<Door, String>named("door")
                    .initial(new Open(1))
                    .build();
        }

        @Bean
        Halls halls() {
            return new Halls();
        }

        @Bean
        Subscriber<Priced> prices() {
            return Subscriber.of("prices", Priced.class, message -> {});
        }
    }
}

package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.spring.internal.annotation.CallRoot;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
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
        var classNameGenerator = new ClassNameGenerator(ClassName.get(Beans.class));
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

        void other() {}
    }

    static class Halls {

        public String of(Order order) {
            return "large";
        }
    }

    record Order(Seat seat) {}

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

    @Configuration(proxyBeanMethods = false)
    static class Beans {

        @Bean
        Desk desk() {
            return new Desk();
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

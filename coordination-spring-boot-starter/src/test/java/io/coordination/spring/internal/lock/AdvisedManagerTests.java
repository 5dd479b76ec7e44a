package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import reactor.core.publisher.Mono;

class AdvisedManagerTests {

    private final List<String> calledMethods = new CopyOnWriteArrayList<>();

    @Test
    void singleLockIsAcquiredThroughAdvisedAcquireMethod() {
        LockContext.with(Reports.class)
                .withConfiguration(AutoConfigurations.of(CoordinationOperationsAutoConfiguration.class))
                .withInitializer(context -> context.getBeanFactory().addBeanPostProcessor(new AdvisingPostProcessor()))
                .run(app -> {
                    Reports reports = app.getBean(Reports.class);

                    reports.blocking();
                    reports.operation();
                    reports.reactive().block();

                    assertThat(calledMethods)
                            .filteredOn(name -> name.startsWith("acquire"))
                            .containsExactly("acquire", "acquire", "acquireAsync");
                });
    }

    private final class AdvisingPostProcessor implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof DistributedLockManager)) {
                return bean;
            }
            ProxyFactory proxy = new ProxyFactory(bean);
            proxy.addAdvice((MethodBeforeAdvice) (method, arguments, target) -> calledMethods.add(method.getName()));
            return proxy.getProxy();
        }
    }

    static class Reports {

        @WithLock("report")
        public void blocking() {}

        @AtomicOperation
        @WithLock("report")
        public void operation() {}

        @WithLock("report")
        public Mono<Void> reactive() {
            return Mono.empty();
        }
    }
}

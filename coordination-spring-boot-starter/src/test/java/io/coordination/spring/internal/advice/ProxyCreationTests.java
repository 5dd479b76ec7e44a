package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.spring.internal.lock.LockContext;
import io.coordination.spring.internal.operation.OperationContexts;
import io.coordination.spring.internal.operation.SynchronousOperationTests;
import io.coordination.spring.internal.transaction.TransactionManagers;
import io.micrometer.context.ContextRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.Advisor;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.autoproxy.InfrastructureAdvisorAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.ClassUtils;

@Tag("aop")
@Tag("integration")
class ProxyCreationTests {

    private static final boolean ASPECTJ_EXPECTED = Boolean.getBoolean("coordination.test.aspectj");

    @Test
    void aspectJPresenceMatchesBuildConfiguration() {
        assertThat(ClassUtils.isPresent("org.aspectj.weaver.Advice", null)).isEqualTo(ASPECTJ_EXPECTED);
        LockContext.with(Till.class).run(app -> {
            Object proxyCreator = app.getBean(AopConfigUtils.AUTO_PROXY_CREATOR_BEAN_NAME);
            assertThat(proxyCreator.getClass() == InfrastructureAdvisorAutoProxyCreator.class)
                    .isNotEqualTo(ASPECTJ_EXPECTED);
        });
    }

    @Test
    void methodRunsUnderLock() {
        LockContext.with(Till.class).run(app -> {
            assertThat(app.getBean(Till.class).isLockHeld()).isTrue();
            assertThat(app.getBean(DistributedLockManager.class).locks()).isEmpty();
        });
    }

    @Test
    void methodRunsUnderLockWithAutoProxyingDisabled() {
        LockContext.with(Till.class)
                .withPropertyValues("spring.aop.auto=false")
                .run(app -> assertThat(app.getBean(Till.class).isLockHeld()).isTrue());
    }

    @Test
    void methodRunsUnderLockInLazyBean() {
        LockContext.with(LazyLockedBean.class)
                .run(app -> assertThat(app.getBean(LazyLockedBean.class).isLockHeld())
                        .isTrue());
    }

    @Test
    void methodRunsUnderLockWithLazyInitialization() {
        LockContext.with(Till.class)
                .withInitializer(app -> app.addBeanFactoryPostProcessor(
                        new org.springframework.boot.LazyInitializationBeanFactoryPostProcessor()))
                .run(app -> assertThat(app.getBean(Till.class).isLockHeld()).isTrue());
    }

    @Test
    void methodRunsUnderLockWithoutTransactionsOrReactor() {
        withInterfaceProxies()
                .withClassLoader(new FilteredClassLoader("org.springframework.transaction", "reactor"))
                .run(app -> {
                    assertThat(app).hasNotFailed().doesNotHaveBean(TransactionManagers.class);
                    assertThat(app.getBean(Counter.class).annotatedOnClass()).isTrue();
                });
    }

    @Test
    void operationRunsWithoutTransactionsOrReactor() {
        // ContextRegistry detects Reactor when it is loaded, once for all tests in this JVM
        assertThat(ContextRegistry.getInstance()).isNotNull();
        OperationContexts.with(SynchronousOperationTests.ServiceImpl.class)
                .withPropertyValues("spring.aop.proxy-target-class=false")
                .withClassLoader(new FilteredClassLoader("org.springframework.transaction", "reactor"))
                .run(app -> assertThat(app.getBean(SynchronousOperationTests.Service.class)
                                .serve())
                        .isEqualTo("Service.serve"));
    }

    @Test
    void interfaceAnnotationWorksWithJdkProxy() {
        withInterfaceProxies().run(app -> {
            Counter counter = app.getBean(Counter.class);
            assertThat(AopUtils.isJdkDynamicProxy(counter)).isTrue();
            assertThat(counter.annotatedOnInterface()).isTrue();
        });
    }

    @Test
    void classAnnotationWorksWithJdkProxy() {
        withInterfaceProxies()
                .run(app -> assertThat(app.getBean(Counter.class).annotatedOnClass())
                        .isTrue());
    }

    @Test
    void interfaceAnnotationWorksWithClassProxy() {
        LockContext.with(LockedCounter.class).run(app -> {
            assertThat(AopUtils.isCglibProxy(app.getBean(Counter.class))).isTrue();
            assertThat(app.getBean(Counter.class).annotatedOnInterface()).isTrue();
        });
    }

    @Test
    void advisorIsInfrastructureAndRunsBeforeTransactions() {
        LockContext.with(Till.class).run(app -> {
            String name = app.getBeanNamesForType(AnnotatedMethodAdvisor.class)[0];
            assertThat(app.getBeanFactory().getBeanDefinition(name).getRole())
                    .isEqualTo(org.springframework.beans.factory.config.BeanDefinition.ROLE_INFRASTRUCTURE);
            assertThat(app.getBean(name, Advisor.class))
                    .isInstanceOfSatisfying(
                            AnnotatedMethodAdvisor.class,
                            advisor -> assertThat(advisor.getOrder()).isEqualTo(Integer.MAX_VALUE - 1000));
        });
    }

    @Test
    void defaultLockNameFallsBackToTheInterface() {
        LockContext.with(Warehouses.class)
                .run(app -> assertThat(app.getBeansOfType(Warehouse.class).values())
                        .hasSize(2)
                        .allSatisfy(warehouse -> assertThat(warehouse.book()).isEqualTo("Warehouse.book")));
    }

    private static ApplicationContextRunner withInterfaceProxies() {
        return LockContext.with(LockedCounter.class).withPropertyValues("spring.aop.proxy-target-class=false");
    }

    static boolean isHeld(DistributedLockManager locks, String name) {
        return locks.current()
                .map(Lease::resource)
                .filter(held -> held.name().equals(name))
                .isPresent();
    }

    static class Till {

        private final DistributedLockManager locks;

        Till(DistributedLockManager locks) {
            this.locks = locks;
        }

        @WithLock("till")
        boolean isLockHeld() {
            return isHeld(locks, "till");
        }
    }

    public interface Warehouse {

        @WithLock
        String book();
    }

    @Configuration(proxyBeanMethods = false)
    static class Warehouses {

        @Bean
        Warehouse lambda(DistributedLockManager locks) {
            return () -> currentLockName(locks);
        }

        @Bean
        Warehouse client(DistributedLockManager locks) {
            return ProxyFactory.getProxy(Warehouse.class, (MethodInterceptor) invocation -> currentLockName(locks));
        }

        private static String currentLockName(DistributedLockManager locks) {
            return locks.current().orElseThrow().resource().name();
        }
    }

    @Lazy
    static class LazyLockedBean extends Till {

        LazyLockedBean(DistributedLockManager locks) {
            super(locks);
        }
    }

    // Public, so that a proxy can be created by a class loader that hides some libraries.
    public interface Counter {

        @WithLock("counter")
        boolean annotatedOnInterface();

        boolean annotatedOnClass();
    }

    static class LockedCounter implements Counter {

        private final DistributedLockManager locks;

        LockedCounter(DistributedLockManager locks) {
            this.locks = locks;
        }

        @Override
        public boolean annotatedOnInterface() {
            return isHeld(locks, "counter");
        }

        @Override
        @WithLock("counter")
        public boolean annotatedOnClass() {
            return isHeld(locks, "counter");
        }
    }
}

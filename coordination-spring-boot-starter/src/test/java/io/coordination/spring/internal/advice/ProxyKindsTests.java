package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.autoconfigure.CoordinationElectionAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationMessagesAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration;
import io.coordination.spring.internal.lock.LockContext;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;

/** Verifies that each annotation behaves the same for every kind of proxy. */
@Tag("aop")
@Tag("integration")
class ProxyKindsTests {

    enum ProxyKind {
        CLASS(OrderService.class, true),
        GENERIC_INTERFACE(OrderService.class, false),
        LAZY_GENERIC_INTERFACE(LazyOrderService.class, false),
        INHERITED_METHODS(InheritingOrderService.class, false),
        ANNOTATED_INTERFACE(UnannotatedOrderService.class, true),
        ANNOTATED_INTERFACE_JDK_PROXY(UnannotatedOrderService.class, false),
        SCOPED_CLASS_PROXY(ClassScoped.class, true),
        SCOPED_INTERFACE_PROXY(InterfaceScoped.class, false),
        SPRING_CLIENT(SpringClient.class, true),
        JDK_CLIENT(JdkClient.class, false);

        final Class<?> beanClass;
        final boolean proxyTargetClass;

        ProxyKind(Class<?> beanClass, boolean proxyTargetClass) {
            this.beanClass = beanClass;
            this.proxyTargetClass = proxyTargetClass;
        }
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("unchecked")
    void eachAnnotationWorks(ProxyKind kind) {
        LockContext.with(CallRecorder.class, kind.beanClass)
                .withConfiguration(AutoConfigurations.of(
                        CoordinationOperationsAutoConfiguration.class,
                        CoordinationMessagesAutoConfiguration.class,
                        CoordinationElectionAutoConfiguration.class))
                .withPropertyValues(
                        "coordination.election.groups.tills.priority=0",
                        "spring.aop.proxy-target-class=" + kind.proxyTargetClass)
                .run(app -> {
                    assertThat(app).hasNotFailed();
                    OrderHandler<Order> handler = app.getBean(OrderHandler.class);
                    CallRecorder calls = app.getBean(CallRecorder.class);
                    InstanceCoordinator coordinator = app.getBean(InstanceCoordinator.class);
                    await().until(() -> coordinator.isLeader("tills"));

                    handler.lock(new Order(8));
                    handler.operate(new Order(9));
                    handler.lead(new Order(10));
                    coordinator.stepDown("tills").toCompletableFuture().join();
                    handler.lead(new Order(11));
                    app.getBean(CrossInstanceSynchronizer.class).publish("orders", new Order(12));

                    await().untilAsserted(() -> assertThat(calls.entries)
                            .containsExactly(
                                    "lock 8 under \"order\" [8]",
                                    "operate 9 in pay:9",
                                    "lead 10 under \"leader\" [tills]",
                                    "receive 12"));
                });
    }

    record Order(long id) {}

    public interface OrderHandler<T> {

        void lock(T order);

        void operate(T order);

        void lead(T order);

        void receive(T order);
    }

    public interface AnnotatedOrderHandler extends OrderHandler<Order> {

        @Override
        @WithLock(name = "order", key = "#p0.id")
        void lock(Order order);

        @Override
        @AtomicOperation(name = "pay", id = "#p0.id")
        void operate(Order order);

        @Override
        @LeaderOnly("tills")
        void lead(Order order);

        @Override
        @CausalListener("orders")
        void receive(Order order);
    }

    /** Records each call, with the lock and operation under which it ran. */
    static class CallRecorder {

        final List<String> entries = new CopyOnWriteArrayList<>();
        private final DistributedLockManager locks;
        private final AtomicOperationExecutor operations;

        CallRecorder(DistributedLockManager locks, AtomicOperationExecutor operations) {
            this.locks = locks;
            this.operations = operations;
        }

        void add(String method, Order order) {
            String lock = locks.current()
                    .map(Lease::resource)
                    .map(resource -> " under " + resource)
                    .orElse("");
            String operation =
                    operations.current().map(context -> " in " + context.id()).orElse("");
            entries.add(method + " " + order.id() + lock + operation);
        }
    }

    abstract static class AnnotatedBase {

        private final CallRecorder calls;

        AnnotatedBase(CallRecorder calls) {
            this.calls = calls;
        }

        @WithLock(name = "order", key = "#order.id")
        public void lock(Order order) {
            calls.add("lock", order);
        }

        @AtomicOperation(name = "pay", id = "#order.id")
        public void operate(Order order) {
            calls.add("operate", order);
        }

        @LeaderOnly("tills")
        public void lead(Order order) {
            calls.add("lead", order);
        }

        @CausalListener("orders")
        public void receive(Order order) {
            calls.add("receive", order);
        }
    }

    static class InheritingOrderService extends AnnotatedBase implements OrderHandler<Order> {

        InheritingOrderService(CallRecorder calls) {
            super(calls);
        }
    }

    static class OrderService implements OrderHandler<Order> {

        private final CallRecorder calls;

        OrderService(CallRecorder calls) {
            this.calls = calls;
        }

        @Override
        @WithLock(name = "order", key = "#order.id")
        public void lock(Order order) {
            calls.add("lock", order);
        }

        @Override
        @AtomicOperation(name = "pay", id = "#order.id")
        public void operate(Order order) {
            calls.add("operate", order);
        }

        @Override
        @LeaderOnly("tills")
        public void lead(Order order) {
            calls.add("lead", order);
        }

        @Override
        @CausalListener("orders")
        public void receive(Order order) {
            calls.add("receive", order);
        }
    }

    @Lazy
    static class LazyOrderService extends OrderService {

        LazyOrderService(CallRecorder calls) {
            super(calls);
        }
    }

    static class UnannotatedOrderService implements AnnotatedOrderHandler {

        private final CallRecorder calls;

        UnannotatedOrderService(CallRecorder calls) {
            this.calls = calls;
        }

        @Override
        public void lock(Order order) {
            calls.add("lock", order);
        }

        @Override
        public void operate(Order order) {
            calls.add("operate", order);
        }

        @Override
        public void lead(Order order) {
            calls.add("lead", order);
        }

        @Override
        public void receive(Order order) {
            calls.add("receive", order);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(ThreadScopeConfiguration.class)
    static class ClassScoped {

        @Bean
        @Scope(scopeName = "thread", proxyMode = ScopedProxyMode.TARGET_CLASS)
        OrderService desk(CallRecorder calls) {
            return new OrderService(calls);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(ThreadScopeConfiguration.class)
    static class InterfaceScoped {

        @Bean
        @Scope(scopeName = "thread", proxyMode = ScopedProxyMode.INTERFACES)
        OrderService desk(CallRecorder calls) {
            return new OrderService(calls);
        }
    }

    /** Creates a client in the same way as Spring's HTTP interface clients. */
    @Configuration(proxyBeanMethods = false)
    static class SpringClient {

        @Bean
        AnnotatedOrderHandler client(CallRecorder calls) {
            ProxyFactory client = new ProxyFactory(AnnotatedOrderHandler.class, (MethodInterceptor) invocation -> {
                calls.add(invocation.getMethod().getName(), (Order) invocation.getArguments()[0]);
                return null;
            });
            return (AnnotatedOrderHandler) client.getProxy();
        }
    }

    /** Creates a client with a plain JDK proxy, as many other libraries do. */
    @Configuration(proxyBeanMethods = false)
    static class JdkClient {

        @Bean
        AnnotatedOrderHandler client(CallRecorder calls) {
            return (AnnotatedOrderHandler) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {AnnotatedOrderHandler.class},
                    (proxy, method, arguments) -> {
                        if (method.getDeclaringClass() == Object.class) {
                            return method.invoke(calls, arguments);
                        }
                        calls.add(method.getName(), (Order) arguments[0]);
                        return null;
                    });
        }
    }
}

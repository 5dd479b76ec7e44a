package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.Wrapped;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.InfrastructureProxy;
import org.springframework.r2dbc.connection.DelegatingConnectionFactory;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Prevents R2DBC transactions from committing under a lost lease. The leases are in the Reactor context, which a
 * transaction manager exposes to its connection factory but not to its listeners. Each manager therefore gets a factory
 * whose connections check the leases on commit. This covers every way of starting a transaction, and replaces no beans.
 */
public final class R2dbcCommitCheck implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof R2dbcTransactionManager manager) {
            ConnectionFactory factory = manager.getConnectionFactory();
            if (factory != null && !(factory instanceof CommitCheckingConnectionFactory)) {
                manager.setConnectionFactory(new CommitCheckingConnectionFactory(factory));
            }
        }
        return bean;
    }

    /**
     * Implements {@link InfrastructureProxy} so that a transaction's connection is bound to the original factory, where
     * the application looks it up.
     */
    private static final class CommitCheckingConnectionFactory extends DelegatingConnectionFactory
            implements InfrastructureProxy {

        CommitCheckingConnectionFactory(ConnectionFactory target) {
            super(target);
        }

        @Override
        public Object getWrappedObject() {
            ConnectionFactory target = getTargetConnectionFactory();
            return target instanceof InfrastructureProxy proxy ? proxy.getWrappedObject() : target;
        }

        @Override
        public Mono<? extends Connection> create() {
            return Mono.deferContextual(context -> {
                List<Lease> leases = enclosingLeases(context);
                return leases.isEmpty()
                        ? super.create()
                        : super.create()
                                .map(connection -> new CommitCheckingHandler(connection, leases, context).proxy());
            });
        }

        /** Includes a lease that the application has put into the context itself. */
        private static List<Lease> enclosingLeases(ContextView context) {
            List<Lease> leases =
                    new ArrayList<>(LeaseContext.getHeldLeases(context).values());
            context.<Lease>getOrEmpty(Lease.class).ifPresent(leases::add);
            TransactionBoundLeases transactionLeases = TransactionBoundLeases.of(context);
            if (transactionLeases != null) {
                leases.addAll(transactionLeases.getLeases());
            }
            return leases;
        }
    }

    private record CommitCheckingHandler(Connection target, List<Lease> leases, ContextView context)
            implements InvocationHandler {

        Connection proxy() {
            return (Connection) Proxy.newProxyInstance(
                    Connection.class.getClassLoader(), new Class<?>[] {Connection.class, Wrapped.class}, this);
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            return switch (method.getName()) {
                case "commitTransaction" -> commit();
                case "unwrap" -> arguments == null ? target : unwrap((Class<?>) arguments[0]);
                case "equals" -> arguments != null && proxy == arguments[0];
                default ->
                    AopUtils.invokeJoinpointUsingReflection(
                            target, method, arguments == null ? new Object[0] : arguments);
            };
        }

        private @Nullable Object unwrap(Class<?> type) {
            if (type.isInstance(target)) {
                return target;
            }
            return target instanceof Wrapped<?> wrapped ? wrapped.unwrap(type) : null;
        }

        /**
         * Holds separate lease handles during the commit. Cancellation closes the call's handles immediately, but
         * cannot stop a commit.
         */
        private Mono<Void> commit() {
            return Mono.using(
                    () -> new ArrayList<Lease>(),
                    handles -> {
                        leases.forEach(lease -> retainLease(lease, handles));
                        return Mono.from(target.commitTransaction());
                    },
                    handles -> handles.forEach(Lease::close));
        }

        /**
         * Adds a new handle on the lease to the list.
         *
         * @throws LeaseLostException if the lease was lost, which causes the transaction manager to roll back
         */
        private void retainLease(Lease lease, List<Lease> handles) {
            try {
                handles.add(lease.reenter());
            } catch (IllegalStateException released) {
                // The lease is already released. That is an error only if the call was canceled; otherwise, the method
                // released the lease itself or started a transaction that is meant to outlive it
                if (LeaseContext.isCancelled(context)) {
                    throw new CancellationException("The transaction is rolled back because its call was cancelled and"
                            + " released the lock " + lease.resource() + ".");
                }
            }
        }
    }
}

package io.coordination.spring.internal.message;

import io.coordination.ContextPropagator;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.ReceivedMessage;
import io.coordination.durable.OncePerApplication;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.jdbc.JdbcOutbox;
import io.coordination.jdbc.internal.transaction.ListenerTransaction;
import io.coordination.spring.internal.transaction.DeclaredTransactions;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import java.lang.reflect.Method;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.util.ClassUtils;

/**
 * Makes the transaction that records a listener's message the one that the listener's method declares.
 *
 * @param onMismatch is told which part of the declaration cannot be honored, and the remedy
 */
record ListenerTransactions(
        ListableBeanFactory beans, Method method, Class<?> targetClass, Consumer<String> onMismatch) {

    private record Handler(MessageHandler<Object> target, ListenerTransaction transaction)
            implements MessageHandler<Object>, ListenerTransaction.Declarer {
        @Override
        public void handle(ReceivedMessage<Object> message) throws Exception {
            target.handle(message);
        }
    }

    private record OnceHandler(OncePerApplication<Object> target, ListenerTransaction transaction)
            implements OncePerApplication<Object>, ListenerTransaction.Declarer {
        @Override
        public void handle(ReceivedMessage<Object> message) throws Exception {
            target.handle(message);
        }

        @Override
        public boolean hasKeys() {
            return target.hasKeys();
        }

        @Override
        public @Nullable String key(ReceivedMessage<Object> message) {
            return target.key(message);
        }
    }

    /** Loaded only if Hibernate is present. */
    private static final class Tenants {

        static boolean areResolvedIn(ListableBeanFactory beans) {
            return beans.getBeanProvider(EntityManagerFactory.class).stream().anyMatch(Tenants::hasResolver);
        }

        private static boolean hasResolver(EntityManagerFactory factory) {
            try {
                return factory.unwrap(SessionFactoryImplementor.class).getCurrentTenantIdentifierResolver() != null;
            } catch (PersistenceException otherProvider) {
                return false;
            }
        }
    }

    private static final boolean HAS_HIBERNATE =
            ClassUtils.isPresent("org.hibernate.Session", ListenerTransactions.class.getClassLoader());

    /** Returns a handler that declares the method's transaction, or the given one if there is none to declare. */
    public MessageHandler<Object> declare(String name, MessageHandler<Object> handler, @Nullable Inbox inbox) {
        if (HAS_HIBERNATE
                && beans.getBeanNamesForType(ContextPropagator.class, true, false).length == 0
                && Tenants.areResolvedIn(beans)) {
            onMismatch.accept(
                    "Hibernate selects its tenant when the transaction begins, which is before the listener runs, so"
                            + " its writes would go to the default tenant. Define a ContextPropagator bean that"
                            + " saves and restores the tenant.");
        }
        if (handler instanceof OncePerApplication<Object> once) {
            JdbcOutbox outbox = beans.getBeanProvider(JdbcOutbox.class).getIfUnique();
            ListenerTransaction transaction = outbox == null ? null : read(name, outbox::isStoredIn);
            return transaction == null ? handler : new OnceHandler(once, transaction);
        }
        ListenerTransaction transaction = inbox instanceof JdbcInbox jdbc ? read(name, jdbc::isStoredIn) : null;
        return transaction == null ? handler : new Handler(handler, transaction);
    }

    private @Nullable ListenerTransaction read(String name, Predicate<DataSource> hasTable) {
        DeclaredTransactions declared = new DeclaredTransactions(beans);
        TransactionAttribute attribute = declared.find(method, targetClass);
        if (attribute == null) {
            return null;
        }
        if (DeclaredTransactions.suspendsCallers(attribute)
                || attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NEVER) {
            onMismatch.accept(
                    "its propagation keeps it out of the transaction that records its message, so its writes may"
                            + " repeat. Remove the propagation; that transaction is already a new one.");
            return null;
        }
        PlatformTransactionManager manager;
        try {
            manager = findManager(declared.findManager(attribute, targetClass), hasTable);
        } catch (NoSuchBeanDefinitionException missing) {
            onMismatch.accept("its transaction manager cannot be found: " + missing.getMessage());
            return null;
        }
        if (manager == null) {
            onMismatch.accept(
                    "its transaction manager does not use the DataSource in which its messages are recorded, so"
                            + " its writes may repeat. Use the transaction manager of that DataSource, and make writes to other"
                            + " databases idempotent in a method of their own.");
            return null;
        }
        if (attribute.isReadOnly()) {
            onMismatch.accept(
                    "its transaction cannot be read-only, because it records the message. Set readOnly = false.");
        }
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition(attribute);
        definition.setName(name);
        return new ListenerTransaction(manager, definition, failure -> hasNoRollbackRule(attribute, failure));
    }

    /**
     * A manager that does not name its data source, such as that of JTA, is checked with each message if it is the
     * default.
     */
    private @Nullable PlatformTransactionManager findManager(
            @Nullable TransactionManager declared, Predicate<DataSource> hasTable) {
        if (!(declared instanceof PlatformTransactionManager manager)) {
            return null;
        }
        BeanWrapper properties = new BeanWrapperImpl(manager);
        boolean fits = properties.isReadableProperty("dataSource")
                        && properties.getPropertyValue("dataSource") instanceof DataSource dataSource
                ? hasTable.test(dataSource)
                : manager
                        == beans.getBeanProvider(PlatformTransactionManager.class)
                                .getIfUnique();
        return fits ? manager : null;
    }

    /**
     * Spring also commits after a checked exception without any rule. That would lose the message, so it needs a rule.
     */
    private static boolean hasNoRollbackRule(TransactionAttribute attribute, Throwable failure) {
        return !attribute.rollbackOn(failure)
                && attribute instanceof RuleBasedTransactionAttribute rules
                && rules.getRollbackRules().stream()
                        .anyMatch(rule -> rule instanceof NoRollbackRuleAttribute && rule.getDepth(failure) >= 0);
    }
}

package io.coordination.spring.internal.jpa;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.lock.Lease;
import io.coordination.lock.LockedWorkListener;
import io.coordination.lock.internal.LeaseListener;
import jakarta.persistence.CacheRetrieveMode;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.hibernate.CacheMode;
import org.hibernate.engine.spi.SessionImplementor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.JpaVendorAdapter;

/**
 * Makes a thread's Hibernate sessions read from the database while it works under a lock. The second-level and query
 * caches may not know what the previous holder has written. Writes still update those caches. Thread-safe.
 */
public final class SecondLevelCacheBypass
        implements LockedWorkListener, LeaseListener, TransactionTracker.Participant, SmartInitializingSingleton {

    /** Some versions of {@code find} read this property instead of the session's mode. */
    private static final String RETRIEVE_MODE = "jakarta.persistence.cache.retrieveMode";

    private record Setting(CacheMode mode, Object property) {

        void applyTo(SessionImplementor session) {
            session.setProperty(RETRIEVE_MODE, property);
            session.setCacheMode(mode);
        }
    }

    private final ThreadLocal<IdentityHashMap<SessionImplementor, Setting>> originals =
            ThreadLocal.withInitial(() -> new IdentityHashMap<>(2));
    private final ListableBeanFactory beans;
    private volatile BooleanSupplier isUnderLock = () -> false;

    public SecondLevelCacheBypass(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void connect(Callers callers) {
        BooleanSupplier ofOthers = isUnderLock;
        isUnderLock = () -> callers.isThreadUnderLock() || ofOthers.getAsBoolean();
    }

    /** Outside a transaction, Spring opens a session for each query, and tells only the vendor adapter. */
    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeansOfType(AbstractEntityManagerFactoryBean.class, false, false)
                .values()
                .forEach(factory -> {
                    JpaVendorAdapter adapter = factory.getJpaVendorAdapter();
                    if (adapter != null) {
                        factory.setJpaVendorAdapter(new ObservedVendorAdapter(adapter, opened -> {
                            if (isUnderLock.getAsBoolean()) {
                                bypass(opened.getDelegate());
                            }
                        }));
                    }
                });
    }

    @Override
    public void afterBegin(ThreadTransaction transaction) {
        onThreadChanged();
    }

    /** As a work listener, this bean also reaches a lock manager that the application builds. */
    @Override
    public void beforeWork(Lease lease) {
        onThreadChanged();
    }

    @Override
    public void onThreadChanged() {
        if (isUnderLock.getAsBoolean()) {
            PersistenceContextRefresher.sessions().forEach(this::bypass);
            return;
        }
        originals.get().forEach((session, original) -> {
            if (session.isOpen()) {
                original.applyTo(session);
            }
        });
        originals.get().clear();
    }

    private void bypass(Object delegate) {
        if (delegate instanceof SessionImplementor session
                && session.getCacheMode().isGetEnabled()
                && hasCache(session)) {
            CacheMode mode = session.getCacheMode();
            Object property =
                    Objects.requireNonNullElse(session.getProperties().get(RETRIEVE_MODE), CacheRetrieveMode.USE);
            originals.get().keySet().removeIf(earlier -> !earlier.isOpen());
            originals.get().putIfAbsent(session, new Setting(mode, property));
            new Setting(mode.isPutEnabled() ? CacheMode.PUT : CacheMode.IGNORE, CacheRetrieveMode.BYPASS)
                    .applyTo(session);
        }
    }

    private static boolean hasCache(SessionImplementor session) {
        var options = session.getFactory().getSessionFactoryOptions();
        return options.isSecondLevelCacheEnabled() || options.isQueryCacheEnabled();
    }
}

package io.coordination.spring.internal.jpa;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceProvider;
import jakarta.persistence.spi.PersistenceUnitInfo;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.orm.jpa.JpaVendorAdapter;

/** Reports each new entity manager. Spring's own callback for that would replace the one of the application. */
record ObservedVendorAdapter(JpaVendorAdapter target, Consumer<EntityManager> listener) implements JpaVendorAdapter {

    @Override
    public void postProcessEntityManager(EntityManager opened) {
        target.postProcessEntityManager(opened);
        listener.accept(opened);
    }

    @Override
    public void postProcessEntityManagerFactory(EntityManagerFactory factory) {
        target.postProcessEntityManagerFactory(factory);
    }

    @Override
    public PersistenceProvider getPersistenceProvider() {
        return target.getPersistenceProvider();
    }

    @Override
    public @Nullable String getPersistenceProviderRootPackage() {
        return target.getPersistenceProviderRootPackage();
    }

    @Override
    public Map<String, ?> getJpaPropertyMap() {
        return target.getJpaPropertyMap();
    }

    @Override
    public Map<String, ?> getJpaPropertyMap(PersistenceUnitInfo unit) {
        return target.getJpaPropertyMap(unit);
    }

    @Override
    public @Nullable JpaDialect getJpaDialect() {
        return target.getJpaDialect();
    }

    @Override
    public Class<? extends EntityManagerFactory> getEntityManagerFactoryInterface() {
        return target.getEntityManagerFactoryInterface();
    }

    @Override
    public Class<? extends EntityManager> getEntityManagerInterface() {
        return target.getEntityManagerInterface();
    }
}

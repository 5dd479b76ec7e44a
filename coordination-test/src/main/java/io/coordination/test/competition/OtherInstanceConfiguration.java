package io.coordination.test.competition;

import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** The beans that are added to an application under test. Loaded only if Spring is present. */
@Configuration(proxyBeanMethods = false)
class OtherInstanceConfiguration {

    static OtherInstance otherInstance(ExtensionContext test) {
        return SpringExtension.getApplicationContext(test).getBean(OtherInstance.class);
    }

    /** Replaces the configured lease store. */
    @Bean
    @Primary
    CompetingLeaseStore otherInstanceArbiter() {
        return new CompetingLeaseStore(Monitor.DEFAULT_TIMEOUT);
    }

    @Bean
    LockRecorder otherInstanceTakenLocks() {
        return new LockRecorder(Monitor.DEFAULT_TIMEOUT);
    }

    @Bean
    OtherInstance otherInstance(
            CompetingLeaseStore leaseStore,
            LockRecorder recorder,
            ObjectProvider<InstanceCoordinator> coordinators,
            ConfigurableApplicationContext application) {
        // A test may close its application before the other instance is reset.
        return new OtherInstance(
                leaseStore, recorder, () -> application.isActive() ? coordinators.getIfUnique() : null);
    }

    @Bean
    static BeanPostProcessor otherInstanceImpatience(ObjectProvider<CompetingLeaseStore> leaseStore) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof DistributedLockManager locks
                        ? FailFastInvocationHandler.decorate(locks, leaseStore.getObject())
                        : bean;
            }
        };
    }
}

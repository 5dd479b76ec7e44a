package io.coordination.spring.autoconfigure.internal.startup;

import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Warns that the starter is disabled. Only {@link DisabledStarterFilter} decides whether it applies. */
@AutoConfiguration
public final class DisabledStarterAutoConfiguration {

    /** A post processor, so that the warning precedes the failure of a bean that needs the starter. */
    @Bean
    static BeanFactoryPostProcessor coordinationDisabledWarning() {
        return beans -> LoggerFactory.getLogger("io.coordination")
                .warn(
                        "coordination.enabled is false: annotated methods run without locks and rollbacks, jobs run on every instance, and listeners get no messages. Beans such as DistributedLockManager do not exist; to keep them in a test, set coordination.store=local instead.");
    }
}

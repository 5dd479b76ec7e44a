package io.coordination.test.crash;

import io.coordination.journal.DurableOperations;
import io.coordination.journal.Journal;
import io.coordination.operation.AtomicOperationExecutor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.event.AfterTestMethodEvent;

/** The beans that are added to an application under test. */
@Configuration(proxyBeanMethods = false)
class CrashConfiguration {

    @Bean
    static BeanPostProcessor operationCrashesJournal(ObjectProvider<AtomicOperationExecutor> executor) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof Journal journal ? new CrashingJournal(journal, executor::getObject) : bean;
            }
        };
    }

    @Bean
    OperationCrashes operationCrashes(ObjectProvider<Journal> journal, DurableOperations operations) {
        return new OperationCrashes(() -> (CrashingJournal) journal.getObject(), operations);
    }

    @Bean
    ApplicationListener<AfterTestMethodEvent> operationCrashesReset(OperationCrashes crashes) {
        return event -> crashes.reset();
    }
}

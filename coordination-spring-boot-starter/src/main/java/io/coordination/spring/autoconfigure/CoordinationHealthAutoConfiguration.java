package io.coordination.spring.autoconfigure;

import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.actuate.Boot3HealthIndicator;
import io.coordination.spring.actuate.CoordinationHealthIndicator;
import io.coordination.spring.actuate.Diagnosis;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.RecentWorkProblems;
import io.coordination.spring.page.PageSettings;
import io.coordination.time.TimeSource;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;

/** Auto-configuration for the health indicator, on Spring Boot 3 and 4. */
@AutoConfiguration(after = CoordinationAutoConfiguration.class)
@ConditionalOnBean(DistributedLockManager.class)
public final class CoordinationHealthAutoConfiguration {

    static final String BEAN_NAME = "coordinationHealthIndicator";

    private static Supplier<Diagnosis> createDiagnosis(BeanFactory beans) {
        PageSettings page = beans.getBean(CoordinationProperties.class).page();
        UsedBeans used = UsedBeans.of(beans);
        RecentWorkProblems workProblems =
                new RecentWorkProblems(beans, beans.getBean(TimeSource.class), page.hideData());
        return () -> Diagnosis.of(beans, used, page.slow()).withWorkProblems(workProblems);
    }

    private static DataFilter dataFilter(BeanFactory beans) {
        return DataFilter.of(beans.getBean(CoordinationProperties.class).page().hideData());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
    @ConditionalOnEnabledHealthIndicator("coordination")
    static final class Boot4 {

        @Bean
        @ConditionalOnMissingBean(name = BEAN_NAME)
        CoordinationHealthIndicator coordinationHealthIndicator(BeanFactory beans) {
            return new CoordinationHealthIndicator(createDiagnosis(beans), dataFilter(beans));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = Boot3HealthIndicator.TYPE)
    @Conditional(Boot3.OnEnabledCondition.class)
    @ConditionalOnMissingBean(name = BEAN_NAME)
    @Import(Boot3.TargetTypeRegistrar.class)
    static final class Boot3 {

        @Bean
        Object coordinationHealthIndicator(BeanFactory beans) {
            return Boot3HealthIndicator.of(createDiagnosis(beans), dataFilter(beans));
        }

        /**
         * Sets the bean's target type. Spring Boot looks up indicators by type before creating them, and the bean
         * method above cannot declare that type.
         */
        static final class TargetTypeRegistrar implements ImportBeanDefinitionRegistrar {

            @Override
            public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
                ((RootBeanDefinition) registry.getBeanDefinition(BEAN_NAME)).setTargetType(Boot3HealthIndicator.type());
            }
        }

        static final class OnEnabledCondition implements Condition {

            @Override
            public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
                Environment environment = context.getEnvironment();
                boolean enabledByDefault =
                        environment.getProperty("management.health.defaults.enabled", boolean.class, true);
                return environment.getProperty(
                        "management.health.coordination.enabled", boolean.class, enabledByDefault);
            }
        }
    }
}

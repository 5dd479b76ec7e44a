package io.coordination.spring.autoconfigure;

import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.internal.web.ReactiveRefusals;
import io.coordination.spring.internal.web.ServletRefusals;
import io.coordination.spring.internal.web.TranslatingHandlerAdapter;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Auto-configuration that answers refused web requests with status 409, 422 or 503. {@code coordination.problem-details} turns it off. */
@AutoConfiguration(
        beforeName = {BootAutoConfigurationNames.WEBFLUX_ERRORS_3, BootAutoConfigurationNames.WEBFLUX_ERRORS_4})
@ConditionalOnWebApplication
@ConditionalOnSetting(name = "coordination.problem-details", matchIfMissing = true)
public final class ProblemDetailsAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(name = "org.springframework.web.servlet.HandlerExceptionResolver")
    static class Servlet {

        @Bean
        ServletRefusals coordinationRefusals(ConfigurableListableBeanFactory beans) {
            return new ServletRefusals(beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class Reactive {

        @Bean
        ReactiveRefusals coordinationRefusals() {
            return new ReactiveRefusals();
        }

        @Bean
        TranslatingHandlerAdapter coordinationHandlerAdapter(ConfigurableListableBeanFactory beans) {
            return new TranslatingHandlerAdapter(beans);
        }
    }
}

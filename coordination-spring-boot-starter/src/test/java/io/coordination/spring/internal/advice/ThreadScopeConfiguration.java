package io.coordination.spring.internal.advice;

import org.springframework.beans.factory.config.CustomScopeConfigurer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.SimpleThreadScope;

/** Registers a scope in which each thread has its own beans. */
@Configuration(proxyBeanMethods = false)
class ThreadScopeConfiguration {

    @Bean
    static CustomScopeConfigurer scopes() {
        CustomScopeConfigurer scopes = new CustomScopeConfigurer();
        scopes.addScope("thread", new SimpleThreadScope());
        return scopes;
    }
}

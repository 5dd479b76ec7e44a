package io.coordination.spring.autoconfigure;

import io.coordination.cache.internal.CacheLinks;
import io.coordination.channel.Channel;
import io.coordination.discovery.Discovery;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.internal.cache.CachePostProcessor;
import io.coordination.spring.internal.cache.CacheRuntime;
import io.coordination.spring.internal.cache.CoordinatedCaches;
import io.coordination.spring.internal.cache.OpenEntityManagers;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.properties.Setting;
import io.coordination.spring.internal.properties.SettingOutcome;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Auto-configuration that keeps the caches in {@code coordination.caches.names} free of stale entries. */
@AutoConfiguration(after = CoordinationAutoConfiguration.class)
@Conditional(CachesAutoConfiguration.OnNamesCondition.class)
public final class CachesAutoConfiguration {

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static CoordinatedCaches coordinationCaches(Environment environment) {
        // A post-processor must not depend on the bean of the properties
        CoordinationCacheProperties properties =
                Binder.get(environment).bindOrCreate("coordination.caches", CoordinationCacheProperties.class);
        return new CoordinatedCaches(properties.names(), properties.local(), properties.shared());
    }

    @Bean
    static CachePostProcessor coordinationCachePostProcessor(
            CoordinatedCaches caches, ConfigurableListableBeanFactory beans) {
        return new CachePostProcessor(caches, beans);
    }

    @Bean
    CacheRuntime coordinationCacheRuntime(
            CoordinatedCaches caches,
            CoordinationProperties properties,
            CoordinationNode node,
            LocalInstance instance,
            ObjectProvider<Channel> channels,
            ObjectProvider<Discovery> discoveries,
            DistributedLockManager locks) {
        Channel channel = channels.getIfUnique();
        Discovery discovery = discoveries.getIfUnique();
        if (channel == null && !node.store().equals("local")) {
            throw caches.invalidNames(
                    "Evictions need links to the other instances, and this instance has none. Remove coordination.peers.enabled=false, or list the instances in coordination.peers.members. If no port may be opened, set coordination.peers.direct=false.");
        }
        CacheLinks links = new CacheLinks(
                instance.id(),
                channel,
                properties.peers().members().keySet(),
                () -> discovery == null || discovery.problem() == null);
        return new CacheRuntime(caches, links, locks);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(name = "jakarta.persistence.EntityManager")
    static class OpenInView {

        @Bean
        OpenEntityManagers.RequestStartFilter coordinationCacheRequestFilter(CoordinatedCaches caches) {
            return new OpenEntityManagers.RequestStartFilter(caches.coordinator());
        }
    }

    static final class OnNamesCondition extends SpringBootCondition {

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return SettingOutcome.neededByAny(context.getEnvironment(), Setting.of(CoordinatedCaches.PROPERTY + "[*]"));
        }
    }
}

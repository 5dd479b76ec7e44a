package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.websocket.BrokerShutdown;
import io.coordination.spring.websocket.SpanningBroker;
import io.coordination.spring.websocket.SpanningUserRegistry;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.messaging.simp.broker.AbstractBrokerMessageHandler;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.web.socket.messaging.AbstractSubProtocolEvent;

/**
 * Auto-configuration that extends the application's simple broker across all instances. Enabled by
 * {@code coordination.websocket.span-instances}.
 */
@AutoConfiguration(after = CoordinationAutoConfiguration.class)
@ConditionalOnClass({SimpleBrokerMessageHandler.class, AbstractSubProtocolEvent.class})
@ConditionalOnSetting(name = CoordinationWebSocketAutoConfiguration.PROPERTY)
@ConditionalOnBean(SimpUserRegistry.class)
public final class CoordinationWebSocketAutoConfiguration {
    static final String PROPERTY = "coordination.websocket.span-instances";
    private static final String USER_REGISTRY_BEAN_NAME = "userRegistry";

    @Bean
    static BeanPostProcessor coordinationSpanningUsers() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return name.equals(USER_REGISTRY_BEAN_NAME)
                                && bean instanceof SimpUserRegistry users
                                && bean instanceof SmartApplicationListener listener
                        ? new SpanningUserRegistry(users, listener)
                        : bean;
            }
        };
    }

    /**
     * Waits for the subscriptions of the other instances only after messaging has started. Waiting earlier would delay
     * their publishers, which wait for a response from every linked instance.
     */
    @Bean
    FeatureRuntime coordinationBrowserRuntime(
            ObjectProvider<SpanningBroker> broker, ObjectProvider<Channel> channels, ApplicationContext context) {
        return lifecycles -> {
            lifecycles
                    .add("Browser", Phases.BROWSERS)
                    .onFirstStart(() -> broker.ifAvailable(SpanningBroker::awaitSubscriptions))
                    .onClose(Lifecycles.immediately(() -> new BrokerShutdown(context).closeSessions()));
            lifecycles
                    .add("Frame", Phases.FRAMES)
                    .onFirstStart(() -> broker.ifAvailable(SpanningBroker::expectSubscriptions))
                    .onClose(Lifecycles.immediately(() -> channels.ifUnique(new BrokerShutdown(context)::flush)));
        };
    }

    @Bean(SpanningBroker.BEAN_NAME)
    @Lazy(false)
    @Nullable
    SpanningBroker coordinationSpanningBroker(
            List<AbstractBrokerMessageHandler> brokers,
            @Qualifier(USER_REGISTRY_BEAN_NAME) SimpUserRegistry users,
            ObjectProvider<Channel> channels,
            LocalInstance instance) {
        if (brokers.size() != 1 || !(brokers.get(0) instanceof SimpleBrokerMessageHandler simpleBroker)) {
            throw new InvalidConfigurationPropertyValueException(
                    PROPERTY,
                    true,
                    "The application relays to an external broker, which already reaches all"
                            + " instances. Remove the property, or replace enableStompBrokerRelay with"
                            + " enableSimpleBroker.");
        }
        if (!(users instanceof SpanningUserRegistry spanningRegistry)) {
            throw new InvalidConfigurationPropertyValueException(
                    PROPERTY,
                    true,
                    "The userRegistry bean cannot be shared with other instances."
                            + " Use Spring's default registry, and make sure that no BeanPostProcessor depends"
                            + " on it.");
        }
        Channel channel = channels.getIfUnique();
        if (channel == null) {
            LoggerFactory.getLogger("io.coordination.websocket")
                    .warn("Frames reach only the browsers connected to this instance, because it has"
                            + " no links. Set coordination.store=jdbc or redis, or list the instances in"
                            + " coordination.peers.members.");
            return null;
        }
        SpanningBroker broker = new SpanningBroker(simpleBroker, spanningRegistry, channel);
        broker.start(instance.time(), instance.scheduler());
        return broker;
    }
}

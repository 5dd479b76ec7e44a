package io.coordination.stack.shop;

import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.adapter.CoordinationLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

@SpringBootApplication
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "1m")
@EnableWebSocketMessageBroker
public class ShopApplication implements WebSocketMessageBrokerConfigurer {

    public static void main(String[] arguments) {
        SpringApplication application = new SpringApplication(ShopApplication.class);
        application.setAdditionalProfiles("shop");
        application.run(arguments);
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry endpoints) {
        endpoints.addEndpoint("/browsers");
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry broker) {
        broker.setApplicationDestinationPrefixes("/app").enableSimpleBroker("/topic");
    }

    @Bean
    CoordinationLockProvider lockProvider(DistributedLockManager locks) {
        return new CoordinationLockProvider(locks);
    }

    /** Creates the lock registry by name, because its class depends on the version of Spring Integration. */
    @Bean
    LockRegistry lockRegistry(DistributedLockManager locks, @Value("${shop.registry:LeaseLockRegistry}") String type)
            throws ReflectiveOperationException {
        return Class.forName(CoordinationLockProvider.class.getPackageName() + "." + type)
                .asSubclass(LockRegistry.class)
                .getConstructor(DistributedLockManager.class, String.class)
                .newInstance(locks, "seat");
    }
}

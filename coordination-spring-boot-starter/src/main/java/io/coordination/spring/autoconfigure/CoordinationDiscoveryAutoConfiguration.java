package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.channel.PeerChannel;
import io.coordination.discovery.Discovery;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.Registry;
import io.coordination.runtime.Workers;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.spring.autoconfigure.CoordinationProperties.Peers;
import io.coordination.spring.autoconfigure.internal.instance.Links;
import io.coordination.spring.autoconfigure.internal.instance.LocalInstance;
import io.coordination.spring.autoconfigure.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.autoconfigure.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.autoconfigure.internal.lifecycle.ShutdownAwaiter;
import io.coordination.spring.autoconfigure.internal.startup.ConditionalOnSetting;
import io.coordination.spring.autoconfigure.internal.store.JdbcWakeUps;
import io.coordination.stomp.DirectLinks;
import io.coordination.stomp.StompTransport;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for links between instances that have no member list and instead discover each other through the
 * database or Redis that stores their locks.
 */
@AutoConfiguration(
        before = CoordinationAutoConfiguration.class,
        after = {
            CoordinationPeersAutoConfiguration.class,
            JdbcLocksAutoConfiguration.class,
            RedisLocksAutoConfiguration.class
        })
@ConditionalOnBean(name = "coordinationPolledLeaseStore")
@ConditionalOnMissingBean(Channel.class)
@ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
public final class CoordinationDiscoveryAutoConfiguration {

    /** The maximum time to wait for the store when the application starts or is paused. */
    private static final long STORE_TIMEOUT_SECONDS = 3;

    @Bean
    Discovery coordinationDiscovery(
            CoordinationProperties properties,
            LocalInstance localInstance,
            ObjectProvider<SslBundles> bundles,
            Registry registry,
            Mailbox mailbox) {
        Peers peers = properties.peers();
        AtomicReference<PeerChannel> channel = new AtomicReference<>();
        StompTransport transport = peers.direct() ? Links.createTransport(peers, 0, bundles, channel) : null;
        Discovery discovery = new Discovery(
                localInstance.id(),
                localInstance.cluster(),
                registry,
                mailbox,
                new DirectLinks(transport, peers.advertise()),
                Links.createSecurity(peers, bundles),
                localInstance.time(),
                localInstance.scheduler(),
                Workers.onDemand("coordination-discovery"));
        channel.set(discovery.channel());
        return discovery;
    }

    @Bean(destroyMethod = "close")
    PeerChannel coordinationChannel(
            Discovery discovery, ApplicationEvents events, ObjectProvider<JdbcWakeUps> wakeUps) {
        wakeUps.ifAvailable(jdbcWakeUps -> jdbcWakeUps.useDiscoveredLinks(discovery.channel()));
        Channel.Subscription unused = discovery.channel().watch(events::onMemberChanged);
        return discovery.channel();
    }

    @Bean
    CoordinationLifecycle coordinationDiscoveryLifecycle(
            Discovery discovery, ShutdownAwaiter waits, ApplicationContext context) {
        return Links.createLifecycle(context, discovery.channel()::start)
                .onEveryStart(() -> withTimeout(discovery.register()).join())
                .onPause(() -> withTimeout(discovery.unregister()))
                .onClose(() -> {
                    waits.withStoreTimeout(discovery.unregister()).join();
                    return waits.withStoreTimeout(discovery.leave());
                });
    }

    private static CompletableFuture<Boolean> withTimeout(CompletableFuture<?> call) {
        return call.thenApply(done -> true).completeOnTimeout(false, STORE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Bean
    PeerStatus coordinationPeerStatus(LocalInstance localInstance, Discovery discovery) {
        return new PeerStatus(localInstance.nodeId(), localInstance.cluster(), discovery);
    }
}

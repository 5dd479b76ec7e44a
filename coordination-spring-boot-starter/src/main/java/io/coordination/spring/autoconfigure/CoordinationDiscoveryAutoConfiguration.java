package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.channel.PeerChannel;
import io.coordination.discovery.Discovery;
import io.coordination.jdbc.internal.dialect.SetupException;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseStore;
import io.coordination.runtime.Workers;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.spring.autoconfigure.CoordinationProperties.Peers;
import io.coordination.spring.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.link.ClusterName;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.Links;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.link.NodeIdClaim;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.internal.store.BeanStoreProvider;
import io.coordination.spring.internal.store.LocalStoreProvider;
import io.coordination.spring.internal.store.MissingNameException;
import io.coordination.stomp.DirectLinks;
import io.coordination.stomp.StompTransport;
import io.coordination.store.StoreDiscovery;
import io.coordination.store.StoreProvider;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration for links between instances that have no member list and instead discover each other through the
 * store of their locks.
 */
@AutoConfiguration(
        before = CoordinationAutoConfiguration.class,
        after = {
            CoordinationPeersAutoConfiguration.class,
            JdbcLocksAutoConfiguration.class,
            RedisLocksAutoConfiguration.class
        })
@ConditionalOnBean(StoreProvider.class)
@ConditionalOnMissingBean({Channel.class, LeaseStore.class, DistributedLockManager.class})
@ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
public final class CoordinationDiscoveryAutoConfiguration {

    @Bean
    StoreDiscovery coordinationStoreDiscovery(
            StoreProvider provider, CoordinationProperties properties, Environment environment) {
        // The starter's own stores have asked for the name already
        MissingNameException.requireName(
                "its store " + provider.name(),
                () -> !(provider instanceof BeanStoreProvider || provider instanceof LocalStoreProvider),
                properties.peers().cluster(),
                properties,
                environment);
        return provider.discovery(ClusterName.of(properties, environment))
                .orElseThrow(
                        () -> new SetupException(
                                "coordination.peers.enabled",
                                true,
                                "The store " + provider.name()
                                        + " has no discovery, so messages and elections would not reach the other instances. List them in coordination.peers.members, or set this property to false."));
    }

    @Bean
    @ConditionalOnMissingBean(Channel.class)
    NodeIdClaim coordinationNodeIdClaim(StoreDiscovery store) {
        return new NodeIdClaim(store.registry(), store.reservations());
    }

    @Bean
    Discovery coordinationDiscovery(
            CoordinationProperties properties,
            LocalInstance localInstance,
            ObjectProvider<SslBundles> bundles,
            StoreDiscovery store) {
        Peers peers = properties.peers();
        AtomicReference<PeerChannel> channel = new AtomicReference<>();
        StompTransport transport = peers.direct() ? Links.createTransport(peers, 0, bundles, channel) : null;
        Discovery discovery = new Discovery(
                localInstance.id(),
                localInstance.cluster(),
                store.registry(),
                store.mailbox(),
                new DirectLinks(transport, peers.advertise()),
                Links.createSecurity(peers, bundles),
                localInstance.time(),
                localInstance.scheduler(),
                Workers.onDemand("coordination-discovery"));
        channel.set(discovery.channel());
        return discovery;
    }

    @Bean
    FeatureRuntime coordinationChannelRuntime(
            CoordinationProperties properties,
            ObjectProvider<SslBundles> bundles,
            LinkRuntime links,
            ObjectProvider<Discovery> discovery,
            NodeIdClaim claim) {
        Links.validate(properties.peers(), bundles);
        return links.discovered(discovery::getObject, claim);
    }

    /** Any use of this bean opens the links. */
    @Bean(destroyMethod = "close")
    PeerChannel coordinationChannel(
            Discovery discovery, ApplicationEvents events, StoreDiscovery store, LinkRuntime links) {
        links.gate.open();
        store.useLinks(discovery.channel());
        discovery.channel().watch(events::onMemberChanged);
        return discovery.channel();
    }

    @Bean
    PeerStatus coordinationPeerStatus(LocalInstance localInstance, Discovery discovery) {
        return new PeerStatus(localInstance.nodeId(), localInstance.cluster(), discovery);
    }
}

package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.channel.Transport;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseStore;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerLeaseStoreBuilder;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.spring.autoconfigure.CoordinationProperties.Peers;
import io.coordination.spring.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.Links;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.link.PeerReadiness;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.internal.properties.Setting;
import io.coordination.spring.internal.properties.SettingOutcome;
import io.coordination.store.StoreProvider;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/** Auto-configuration for the links to other instances, and for the lease store that grants locks by majority vote. */
@AutoConfiguration(
        before = CoordinationAutoConfiguration.class,
        after = {ApplicationAvailabilityAutoConfiguration.class, SslAutoConfiguration.class})
@Conditional(CoordinationPeersAutoConfiguration.OnMembersCondition.class)
@ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
@Import(CommonConfiguration.class)
public final class CoordinationPeersAutoConfiguration {

    @Bean
    PeerGroup coordinationPeerGroup(CoordinationProperties properties) {
        Peers peers = properties.peers();
        return new PeerGroup(
                List.copyOf(peers.members().keySet()), peers.grant(), peers.maxClockDifference(), peers.workers());
    }

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean(Channel.class)
    PeerChannel coordinationChannel(
            CoordinationProperties properties,
            LocalInstance instance,
            PeerGroup group,
            ObjectProvider<Transport> transports,
            ObjectProvider<SslBundles> bundles) {
        Peers peers = properties.peers();
        Map<String, URI> members = new TreeMap<>();
        peers.members().forEach((node, address) -> members.put(node, URI.create(address.trim())));
        URI ownAddress = members.get(instance.nodeId());
        AtomicReference<PeerChannel> channelReference = new AtomicReference<>();
        Transport transport = transports.getIfAvailable(() ->
                Links.createTransport(peers, ownAddress == null ? 0 : ownAddress.getPort(), bundles, channelReference));
        PeerChannelBuilder builder = new PeerChannelBuilder(
                        instance.id(), transport, instance.time(), instance.scheduler())
                .members(members)
                .cluster(instance.cluster())
                .group(Long.toHexString(group.fingerprint()))
                .maxClockDifference(peers.maxClockDifference());
        if (StringUtils.hasText(peers.secret())) {
            builder.secret(Secret.of(peers.secret()));
        }
        PeerChannel channel = builder.build();
        channelReference.set(channel);
        Links.warnIfUnencrypted(members, instance.nodeId());
        return channel;
    }

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class, StoreProvider.class})
    @ConditionalOnSetting(
            name = "coordination.store",
            havingValue = {"peers", "auto"},
            matchIfMissing = true)
    PeerLeaseStore coordinationLeaseStore(
            CoordinationProperties properties, LocalInstance instance, PeerGroup group, Channel channel) {
        Peers peers = properties.peers();
        PeerLeaseStoreBuilder builder = PeerLeaseStoreBuilder.over(
                        channel, instance.id(), group, instance.time(), instance.scheduler())
                .clock(instance.clock())
                .previousVoters(peers.previousMembers())
                .fresh(peers.fresh());
        if (instance.directory() != null) {
            builder.tokenCeiling(instance.directory());
        }
        return builder.build();
    }

    @Bean
    FeatureRuntime coordinationChannelRuntime(LinkRuntime links, ObjectProvider<PeerLeaseStore> store) {
        return links.listed(store);
    }

    @Bean
    @ConditionalOnBean(ApplicationAvailability.class)
    PeerReadiness coordinationPeerReadiness(
            ObjectProvider<PeerStatus> peers,
            LocalInstance instance,
            ApplicationAvailability availability,
            ApplicationEvents events) {
        return new PeerReadiness(peers, instance, availability, events);
    }

    @Bean
    PeerStatus coordinationPeerStatus(
            LocalInstance instance, PeerGroup group, Channel channel, ObjectProvider<PeerLeaseStore> store) {
        return new PeerStatus(
                instance.nodeId(),
                instance.cluster(),
                group,
                channel,
                store.getIfAvailable(),
                instance.directory() != null);
    }

    @Bean
    @Lazy(false)
    Channel.Subscription coordinationMemberEvents(Channel channel, ApplicationEvents events) {
        return channel.watch(events::onMemberChanged);
    }

    /** Matches if instances are listed in {@code coordination.peers.members}. */
    static final class OnMembersCondition extends SpringBootCondition {

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return SettingOutcome.of(Setting.of("coordination.peers.members.*"), context.getEnvironment());
        }
    }
}

package io.coordination.spring.autoconfigure;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.Channel;
import io.coordination.channel.LinkException;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.channel.Transport;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseStore;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerLeaseStoreBuilder;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.spring.autoconfigure.CoordinationProperties.Peers;
import io.coordination.stomp.StompTransport;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/** Links to other instances, and the lease store in which a majority of them arbitrates. */
@AutoConfiguration(
        before = CoordinationAutoConfiguration.class,
        after = {ApplicationAvailabilityAutoConfiguration.class, SslAutoConfiguration.class})
@Conditional(CoordinationPeersAutoConfiguration.OnPeers.class)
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
            OwnProcess own,
            PeerGroup group,
            ObjectProvider<Transport> transports,
            ObjectProvider<SslBundles> bundles) {
        Peers peers = properties.peers();
        Map<String, URI> members = members(peers);
        AtomicReference<@Nullable PeerChannel> refusing = new AtomicReference<>();
        Transport transport = transports.getIfAvailable(() ->
                transport(peers, port(peers, members.get(own.nodeId())), bundles, (cause, reason, remote) -> {
                    PeerChannel made = refusing.get();
                    if (made != null) {
                        made.refused(cause, reason, remote);
                    }
                }));
        PeerChannelBuilder builder = new PeerChannelBuilder(own.id(), transport, own.time(), own.scheduler())
                .members(members)
                .cluster(own.cluster())
                .group(Long.toHexString(group.fingerprint()))
                .maxClockDifference(peers.maxClockDifference());
        if (StringUtils.hasText(peers.secret())) {
            builder.secret(Secret.of(peers.secret()));
        }
        PeerChannel channel = builder.build();
        refusing.set(channel);
        UnencryptedLinks.warn(members, own.nodeId());
        return channel;
    }

    @Bean(destroyMethod = "close")
    @ConditionalOnProperty(name = "coordination.store", havingValue = "peers", matchIfMissing = true)
    @ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class})
    PeerLeaseStore coordinationLeaseStore(
            CoordinationProperties properties, OwnProcess own, PeerGroup group, Channel channel) {
        Peers peers = properties.peers();
        PeerLeaseStoreBuilder builder = PeerLeaseStoreBuilder.over(
                        channel, own.id(), group, own.time(), own.scheduler())
                .clock(own.clock())
                .previousVoters(peers.previousMembers())
                .fresh(peers.fresh());
        if (own.directory() != null) {
            builder.tokenCeiling(own.directory());
        }
        return builder.build();
    }

    /** Opens the links before the application can take a lock. They are closed with their bean, after all locks are released. */
    @Bean
    CoordinationLifecycle coordinationPeerLifecycle(
            ObjectProvider<PeerChannel> channel,
            ObjectProvider<PeerLeaseStore> store,
            ObjectProvider<CrossInstanceSynchronizer> synchronizers,
            ObjectProvider<InstanceCoordinator> coordinators,
            ApplicationContext context) {
        return new CoordinationLifecycle(Phases.PEERS, context).onFirstStart(() -> {
            // Beans that receive messages are created before the links open
            synchronizers.forEach(Objects::requireNonNull);
            coordinators.forEach(Objects::requireNonNull);
            PeerLeaseStore arbiter = store.getIfAvailable();
            channel.ifAvailable(PeerChannel::start);
            if (arbiter != null) {
                arbiter.start();
            }
        });
    }

    @Bean
    @ConditionalOnBean(ApplicationAvailability.class)
    PeerReadiness coordinationPeerReadiness(
            ObjectProvider<PeerStatus> peers,
            OwnProcess own,
            ApplicationAvailability availability,
            ApplicationContext context) {
        return new PeerReadiness(peers, own, availability, context);
    }

    @Bean
    PeerStatus coordinationPeerStatus(
            OwnProcess own,
            PeerGroup group,
            Channel channel,
            ObjectProvider<PeerLeaseStore> store) {
        return new PeerStatus(
                own.nodeId(),
                own.cluster(),
                group,
                channel,
                store.getIfAvailable(),
                own.directory() != null);
    }

    @Bean
    @Lazy(false)
    Channel.Subscription coordinationMemberEvents(Channel channel, ApplicationEvents events) {
        return channel.watch(events::memberChanged);
    }

    private static Map<String, URI> members(Peers peers) {
        Map<String, URI> members = new TreeMap<>();
        peers.members().forEach((node, address) -> members.put(node, URI.create(address.trim())));
        return members;
    }

    private static int port(Peers peers, @Nullable URI own) {
        if (peers.port() != null) {
            return peers.port();
        }
        return own == null ? 0 : own.getPort();
    }

    private static @Nullable InetAddress address(Peers peers) {
        if (!StringUtils.hasText(peers.address())) {
            return null;
        }
        try {
            return InetAddress.getByName(peers.address());
        } catch (UnknownHostException e) {
            throw new LinkException(
                    "coordination.peers.address is \"" + peers.address()
                            + "\", which is no address of this machine. Set it to one, or leave it out.",
                    e);
        }
    }

    static StompTransport transport(
            Peers peers, int port, ObjectProvider<SslBundles> bundles, StompTransport.Refusals refusals) {
        String name = peers.ssl().bundle();
        if (!StringUtils.hasText(name)) {
            return new StompTransport(new StompTransport.Settings(port, address(peers), null), refusals);
        }
        SslBundles all = bundles.getObject();
        StompTransport transport =
                new StompTransport(new StompTransport.Settings(port, address(peers), all.getBundle(name)), refusals);
        all.addBundleUpdateHandler(name, transport::renew);
        return transport;
    }

    /** Whether other instances are listed in {@code coordination.peers.members}. */
    static final class OnPeers extends SpringBootCondition {

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            if (!context.getEnvironment().getProperty("coordination.peers.enabled", Boolean.class, true)) {
                return ConditionOutcome.noMatch("coordination.peers.enabled is false");
            }
            boolean isListed = Binder.get(context.getEnvironment())
                    .bind("coordination.peers.members", Bindable.mapOf(String.class, String.class))
                    .map(members -> !members.isEmpty())
                    .orElse(false);
            return new ConditionOutcome(
                    isListed, "coordination.peers.members lists " + (isListed ? "instances" : "no instances"));
        }
    }
}

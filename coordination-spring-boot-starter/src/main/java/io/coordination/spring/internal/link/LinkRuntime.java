package io.coordination.spring.internal.link;

import io.coordination.channel.PeerChannel;
import io.coordination.discovery.Discovery;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.spring.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Opens the links for the features that use them. A feature opens the {@link #gate} when a use is registered. An
 * {@link ExpectedUse} opens it before the node id is chosen, which makes that id stable.
 */
public final class LinkRuntime implements FeatureRuntime {

    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(3);

    public final StartGate gate = new StartGate();

    private final BooleanSupplier isExpected;
    private final UsedBeans used;
    private final ObjectProvider<PeerChannel> channel;
    private final List<ObjectProvider<?>> receivers;

    /** @param receivers the beans that must exist before the first message arrives */
    public LinkRuntime(
            BooleanSupplier isExpected,
            UsedBeans used,
            ObjectProvider<PeerChannel> channel,
            List<ObjectProvider<?>> receivers) {
        this.isExpected = isExpected;
        this.used = used;
        this.channel = channel;
        this.receivers = receivers;
        openIfExpected();
    }

    private void openIfExpected() {
        if (!gate.isOpen() && isExpected.getAsBoolean()) {
            gate.open();
        }
    }

    @Override
    public void register(Lifecycles lifecycles) {
        // The real classes of the beans are known by now
        openIfExpected();
        lifecycles
                .add("Instance", Phases.INSTANCE)
                .ignoreTestPauses()
                .onEveryStart(() -> findInstance().ifPresent(LocalInstance::resume))
                .onPause(Lifecycles.immediately(() -> findInstance().ifPresent(LocalInstance::pause)));
    }

    private Optional<LocalInstance> findInstance() {
        return Optional.ofNullable(used.find(LocalInstance.class));
    }

    /**
     * Opens the links before the application can acquire a lock, and after the beans that receive messages have been
     * created. Closes them and the port while the context is stopped, as a checkpoint requires.
     */
    private CoordinationLifecycle addLinks(Lifecycles lifecycles, Runnable open) {
        lifecycles
                .add("Port", Phases.SOCKETS)
                .behind(gate)
                .ignoreTestPauses()
                .onEveryStart(() -> channel.ifAvailable(PeerChannel::resume))
                .onPause(Lifecycles.immediately(() -> channel.ifAvailable(PeerChannel::suspend)));
        return lifecycles.add("Peer", Phases.PEERS).behind(gate).onFirstStart(() -> {
            channel.forEach(TooOldInstances::warnWhenLinked);
            receivers.forEach(beans -> beans.forEach(Objects::requireNonNull));
            open.run();
        });
    }

    /** Returns the runtime of links to listed instances. They close with their bean, after all locks have been released. */
    public FeatureRuntime listed(ObjectProvider<PeerLeaseStore> store) {
        return lifecycles -> addLinks(lifecycles, () -> {
            PeerLeaseStore voter = store.getIfAvailable();
            channel.ifAvailable(PeerChannel::start);
            Optional.ofNullable(voter).ifPresent(PeerLeaseStore::start);
        });
    }

    /** Returns the runtime of links to instances that register in the store. */
    public FeatureRuntime discovered(Supplier<Discovery> discovery, NodeIdClaim claim) {
        Runnable open = () -> discovery.get().channel().start();
        return lifecycles -> addLinks(lifecycles, open)
                .onEveryStart(() -> {
                    Lifecycles.atMost(STORE_TIMEOUT, discovery.get().register()).join();
                    // The registration protects the node id from now on
                    claim.close();
                })
                .onPause(() -> Lifecycles.atMost(STORE_TIMEOUT, discovery.get().unregister()))
                .onClose(() -> {
                    lifecycles
                            .shutdown
                            .withStoreTimeout(discovery.get().unregister())
                            .join();
                    return lifecycles.shutdown.withStoreTimeout(discovery.get().leave());
                });
    }
}

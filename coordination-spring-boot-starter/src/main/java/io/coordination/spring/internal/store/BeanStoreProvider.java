package io.coordination.spring.internal.store;

import io.coordination.channel.Channel;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;
import io.coordination.job.JobStore;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.WakeUps;
import io.coordination.lock.internal.FreeLockPolling;
import io.coordination.state.SharedStateStore;
import io.coordination.store.StoreDiscovery;
import io.coordination.store.StoreProvider;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.NamedBeanHolder;

/**
 * Offers the beans of a built-in store. Each is looked up on first use, as some need the node id, which depends on others.
 *
 * @param wakeUpsType the type of the store's bean for wake-ups
 * @param registryType the type of the store's bean for registrations and reservations
 * @param linksListener see {@link StoreDiscovery#useLinks}
 */
public record BeanStoreProvider<R extends Registry & NodeIdReservations>(
        String name,
        String scope,
        ConfigurableListableBeanFactory beans,
        Class<? extends WakeUps> wakeUpsType,
        Class<R> registryType,
        Consumer<Channel> linksListener,
        Supplier<JobStore> jobStore)
        implements StoreProvider {

    public static final String BEAN_NAME = "coordinationStoreProvider";

    /** Records the dependency, so that Spring destroys the users of a part before that part. */
    private <T> T lookUp(Class<T> type) {
        NamedBeanHolder<T> part = beans.resolveNamedBean(type);
        beans.registerDependentBean(part.getBeanName(), BEAN_NAME);
        return part.getBeanInstance();
    }

    @Override
    public BlockingLeaseStore leases() {
        return polling().store;
    }

    public FreeLockPolling polling() {
        return lookUp(FreeLockPolling.class);
    }

    @Override
    public Optional<WakeUps> wakeUps() {
        return Optional.of(lookUp(wakeUpsType));
    }

    @Override
    public Optional<StoreDiscovery> discovery(String cluster) {
        return Optional.of(new StoreDiscovery() {
            @Override
            public Registry registry() {
                return lookUp(registryType);
            }

            @Override
            public NodeIdReservations reservations() {
                return lookUp(registryType);
            }

            @Override
            public Mailbox mailbox() {
                return lookUp(Mailbox.class);
            }

            @Override
            public void useLinks(Channel links) {
                linksListener.accept(links);
            }
        });
    }

    @Override
    public Optional<JobStore> jobs() {
        return Optional.of(jobStore.get());
    }

    @Override
    public Optional<SharedStateStore> states() {
        return Optional.ofNullable(beans.getBeanProvider(SharedStateStore.class).getIfAvailable());
    }
}

package io.coordination.compatibility.api.program.since04;

import static io.coordination.compatibility.api.program.since04.Hotel.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Channel;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;
import io.coordination.jdbc.JdbcJobStore;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.JdbcRegistry;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.TableMailbox;
import io.coordination.job.JobStore;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.store.StoreDiscovery;
import io.coordination.store.StoreProvider;
import io.coordination.test.JobStoreContract;
import io.coordination.test.MailboxContract;
import io.coordination.test.RegistryContract;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

/** Uses the API as the author of a store. The released parts for JDBC stand in for the author's own. */
class StoreProviderTests {

    private static final LockTable LOCKS = new LockTable(LockTable.DEFAULT_NAME);

    private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder()
            .setType(EmbeddedDatabaseType.H2)
            .generateUniqueName(true)
            .addScripts(LockTable.SCRIPT, MailboxTable.SCRIPT, JobTable.SCRIPT)
            .build();
    private final StoreProvider provider = new Ledger();
    private final CompletableFuture<Channel> offeredLinks = new CompletableFuture<>();

    private final class Ledger implements StoreProvider {

        @Override
        public String name() {
            return "ledger";
        }

        @Override
        public BlockingLeaseStore leases() {
            return new JdbcLeaseStore(database, LOCKS, TIMEOUT, null);
        }

        @Override
        public Optional<StoreDiscovery> discovery(String cluster) {
            StoreDiscovery parts = connect(cluster);
            return Optional.of(
                    new LinkedDiscovery(parts.registry(), parts.reservations(), parts.mailbox(), offeredLinks));
        }

        @Override
        public Optional<JobStore> jobs() {
            return Optional.of(new JdbcJobStore(database, new JobTable(JobTable.DEFAULT_NAME, "hotel"), TIMEOUT));
        }
    }

    private record LinkedDiscovery(
            Registry registry,
            NodeIdReservations reservations,
            Mailbox mailbox,
            CompletableFuture<Channel> offeredLinks)
            implements StoreDiscovery {

        @Override
        public void useLinks(Channel links) {
            offeredLinks.complete(links);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration(
            excludeName = {
                "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration",
                "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration"
            })
    static class WithoutDatabase {}

    private StoreDiscovery connect(String cluster) {
        JdbcRegistry registry = new JdbcRegistry(database, LOCKS, cluster, TIMEOUT);
        return StoreDiscovery.of(
                registry, registry, new TableMailbox(database, new MailboxTable(MailboxTable.DEFAULT_NAME), TIMEOUT));
    }

    @AfterEach
    void close() {
        database.shutdown();
    }

    @Test
    void applicationUsesTheProvider() {
        new ApplicationContextRunner()
                .withUserConfiguration(WithoutDatabase.class)
                .withBean(StoreProvider.class, () -> provider)
                .withPropertyValues("coordination.peers.direct=false", "coordination.on-demand=false")
                .run(context -> {
                    context.getBean(DistributedLockManager.class)
                            .acquire(Resource.named("lobby"))
                            .close();

                    assertThat(new JdbcTemplate(database)
                                    .queryForList("select * from coordination_lock")
                                    .toString())
                            .contains("lobby");
                    assertThat(offeredLinks).succeedsWithin(TIMEOUT);
                });
    }

    @Test
    void optionalMethodsHaveDefaults() {
        assertThat(provider.scope()).isEqualTo("ledger");
        assertThat(provider.wakeUps()).isEmpty();
        assertThat(provider.states()).isEmpty();
        assertThat(provider.jobs().orElseThrow().isPersistent()).isTrue();
    }

    @Nested
    class JobStoreTests extends JobStoreContract {

        @Override
        protected JobStore store() {
            return provider.jobs().orElseThrow();
        }
    }

    @Nested
    class MailboxTests extends MailboxContract {

        @Override
        protected Mailbox mailbox() {
            return connect("hotels").mailbox();
        }
    }

    @Nested
    class RegistryTests extends RegistryContract {

        @Override
        protected Registry registry(String clusterName) {
            return connect(clusterName).registry();
        }

        @Override
        protected NodeIdReservations reservations(String clusterName) {
            return connect(clusterName).reservations();
        }
    }
}

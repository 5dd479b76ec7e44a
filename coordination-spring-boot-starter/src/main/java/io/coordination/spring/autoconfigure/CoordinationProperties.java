package io.coordination.spring.autoconfigure;

import io.coordination.Internal;
import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.OutboxTable;
import io.coordination.lock.LockOptions;
import io.coordination.lock.OnLost;
import io.coordination.spring.internal.link.NodeName;
import io.coordination.spring.page.PageSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

/**
 * The properties under {@code coordination}. All of them are validated together during binding, and an invalid value
 * prevents startup.
 *
 * @param nodeId Unique name of this instance. Defaults to the host name, with a number appended for additional
 *     instances with that host name.
 * @param store Store that grants leases: a majority of the voters, a database, Redis, or this JVM. With auto, the
 *     voters if any are listed, else the database, else Redis.
 * @param peers Settings for the other instances.
 * @param locks Lock settings.
 * @param operations Operation settings.
 * @param messages Settings for messages between instances.
 * @param election Leader election settings.
 * @param jdbc Database settings.
 * @param redis Redis settings.
 * @param websocket Settings for the application's WebSocket clients.
 * @param sideBySide Whether the LockProvider and LockRegistry beans of other libraries also acquire a lease for each
 *     lock, to allow a rolling update.
 * @param page Settings for the dashboard that shows all instances.
 * @param jobs Settings for scheduled jobs.
 * @param enabled Whether the starter is active. If not, it has no beans, and annotated methods run without coordination.
 * @param problemDetails Whether a web request that fails on a busy lock, a full queue or an unavailable store gets status 409 or 503, unless the application handles the exception.
 * @param caches Settings for Spring caches.
 */
@ConfigurationProperties(prefix = "coordination", ignoreUnknownFields = false)
public record CoordinationProperties(
        @Nullable String nodeId,
        @DefaultValue("auto") Store store,
        @DefaultValue Peers peers,
        @DefaultValue Locks locks,
        @NestedConfigurationProperty @DefaultValue OperationProperties operations,
        @NestedConfigurationProperty @DefaultValue MessageProperties messages,
        @NestedConfigurationProperty @DefaultValue ElectionProperties election,
        @DefaultValue Jdbc jdbc,
        @DefaultValue Redis redis,
        @DefaultValue Websocket websocket,
        @DefaultValue("false") boolean sideBySide,
        @NestedConfigurationProperty @DefaultValue PageSettings page,
        @NestedConfigurationProperty @DefaultValue JobProperties jobs,
        @DefaultValue("true") boolean enabled,
        @DefaultValue("true") boolean problemDetails,
        @NestedConfigurationProperty @DefaultValue CoordinationCacheProperties caches)
        implements Validator {

    /**
     * Hashes only one component. Spring hashes beans during startup, and the generated {@code hashCode} of a large
     * record is slow to bootstrap.
     */
    @Override
    public int hashCode() {
        return Objects.hashCode(nodeId);
    }

    @Override
    public boolean supports(Class<?> type) {
        return type == CoordinationProperties.class;
    }

    @Override
    public void validate(Object properties, Errors errors) {
        PropertyRules rules = new PropertyRules((CoordinationProperties) properties, errors);
        new PeerRules((CoordinationProperties) properties, rules).check();
        rules.check();
    }

    /** The kinds of lease store. */
    public enum Store {
        /** The application's JVM. Locks are exclusive among its threads, but not across instances. */
        LOCAL,
        /** A majority of the instances in coordination.peers.members. */
        PEERS,
        /** A database: PostgreSQL, MariaDB, MySQL or H2. */
        JDBC,
        /** A single Redis server. */
        REDIS,

        /** The listed members, else the application's database, else its Redis. Without any, startup fails. */
        AUTO
    }

    /**
     * The store that the properties select.
     *
     * @hidden
     */
    @Internal
    public Store effectiveStore() {
        if (store == Store.AUTO || store == Store.PEERS && !peers.enabled()) {
            return peers.members().isEmpty() ? Store.LOCAL : Store.PEERS;
        }
        return store;
    }

    /**
     * Returns whether instances discover each other through the store.
     *
     * @hidden
     */
    @Internal
    public boolean isDiscoveryEnabled() {
        return peers.enabled() && peers.members().isEmpty() && (store == Store.JDBC || store == Store.REDIS);
    }

    /**
     * The configured node id, or the host name. Only for checks that run before {@code LocalInstance}, which has the
     * actual node id, is available.
     *
     * @hidden
     */
    @Internal
    public String effectiveNodeId() {
        return nodeId != null ? nodeId : NodeName.localHostName(System.getenv());
    }

    /**
     * Settings for the other instances and the links to them.
     *
     * @param enabled Whether this instance links with other instances. If disabled, it ignores listed voters and does
     *     not discover instances through the store.
     * @param members Addresses of all voters by instance id, such as ws://host:8090. Must be the same on all instances.
     * @param role Whether this instance votes. A voter must be a key of members. By default, an instance is a voter if
     *     it is listed there.
     * @param workers Whether non-voting instances may acquire locks.
     * @param cluster Cluster name. Only instances of the same cluster link. Defaults to the application name or, for
     *     discovered instances, to the application's name in the store.
     * @param port Port on which this instance listens. Defaults to the port of its own address in members, or to any
     *     free port if there are no members.
     * @param address Network interface on which this instance listens. Defaults to all interfaces.
     * @param ssl Certificates for inbound and outbound links.
     * @param previousMembers Ids of the voters before a change of their list. Set this while the change is rolled
     *     out.
     * @param fresh Whether voters that all restart together may vote immediately. Only safe if no earlier process can
     *     still be running.
     * @param secret Shared secret of all instances, at least 16 characters long. Listed instances need either this or an
     *     SSL bundle. Discovered instances with a secret link only with instances that have the same secret.
     * @param grant Maximum duration of a vote. Longer leases are kept alive by renewal. A restarted voter may abstain
     *     for this long.
     * @param dataDirectory Persistent directory in which this voter stores the upper bound of its fencing tokens.
     *     Without one, tokens rely on the wall clocks to increase.
     * @param maxClockDifference Maximum difference between the wall clocks of two instances.
     * @param advertise Host, or host:port, to which other instances connect when they discover this instance in the
     *     store. Defaults to the addresses of this machine.
     * @param direct Whether discovered instances link directly over the network. If disabled, no port is opened and
     *     messages go through the store.
     */
    public record Peers(
            @DefaultValue("true") boolean enabled,
            @DefaultValue Map<String, String> members,
            @Nullable Role role,
            @DefaultValue("true") boolean workers,
            @Nullable String cluster,
            @Nullable Integer port,
            @Nullable String address,
            @DefaultValue Ssl ssl,
            @DefaultValue List<String> previousMembers,
            @DefaultValue("false") boolean fresh,
            @Nullable String secret,
            @DefaultValue("10s") Duration grant,
            @Nullable String dataDirectory,
            @DefaultValue("1s") Duration maxClockDifference,
            @Nullable String advertise,
            @DefaultValue("true") boolean direct) {

        public Peers {
            members = enabled ? Map.copyOf(members) : Map.of();
            previousMembers = List.copyOf(previousMembers);
            dataDirectory = enabled ? dataDirectory : null;
        }

        /** Returns a description that omits the secret. */
        @Override
        public String toString() {
            return "Peers" + members;
        }
    }

    /** Whether an instance votes on locks. */
    public enum Role {
        /** The instance votes. */
        VOTER,
        /** The instance does not vote. It connects to the voters and requests locks from them. */
        WORKER
    }

    /**
     * TLS settings for links.
     *
     * @param bundle Name of the SSL bundle for mutual TLS. Listed instances need either this or a secret. Discovered
     *     instances with a bundle link only with instances whose certificate it trusts.
     */
    public record Ssl(@Nullable String bundle) {}

    /**
     * Default settings for all locks.
     *
     * @param lease How long a lease outlives its holder's last successful renewal.
     * @param waitAtMost How long to wait for a lease; 0 tries once. Defaults to the retry interval multiplied by the
     *     maximum number of retries.
     * @param retryInterval Minimum pause between a waiter's attempts, unless a release wakes it.
     * @param maxRetries Number of retry intervals to wait for a lease when no wait time is set.
     * @param maximumHold Maximum time a lease may be held. It then expires even if its holder is still running.
     * @param onLost Whether a lost lease only fails the call when it ends, or also interrupts the method.
     * @param whenBusy Whether a call fails or is skipped when its lock stays busy.
     * @param onStoreFailure Whether a call fails, is skipped, or runs without its lock when the store does not respond.
     * @param minimumHold Minimum time a lock stays held, even if its holder finishes earlier.
     * @param renew Whether leases are renewed automatically until they are released.
     * @param maximumWaiting Maximum number of waiting acquisitions. Locks with few waiters may exceed it.
     * @param maximumResources Maximum number of locks that may be held or waited for at a time.
     * @param names Settings by lock name. They override annotations and the default settings.
     * @param fenced Whether the database transactions under a lock are fenced, so that a holder that pauses past its
     *     lease cannot overwrite the work of the next one.
     * @param detectCaughtDeadlocks Whether a transaction under a fenced lock is refused if it goes on after a deadlock
     *     has rolled it back. That takes three round trips on MariaDB and MySQL. Set it to false only if the
     *     application never catches a deadlock or a lost connection within a transaction.
     */
    public record Locks(
            @DefaultValue("10s") Duration lease,
            @Nullable Duration waitAtMost,
            @DefaultValue("100ms") Duration retryInterval,
            @DefaultValue("300") int maxRetries,
            @DefaultValue("10m") Duration maximumHold,
            @DefaultValue("report") OnLost onLost,
            @DefaultValue("fail") WhenBusy whenBusy,
            @DefaultValue("fail") OnStoreFailure onStoreFailure,
            @DefaultValue("0s") Duration minimumHold,
            @DefaultValue("true") boolean renew,
            @DefaultValue("10000") int maximumWaiting,
            @DefaultValue("100000") int maximumResources,
            @DefaultValue Map<String, NamedLock> names,
            @DefaultValue("true") boolean fenced,
            @DefaultValue("true") boolean detectCaughtDeadlocks) {

        public Locks {
            names = Map.copyOf(names);
        }

        /** {@return the options for locks whose name is not in {@link #names()}} */
        public LockOptions options() {
            return new LockOptions(
                    lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, 1, fenced);
        }
    }

    /**
     * Overrides for the locks of one name. A null component is not overridden.
     *
     * @param lease How long a lease outlives its holder's last successful renewal.
     * @param waitAtMost How long to wait for a lease; 0 tries once.
     * @param retryInterval Minimum pause between a waiter's attempts, unless a release wakes it.
     * @param maxRetries Number of retry intervals to wait for a lease when no wait time is set.
     * @param maximumHold Maximum time a lease may be held. It then expires even if its holder is still running.
     * @param onLost Whether a lost lease only fails the call when it ends, or also interrupts the method.
     * @param whenBusy Whether a call fails or is skipped when its lock stays busy.
     * @param onStoreFailure Whether a call fails, is skipped, or runs without its lock when the store does not respond.
     * @param minimumHold Minimum time a lock stays held, even if its holder finishes earlier.
     * @param renew Whether leases are renewed automatically until they are released.
     * @param permits Number of callers that may hold the lock concurrently for each key, across all instances; from 1
     *     to 1000.
     * @param fenced Whether the database transactions under the lock are fenced.
     */
    @ConfigurationPropertiesSource
    public record NamedLock(
            @Nullable Duration lease,
            @Nullable Duration waitAtMost,
            @Nullable Duration retryInterval,
            @Nullable Integer maxRetries,
            @Nullable Duration maximumHold,
            @Nullable OnLost onLost,
            @Nullable WhenBusy whenBusy,
            @Nullable OnStoreFailure onStoreFailure,
            @Nullable Duration minimumHold,
            @Nullable Boolean renew,
            @Nullable Integer permits,
            @Nullable Boolean fenced) {}

    /**
     * Database settings.
     *
     * @param dataSource Name of the DataSource bean to use for locks if there are several. Defaults to the only or
     *     primary bean. Locks open their own connections with the bean's settings.
     * @param lockTable Table in which coordination.store=jdbc stores the holder of each lock.
     * @param fenceTable Table in which the fencing guard stores the largest token of each lock.
     * @param inboxTable Table in which listeners record the messages they have handled.
     * @param stateTable Table of shared states.
     * @param initializeSchema When to create the tables at startup: always, in embedded databases only, or never.
     * @param application Name under which instances share locks, states, tokens and durable messages in these tables.
     *     Defaults to the application name.
     * @param outboxTable Table of durable messages.
     * @param mailboxTable Table that carries messages between instances without a direct link. On PostgreSQL, it is
     *     needed only if notifications are not delivered.
     * @param jobTable Table of the latest ticks and runs of scheduled jobs, in the same database as the lock table.
     */
    public record Jdbc(
            @Nullable String dataSource,
            @DefaultValue("coordination_lock") String lockTable,
            @DefaultValue("coordination_fence") String fenceTable,
            @DefaultValue("coordination_inbox") String inboxTable,
            @DefaultValue("coordination_state") String stateTable,
            @DefaultValue("embedded") SchemaInitialization initializeSchema,
            @Nullable String application,
            @DefaultValue(OutboxTable.DEFAULT_NAME) String outboxTable,
            @DefaultValue(MailboxTable.DEFAULT_NAME) String mailboxTable,
            @DefaultValue(JobTable.DEFAULT_NAME) String jobTable) {}

    /**
     * Redis settings, used with coordination.store=redis.
     *
     * @param connectionFactory Name of the RedisConnectionFactory bean to use if there are several. Defaults to the
     *     only or primary bean.
     * @param prefix Prefix of all keys. Instances with the same prefix share their locks. Defaults to "coordination:"
     *     followed by the application name.
     * @param waitReplicas Number of replicas that must acknowledge a lease before it is granted; 0 does not wait for
     *     replicas.
     */
    public record Redis(
            @Nullable String connectionFactory,
            @Nullable String prefix,
            @DefaultValue("0") int waitReplicas) {

        /**
         * The configured prefix, or one derived from the application name.
         *
         * @hidden
         */
        @Internal
        public String effectivePrefix(Environment environment) {
            return prefix != null
                    ? prefix
                    : "coordination:" + environment.getProperty("spring.application.name", "default");
        }
    }

    /**
     * Settings for the application's STOMP broker.
     *
     * @param spanInstances Whether the application's simple broker reaches the browsers connected to any instance.
     */
    public record Websocket(@DefaultValue("false") boolean spanInstances) {}

    /**
     * When to create the tables at startup. Spring Boot's equivalent type is not used, because it is unavailable
     * without JDBC.
     */
    public enum SchemaInitialization {
        /** Always. The scripts leave existing tables unchanged. */
        ALWAYS,
        /** Only if the database is embedded, such as an in-memory H2 database. */
        EMBEDDED,
        /** Never: the application creates them, with the scripts in {@code io/coordination/jdbc} or its own. */
        NEVER
    }
}

package io.coordination.spring.autoconfigure;

import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.OutboxTable;
import io.coordination.lock.LockOptions;
import io.coordination.lock.OnLost;
import io.coordination.spring.page.PageSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

/**
 * The properties under {@code coordination}. Binding checks all of them at once; what is wrong stops the application.
 *
 * @param nodeId Unique name of this instance. Host name by default, numbered for further copies with that host name.
 * @param store Store that grants leases: a majority of peers.members, a database, Redis, or this JVM. The members by default if there are any, else this JVM.
 * @param peers The other instances.
 * @param locks Locks.
 * @param operations Operations.
 * @param messages Messages between instances.
 * @param election Elections of leaders.
 * @param jdbc Use of a database.
 * @param redis Use of Redis.
 * @param websocket Browsers of the application.
 * @param sideBySide Whether the LockProvider and LockRegistry beans of other libraries also take a lease with each lock, for a rolling update.
 * @param page The page about all instances.
 */
@ConfigurationProperties(prefix = "coordination", ignoreUnknownFields = false)
public record CoordinationProperties(
        @Nullable String nodeId,
        @Nullable Store store,
        @DefaultValue Peers peers,
        @DefaultValue Locks locks,
        @NestedConfigurationProperty @DefaultValue OperationProperties operations,
        @NestedConfigurationProperty @DefaultValue MessageProperties messages,
        @NestedConfigurationProperty @DefaultValue ElectionProperties election,
        @DefaultValue Jdbc jdbc,
        @DefaultValue Redis redis,
        @DefaultValue Websocket websocket,
        @DefaultValue("false") boolean sideBySide,
        @NestedConfigurationProperty @DefaultValue PageSettings page)
        implements Validator {

    @ConstructorBinding
    public CoordinationProperties {}

    /** With the defaults of the other components. */
    public CoordinationProperties(
            @Nullable String nodeId,
            @Nullable Store store,
            Peers peers,
            Locks locks,
            OperationProperties operations,
            MessageProperties messages,
            ElectionProperties election,
            Jdbc jdbc,
            Redis redis) {
        this(
                nodeId,
                store,
                peers,
                locks,
                operations,
                messages,
                election,
                jdbc,
                redis,
                new Websocket(false),
                false,
                PageSettings.DEFAULTS);
    }

    /** Hashes one component only: Spring looks for beans by their hash while it starts, and that of a large record takes long to link. */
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
        /** The JVM of the application: its threads exclude each other, other instances are not seen. */
        LOCAL,
        /** A majority of the instances in coordination.peers.members. */
        PEERS,
        /** A database: PostgreSQL, MariaDB, MySQL or H2. */
        JDBC,
        /** One Redis. */
        REDIS
    }

    /** The configured store, or the default. */
    Store effectiveStore() {
        if (store == null || store == Store.PEERS && !peers.enabled()) {
            return peers.members().isEmpty() ? Store.LOCAL : Store.PEERS;
        }
        return store;
    }

    /** Whether instances find each other in the store. */
    boolean discovers() {
        return peers.enabled() && peers.members().isEmpty() && (store == Store.JDBC || store == Store.REDIS);
    }

    /** As given, or the host name. Only for checks before there is an {@code OwnProcess}, which has the real one. */
    String effectiveNodeId() {
        return nodeId != null ? nodeId : NodeName.ofThisMachine(System.getenv());
    }

    /**
     * The other instances, and how this one talks to them.
     *
     * @param enabled Whether this instance knows of the others. If not, it ignores listed members, and does not look for others in the store.
     * @param members Addresses of all voters, by node id, such as ws://host:8090; the same on all instances.
     * @param role Whether this instance has a vote. A voter is a key of members. By default it is one if it is such a key.
     * @param workers Whether instances without a vote may take locks.
     * @param cluster Only instances of one cluster link. By default the application's name; for copies, its name in the store.
     * @param port Where this instance listens. By default the port of its own address in members, or any free one without members.
     * @param address Network interface on which this instance listens. All by default.
     * @param ssl Certificates for both directions.
     * @param previousMembers Node ids of the voters before a change of members; to be given during the change.
     * @param fresh Whether voters that all restart together may vote at once. Only where no earlier process can still run.
     * @param secret Shared secret of all members, at least 16 characters. Members need it, or an SSL bundle. Copies that have one link only with copies that know it.
     * @param grant Longest time that a vote lasts; longer leases live by renewal. A voter that restarts may be silent so long.
     * @param dataDirectory Directory that survives restarts, where this voter keeps the bound of its tokens. Without one they rise by the wall clocks.
     * @param maxClockDifference By how much the wall clocks of two instances may differ.
     * @param advertise Host, or host:port, that other instances dial when they find this one in the store. The addresses of this machine by default.
     * @param direct Whether instances that find each other in the store link over the network. If not, no port is opened, and messages go through the store.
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

        @ConstructorBinding
        public Peers {
            members = enabled ? Map.copyOf(members) : Map.of();
            previousMembers = List.copyOf(previousMembers);
            dataDirectory = enabled ? dataDirectory : null;
        }

        /** With direct links, at addresses that instances find themselves. */
        public Peers(
                boolean enabled,
                Map<String, String> members,
                @Nullable Role role,
                boolean workers,
                @Nullable String cluster,
                @Nullable Integer port,
                @Nullable String address,
                Ssl ssl,
                List<String> previousMembers,
                boolean fresh,
                @Nullable String secret,
                Duration grant,
                @Nullable String dataDirectory,
                Duration maxClockDifference) {
            this(
                    enabled,
                    members,
                    role,
                    workers,
                    cluster,
                    port,
                    address,
                    ssl,
                    previousMembers,
                    fresh,
                    secret,
                    grant,
                    dataDirectory,
                    maxClockDifference,
                    null,
                    true);
        }

        /** Leaves out the secret. */
        @Override
        public String toString() {
            return "Peers" + members;
        }
    }

    /** Whether an instance has a vote. */
    public enum Role {
        /** It has one. */
        VOTER,
        /** It has none: it dials the voters, and asks them. */
        WORKER
    }

    /**
     * Certificates of links.
     *
     * @param bundle Name of the SSL bundle for mutual TLS. Members need it, or a secret. Copies that have one link only with copies whose certificate it trusts.
     * @param legacyCipher Whether copies link with copies of release 0.2, which have no TLS. By default they do, unless that would bypass the secret or the bundle.
     */
    public record Ssl(@Nullable String bundle, @Nullable Boolean legacyCipher) {

        @ConstructorBinding
        public Ssl {}

        /** With the default for copies of release 0.2. */
        public Ssl(@Nullable String bundle) {
            this(bundle, null);
        }
    }

    /**
     * How locks behave where nothing more specific is said.
     *
     * @param lease How long a lease outlives its holder's last successful renewal.
     * @param waitAtMost How long to wait for a lease; 0 tries once. Retry interval times maximum retries by default.
     * @param retryInterval Least pause between a waiter's attempts, unless a release wakes it.
     * @param maxRetries Number of retry intervals to wait for a lease when no wait is given.
     * @param maximumHold How long a lease may be held: it ends then although its holder goes on.
     * @param onLost Whether a lost lease only fails the call at its end, or also interrupts the method.
     * @param whenBusy Whether a call fails or is skipped when its lock stays busy.
     * @param onStoreFailure Whether a call fails, is skipped, or runs without its lock when the store does not answer.
     * @param minimumHold Least time for which a lock stays taken, even if its holder finishes earlier.
     * @param renew Whether leases renew themselves until they are released.
     * @param maximumWaiting Most acquisitions that may wait at a time, over all locks.
     * @param maximumResources Most locks that may be held or waited for at a time.
     * @param names Settings by lock name. They override annotations and the general settings.
     */
    public record Locks(
            @DefaultValue("30s") Duration lease,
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
            @DefaultValue Map<String, NamedLock> names) {

        public Locks {
            names = Map.copyOf(names);
        }

        /** {@return what applies to a lock of a name that is not among {@link #names()}} */
        public LockOptions options() {
            return new LockOptions(
                    lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold);
        }
    }

    /**
     * How the locks of one name differ from all others; null means that they do not.
     *
     * @param lease How long a lease outlives its holder's last successful renewal.
     * @param waitAtMost How long to wait for a lease; 0 tries once.
     * @param retryInterval Least pause between a waiter's attempts, unless a release wakes it.
     * @param maxRetries Number of retry intervals to wait for a lease when no wait is given.
     * @param maximumHold How long a lease may be held: it ends then although its holder goes on.
     * @param onLost Whether a lost lease only fails the call at its end, or also interrupts the method.
     * @param whenBusy Whether a call fails or is skipped when its lock stays busy.
     * @param onStoreFailure Whether a call fails, is skipped, or runs without its lock when the store does not answer.
     * @param minimumHold Least time for which a lock stays taken, even if its holder finishes earlier.
     * @param renew Whether leases renew themselves until they are released.
     * @param permits How many callers may hold the lock at once for each key, on all instances together; from 1 to 1000.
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
            @Nullable Integer permits) {

        @ConstructorBinding
        public NamedLock {}

        /** Creates settings that give no number of permits. */
        public NamedLock(
                @Nullable Duration lease,
                @Nullable Duration waitAtMost,
                @Nullable Duration retryInterval,
                @Nullable Integer maxRetries,
                @Nullable Duration maximumHold,
                @Nullable OnLost onLost,
                @Nullable WhenBusy whenBusy,
                @Nullable OnStoreFailure onStoreFailure,
                @Nullable Duration minimumHold,
                @Nullable Boolean renew) {
            this(
                    lease,
                    waitAtMost,
                    retryInterval,
                    maxRetries,
                    maximumHold,
                    onLost,
                    whenBusy,
                    onStoreFailure,
                    minimumHold,
                    renew,
                    null);
        }
    }

    /**
     * How a database is used.
     *
     * @param dataSource Name of the DataSource bean for locks, where there are several. The only or primary one by default. Locks use a bean beside the primary one as it is; otherwise they open connections with its settings.
     * @param lockTable Table in which coordination.store=jdbc keeps who holds which lock.
     * @param fenceTable Table in which the fencing guard keeps the largest token of each lock.
     * @param inboxTable Table in which subscribers keep which messages they have handled.
     * @param stateTable Table of shared states.
     * @param initializeSchema When to create the tables at start-up: always, in embedded databases only, or never.
     * @param application Instances with the same one share locks, states, tokens and durable messages in these tables. The name of the application by default.
     * @param outboxTable Table of durable messages.
     * @param mailboxTable Table that carries messages between instances without a direct link. PostgreSQL needs it only where notifications do not arrive.
     * @param jobTable Table of the last ticks and runs of scheduled jobs, beside that of the locks.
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
            @DefaultValue(JobTable.DEFAULT_NAME) String jobTable) {

        @ConstructorBinding
        public Jdbc {}

        /** Without a name for the application, and with the usual names of the further tables. */
        public Jdbc(
                @Nullable String dataSource,
                String lockTable,
                String fenceTable,
                String inboxTable,
                String stateTable,
                SchemaInitialization initializeSchema) {
            this(
                    dataSource,
                    lockTable,
                    fenceTable,
                    inboxTable,
                    stateTable,
                    initializeSchema,
                    null,
                    OutboxTable.DEFAULT_NAME,
                    MailboxTable.DEFAULT_NAME);
        }

        /** With the usual table of jobs. */
        public Jdbc(
                @Nullable String dataSource,
                String lockTable,
                String fenceTable,
                String inboxTable,
                String stateTable,
                SchemaInitialization initializeSchema,
                @Nullable String application,
                String outboxTable,
                String mailboxTable) {
            this(
                    dataSource,
                    lockTable,
                    fenceTable,
                    inboxTable,
                    stateTable,
                    initializeSchema,
                    application,
                    outboxTable,
                    mailboxTable,
                    JobTable.DEFAULT_NAME);
        }
    }

    /**
     * How Redis is used, with coordination.store=redis.
     *
     * @param connectionFactory Name of the RedisConnectionFactory bean to use, where there are several. The only or primary one by default.
     * @param prefix Prefix of all keys. Instances with the same one share their locks. "coordination:" and the name of the application by default.
     * @param waitReplicas How many replicas have to know of a lease before it counts; 0 asks none.
     */
    public record Redis(
            @Nullable String connectionFactory,
            @Nullable String prefix,
            @DefaultValue("0") int waitReplicas) {

        /** As given, or after the name of the application. */
        String effectivePrefix(Environment environment) {
            return prefix != null
                    ? prefix
                    : "coordination:" + environment.getProperty("spring.application.name", "default");
        }
    }

    /**
     * The STOMP broker of the application.
     *
     * @param spanInstances Whether the simple broker of the application reaches the browsers of all instances.
     */
    public record Websocket(@DefaultValue("false") boolean spanInstances) {}

    /** When tables are created at start-up. A type of our own, as Spring Boot's is not there without JDBC. */
    public enum SchemaInitialization {
        /** Always. The scripts leave an existing table alone. */
        ALWAYS,
        /** If the database is embedded, such as H2 in memory. */
        EMBEDDED,
        /** Never: the application creates them, with the scripts in {@code io/coordination/jdbc} or its own. */
        NEVER
    }
}

package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.pool.DruidDataSource;
import com.mchange.v2.c3p0.ComboPooledDataSource;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.coordination.jdbc.internal.connection.PoolState;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Tests dedicated connections with various connection pools. Each pool has a single connection, and logs in as a
 * PostgreSQL user whose table is in a schema that only the pool's settings specify.
 */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(120)
@Tag("integration")
class DedicatedConnectionsTests {

    private static final LockTable TABLE = new LockTable("dedicated");
    private static final String SET_SEARCH_PATH = "set search_path to hidden";

    private static JdbcTemplate admin;
    private static String url;

    private final String user = "user_" + UUID.randomUUID().toString().substring(0, 8);
    private final List<AutoCloseable> resourcesToClose = new ArrayList<>();

    @BeforeAll
    static void createTable() {
        admin = new JdbcTemplate(RealDatabase.POSTGRESQL.dataSource());
        url = ((PGSimpleDataSource) RealDatabase.POSTGRESQL.unpooledDataSource())
                .getURL()
                .replaceFirst("\\?.*", "");
        admin.execute("create schema hidden");
        RealDatabase.runScript(
                RealDatabase.POSTGRESQL.dataSource(),
                LockTable.SCRIPT,
                sql -> sql.replace(LockTable.DEFAULT_NAME, "hidden.dedicated"));
    }

    @BeforeEach
    void createUser() {
        admin.execute("create role " + user + " login superuser");
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resourcesToClose) {
            resource.close();
        }
    }

    static Stream<Named<Function<DedicatedConnectionsTests, DataSource>>> pools() {
        return Stream.of(
                Named.of(
                        "HikariCP with init SQL",
                        test -> test.createHikariPool(pool -> pool.setConnectionInitSql(SET_SEARCH_PATH))),
                Named.of(
                        "HikariCP with a schema, without auto-commit",
                        test -> test.createHikariPool(pool -> {
                            pool.setSchema("hidden");
                            pool.setAutoCommit(false);
                        })),
                Named.of("HikariCP with driver properties", DedicatedConnectionsTests::createHikariPool),
                Named.of(
                        "HikariCP with a DataSource class",
                        test -> test.createHikariPool(pool -> {
                            pool.setJdbcUrl(null);
                            pool.setDataSourceClassName(PGSimpleDataSource.class.getName());
                            pool.addDataSourceProperty("url", url + "?currentSchema=hidden");
                        })),
                Named.of(
                        "lazy and transaction-aware proxies",
                        test -> new TransactionAwareDataSourceProxy(
                                new LazyConnectionDataSourceProxy(test.createHikariPool()))),
                Named.of("an AOP proxy", test -> (DataSource) new ProxyFactory(test.createHikariPool()).getProxy()),
                Named.of("routing with a default", DedicatedConnectionsTests::createRoutingDataSource),
                Named.of("Tomcat", DedicatedConnectionsTests::createTomcatPool),
                Named.of("DBCP", DedicatedConnectionsTests::createDbcpPool),
                Named.of("c3p0", DedicatedConnectionsTests::createC3p0Pool),
                Named.of("Druid", DedicatedConnectionsTests::createDruidPool));
    }

    static Stream<Named<Function<DedicatedConnectionsTests, DataSource>>> unknownPool() {
        return Stream.of(Named.of("a pool of an unknown kind", test -> {
            DataSource hidden = test.createHikariPool();
            return new UnknownDataSource(() -> hidden);
        }));
    }

    @ParameterizedTest
    @MethodSource("pools")
    void locksWorkWhileThePoolIsExhausted(Function<DedicatedConnectionsTests, DataSource> pool, CapturedOutput output)
            throws Exception {
        DataSource applicationDataSource = pool.apply(this);
        JdbcLeaseStore leaseStore = leaseStore(applicationDataSource);

        try (Connection onlyConnection = applicationDataSource.getConnection()) {
            onlyConnection.createStatement().close();
            assertThat(PoolState.hasSpareConnection(applicationDataSource)).isFalse();
            acquireRenewAndRelease(leaseStore);
        }

        assertThat(output).doesNotContain("cannot open dedicated connections");
    }

    @ParameterizedTest
    @ValueSource(strings = {"setter", "provider", "getter"})
    void newCredentialsAreUsedAfterRotation(String mechanism, CapturedOutput output) throws Exception {
        AtomicReference<String> currentUser = new AtomicReference<>(user);
        HikariDataSource pool =
                configure(mechanism.equals("getter") ? new RotatingPool(currentUser) : new HikariDataSource());
        pool.setSchema("hidden");
        if (mechanism.equals("provider")) {
            pool.setCredentialsProvider(() -> Credentials.of(currentUser.get(), "secret"));
        }
        JdbcLeaseStore leaseStore = leaseStore(pool);

        admin.execute("create role " + user + "_new login superuser");
        currentUser.set(user + "_new");
        if (mechanism.equals("setter")) {
            pool.getHikariConfigMXBean().setUsername(currentUser.get());
        }
        admin.execute("alter role " + user + " nologin");
        admin.queryForList("select pg_terminate_backend(pid, 60000) from pg_stat_activity where usename = ?", user);

        Awaitility.await().ignoreExceptions().untilAsserted(() -> acquireRenewAndRelease(leaseStore));
        assertThat(output).doesNotContain("cannot open dedicated connections");
    }

    @Test
    void formerUserWithoutRightsFailsOneCallThatMayBeRetried() throws Exception {
        HikariDataSource pool = configure(new HikariDataSource());
        pool.setSchema("hidden");
        JdbcLeaseStore leaseStore = leaseStore(pool);
        acquireRenewAndRelease(leaseStore);

        admin.execute("create role " + user + "_new login superuser");
        pool.getHikariConfigMXBean().setUsername(user + "_new");
        admin.execute("grant usage on schema hidden to " + user + "; alter role " + user + " nosuperuser");

        assertThatThrownBy(() -> acquireRenewAndRelease(leaseStore))
                .isInstanceOf(SQLTransientConnectionException.class);
        acquireRenewAndRelease(leaseStore);
    }

    @Test
    void schemaChangingWrapperIsNotBypassed(CapturedOutput output) throws Exception {
        JdbcLeaseStore leaseStore = leaseStore(new DelegatingDataSource(createHikariPool(pool -> {})) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                connection.setSchema("hidden");
                return connection;
            }
        });

        acquireRenewAndRelease(leaseStore);

        assertThat(output.getAll()).containsOnlyOnce("points to a different database or schema");
    }

    @Test
    void roleOfAWrapperIsNotBypassedIfOnlyItCanReadTheTable(CapturedOutput output) throws Exception {
        admin.execute(
                "create role %1$s_app superuser; grant %1$s_app to %1$s; grant usage on schema hidden to %1$s; alter role %1$s nosuperuser noinherit"
                        .formatted(user));
        JdbcLeaseStore leaseStore = leaseStore(new DelegatingDataSource(createHikariPool()) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                new Sql("set role " + user + "_app").executeOn(connection);
                return connection;
            }
        });

        acquireRenewAndRelease(leaseStore);

        assertThat(output.getAll()).containsOnlyOnce("has different privileges");
    }

    @Test
    void oneLostLoginDoesNotSelectThePool(CapturedOutput output) throws Exception {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        JdbcLeaseStore leaseStore = leaseStore(new DriverManagerDataSource(url + "?currentSchema=hidden", user, "") {
            @Override
            public Connection getConnection() throws SQLException {
                if (isFirst.getAndSet(false)) {
                    throw new SQLException("An I/O error occurred while sending to the backend.", "08006");
                }
                return super.getConnection();
            }
        });

        acquireRenewAndRelease(leaseStore);

        assertThat(output).doesNotContain("cannot open dedicated connections");
    }

    @Test
    void poolIsUsedWhenAnAdditionalLoginIsRefused(CapturedOutput output) throws Exception {
        DataSource pool = createHikariPool();
        DedicatedConnections connections = new DedicatedConnections(pool, TABLE);
        connections.getConnection().close();
        // From here on, each call needs a new connection
        connections.close();
        admin.execute("alter role " + user + " nologin");

        acquireRenewAndRelease(new JdbcLeaseStore(connections, TABLE, Duration.ofSeconds(30), null));

        assertThat(output.getAll()).containsOnlyOnce("the database refused an additional connection");
    }

    @Test
    void openConnectionStaysInUseWhenAFurtherOneIsRefused(CapturedOutput output) throws Exception {
        DataSource pool = createHikariPool();
        JdbcLeaseStore leaseStore = leaseStore(pool);
        admin.execute("alter role " + user + " nologin");
        try (Connection onlyConnection = pool.getConnection()) {
            onlyConnection.createStatement().close();
            Stream.generate(() -> CompletableFuture.runAsync(
                            () -> {
                                for (int i = 0; i < 10; i++) {
                                    assertThatNoException().isThrownBy(() -> acquireRenewAndRelease(leaseStore));
                                }
                            },
                            task -> new Thread(task).start()))
                    .limit(4)
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        assertThat(output).doesNotContain("cannot open dedicated connections");
    }

    @ParameterizedTest
    @MethodSource({"pools", "unknownPool"})
    void poolReportsWaitingThreads(Function<DedicatedConnectionsTests, DataSource> pool) throws Exception {
        DataSource dataSource = pool.apply(this);
        BooleanSupplier isStarved = PoolState.starvationCheck(dataSource);
        assertThat(isStarved.getAsBoolean()).isFalse();
        CompletableFuture<Void> waiter;

        try (Connection onlyConnection = dataSource.getConnection()) {
            onlyConnection.createStatement().close();
            waiter = CompletableFuture.runAsync(
                    () -> new JdbcTemplate(dataSource).execute("select 1"), task -> new Thread(task).start());
            Awaitility.await().pollDelay(Duration.ZERO).until(isStarved::getAsBoolean);
        }

        waiter.join();
        Awaitility.await().pollDelay(Duration.ZERO).until(() -> !isStarved.getAsBoolean());
    }

    private JdbcLeaseStore leaseStore(DataSource applicationDataSource) throws SQLException {
        DedicatedConnections connections = new DedicatedConnections(applicationDataSource, TABLE);
        resourcesToClose.add(connections);
        JdbcLeaseStore leaseStore = new JdbcLeaseStore(connections, TABLE, Duration.ofSeconds(30), null);
        leaseStore.check();
        return leaseStore;
    }

    private static void acquireRenewAndRelease(JdbcLeaseStore leaseStore) throws SQLException {
        LeaseRequest request =
                LeaseStoreFixture.request(Resource.of("seat", UUID.randomUUID().toString()), "a");
        assertThat(leaseStore.acquire(request)).isInstanceOf(AcquireAnswer.Granted.class);
        assertThat(leaseStore.renew(request)).isInstanceOf(RenewAnswer.Renewed.class);
        leaseStore.release(request.resource(), request.ticket());
        assertThat(admin.queryForList(
                        "select owner from hidden.dedicated where lock_key = ?",
                        String.class,
                        request.resource().key()))
                .containsExactly("");
    }

    private DataSource createHikariPool() {
        return createHikariPool(pool -> pool.addDataSourceProperty("currentSchema", "hidden"));
    }

    private DataSource createHikariPool(Consumer<HikariDataSource> settings) {
        HikariDataSource pool = configure(new HikariDataSource());
        settings.accept(pool);
        return pool;
    }

    private HikariDataSource configure(HikariDataSource pool) {
        pool.setJdbcUrl(url);
        pool.setUsername(user);
        pool.setMaximumPoolSize(1);
        resourcesToClose.add(pool);
        return pool;
    }

    private DataSource createRoutingDataSource() {
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return "primary";
            }
        };
        routing.setTargetDataSources(Map.of("primary", createHikariPool()));
        routing.afterPropertiesSet();
        return routing;
    }

    private DataSource createTomcatPool() {
        var pool = new org.apache.tomcat.jdbc.pool.DataSource();
        pool.setUrl(url);
        pool.setDriverClassName("org.postgresql.Driver");
        pool.setUsername(user);
        pool.setInitSQL(SET_SEARCH_PATH);
        pool.setInitialSize(1);
        pool.setMaxActive(1);
        resourcesToClose.add(pool::close);
        return pool;
    }

    private DataSource createDbcpPool() {
        BasicDataSource pool = new BasicDataSource();
        pool.setUrl(url);
        pool.addConnectionProperty("user", user);
        pool.setConnectionInitSqls(List.of(SET_SEARCH_PATH));
        pool.setMaxTotal(1);
        resourcesToClose.add(pool);
        return pool;
    }

    private DataSource createC3p0Pool() {
        ComboPooledDataSource pool = new ComboPooledDataSource();
        pool.setJdbcUrl(url + "?currentSchema=hidden");
        pool.setUser(user);
        pool.setMinPoolSize(1);
        pool.setInitialPoolSize(1);
        pool.setMaxPoolSize(1);
        resourcesToClose.add(pool);
        return pool;
    }

    private DataSource createDruidPool() {
        DruidDataSource pool = new DruidDataSource();
        pool.setUrl(url);
        pool.setUsername(user);
        pool.setConnectionInitSqls(List.of(SET_SEARCH_PATH));
        pool.setMaxActive(1);
        resourcesToClose.add(pool);
        return pool;
    }

    private static final class RotatingPool extends HikariDataSource {

        private final AtomicReference<String> user;

        RotatingPool(AtomicReference<String> user) {
            this.user = user;
        }

        @Override
        public Credentials getCredentials() {
            return Credentials.of(user.get(), "secret");
        }
    }
}

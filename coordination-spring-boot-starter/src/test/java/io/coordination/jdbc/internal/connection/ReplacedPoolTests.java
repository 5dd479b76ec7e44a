package io.coordination.jdbc.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.UnknownDataSource;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableLocation;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedProxyFactoryBean;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/** Tests where tables are found after the application has replaced its pool. Each pool has one connection. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class ReplacedPoolTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final List<HikariDataSource> pools = new ArrayList<>();
    private final HotSwappableTargetSource current = new HotSwappableTargetSource(new DriverManagerDataSource(url));
    private final DataSource swappable = ProxyFactory.getProxy(DataSource.class, current);

    /** Selects a schema that the settings of its pool do not show. */
    private static final class SchemaSelector extends DelegatingDataSource {
        private final String schema;

        SchemaSelector(DataSource pool, String schema) {
            super(pool);
            this.schema = schema;
        }

        @Override
        public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            connection.setSchema(schema);
            return connection;
        }
    }

    ReplacedPoolTests() {
        for (String schema : List.of("BLUE", "GREEN", "TENANT")) {
            new JdbcTemplate(swappable)
                    .execute("create schema %1$s; create table %1$s.log (id varchar(9))".formatted(schema));
        }
        current.swap(pool("BLUE"));
    }

    @AfterEach
    void closePools() {
        pools.forEach(HikariDataSource::close);
    }

    private HikariDataSource pool(String schema) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setSchema(schema);
        pool.setMaximumPoolSize(1);
        pools.add(pool);
        return pool;
    }

    private static TableLocation locate(OwnConnections own) {
        TableLocation location = new TableLocation(own, new TableSet(Feature.OUTBOX, "log"), "log");
        location.prepare();
        return location;
    }

    private static TableLocation locate(DataSource dataSource) {
        return locate(OwnConnections.of(dataSource));
    }

    private static String prefixOn(Connection caller, TableLocation location) throws SQLException {
        return Session.onCallers(caller, session -> location.requirePrefix(session, ""));
    }

    private static String prefixOn(DataSource dataSource, TableLocation location) throws SQLException {
        try (Connection caller = dataSource.getConnection()) {
            return prefixOn(caller, location);
        }
    }

    private static String schemaOf(OwnConnections connections) throws SQLException {
        return connections
                .share(Priority.LOCK, "log")
                .execute(Connections.Purpose.OTHER, TIMEOUT, Connection::getSchema);
    }

    @Test
    void tenantFollowsAPlainPoolWithoutAFreeConnection() throws SQLException {
        TableLocation location = locate(swappable);

        current.swap(pool("GREEN"));

        assertThat(prefixOn(new SchemaSelector(swappable, "TENANT"), location)).contains("GREEN");
    }

    @Test
    void scopedProxyHidesNothingButOtherAdviceMay() {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("pool", pool("BLUE"));
        ScopedProxyFactoryBean scoped = new ScopedProxyFactoryBean();
        scoped.setTargetBeanName("pool");
        scoped.setBeanFactory(beans);
        MethodInterceptor advice = MethodInvocation::proceed;
        ProxyFactory advised = new ProxyFactory(pool("BLUE"));
        advised.addAdvice(advice);

        assertThat(KnownDataSources.isPlainHikariPool(
                        new LazyConnectionDataSourceProxy((DataSource) scoped.getObject())))
                .isTrue();
        assertThat(KnownDataSources.isPlainHikariPool((DataSource) advised.getProxy()))
                .isFalse();
    }

    @Test
    void callerThatLeadsWhereItDidBeforeNeedsNoFreeConnection() throws SQLException {
        current.swap(new SchemaSelector(pool("GREEN"), "BLUE"));
        TableLocation location = locate(swappable);

        current.swap(new SchemaSelector(pool("GREEN"), "BLUE"));

        assertThat(prefixOn(swappable, location)).contains("BLUE");
    }

    @Test
    void callerThatLeadsElsewhereIsRefusedUntilThePoolHasAnswered() throws SQLException {
        OwnConnections own = OwnConnections.of(swappable);
        TableLocation location = locate(own);
        current.swap(new SchemaSelector(pool("BLUE"), "GREEN"));
        try (Connection caller = swappable.getConnection()) {
            assertThat(schemaOf(own)).isEqualTo("BLUE");
            assertThatExceptionOfType(TransientDataAccessResourceException.class)
                    .isThrownBy(() -> prefixOn(caller, location))
                    .withMessageContainingAll("pool may have been replaced", "table log", "Try again");
        }
        await().atMost(TIMEOUT)
                .ignoreException(PendingLookupException.class)
                .until(() -> prefixOn(swappable, location).contains("GREEN"));
        assertThat(schemaOf(own)).isEqualTo("GREEN");
    }

    @Test
    void schemaOfAnUnknownPoolIsFollowed(CapturedOutput output) throws SQLException {
        DataSource unknown = new UnknownDataSource(() -> swappable);
        TableLocation location = locate(unknown);
        HikariDataSource green = pool("GREEN");
        green.setMaximumPoolSize(2);

        current.swap(green);

        await().atMost(TIMEOUT).until(() -> prefixOn(unknown, location).contains("GREEN"));
        assertThat(output.getAll()).containsOnlyOnce("The table log is in another database or schema");
    }

    @Test
    void callerWithTheLastConnectionOfAHiddenPoolIsRefusedUnlessItsWorkCanBeRepeated() throws SQLException {
        DataSource unknown = new UnknownDataSource(() -> swappable);
        TableLocation refusing = locate(unknown);
        TableLocation repeating = locate(unknown);
        HikariDataSource green = pool("GREEN");
        green.setJdbcUrl(url.replace("mem:", "mem:other"));
        new JdbcTemplate(new DriverManagerDataSource(green.getJdbcUrl()))
                .execute("create schema green; create table green.log (id varchar(9))");
        current.swap(green);

        assertThatExceptionOfType(TransientDataAccessResourceException.class)
                .isThrownBy(() -> prefixOn(unknown, refusing))
                .withMessageContainingAll("table log", "Try again");
        String prefix = new CallersTransaction(OwnConnections.of(unknown), Database.Explainer.NONE)
                .runOutside(session -> repeating.requirePrefix(session, ""));
        assertThat(prefix).contains("GREEN");
    }

    @Test
    void ownConnectionsAskThePoolAgainIfItHasNotAnswered() throws SQLException {
        OwnConnections own = OwnConnections.of(swappable);
        assertThat(schemaOf(own)).isEqualTo("BLUE");
        CompletableFuture<Boolean> hasTimedOut = new CompletableFuture<>();
        AtomicBoolean isFirstRequest = new AtomicBoolean(true);
        current.swap(new DelegatingDataSource(new SchemaSelector(pool("BLUE"), "GREEN")) {
            @Override
            public Connection getConnection() throws SQLException {
                if (isFirstRequest.getAndSet(false) && hasTimedOut.join()) {
                    throw new SQLTransientConnectionException("No connection is available.");
                }
                return super.getConnection();
            }
        });
        assertThat(schemaOf(own)).isEqualTo("BLUE");

        hasTimedOut.complete(true);

        await().atMost(TIMEOUT).until(() -> schemaOf(own).equals("GREEN"));
    }
}

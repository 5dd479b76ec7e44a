package io.coordination.spring.internal.context;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ContextPropagator;
import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.PublishOptions;
import io.coordination.jdbc.StoreSource;
import io.coordination.operation.RollbackContext;
import io.coordination.spring.internal.message.Deployments;
import io.coordination.spring.internal.message.Deployments.Calls;
import io.coordination.spring.internal.message.Deployments.Instance;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.support.server.MariaDb;
import io.coordination.support.server.MySql;
import io.coordination.support.server.Postgres;
import io.coordination.timer.Timers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.Transactional;

/** Tests applications whose plain {@code DataSource} selects the schema or the database of a tenant. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class TenantsTests {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final HikariDataSource pool = new HikariDataSource();
    private Deployments deployments;

    @AfterEach
    void stop() {
        TENANT.remove();
        deployments.close();
        pool.close();
    }

    static class TenantPropagator implements ContextPropagator {

        @Override
        public Map<String, String> save() {
            return TENANT.get() == null ? Map.of() : Map.of("tenant", TENANT.get());
        }

        @Override
        public Scope restore(Map<String, String> headers) {
            TENANT.set(headers.get("tenant"));
            return TENANT::remove;
        }
    }

    static class Sales {

        @Autowired
        JdbcTemplate jdbc;

        @Autowired
        CrossInstanceSynchronizer messages;

        @Autowired
        Calls calls;

        @Transactional
        @AtomicOperation(name = "sell", id = "#order", rollback = "cancel", durable = true)
        public void sell(String order) {
            write("sold " + order);
            messages.publish("sales", order);
            if (order.equals("failing")) {
                throw new IllegalStateException("offline");
            }
        }

        @Transactional
        public void cancel(String order, RollbackContext context) {
            if (order.equals("failing") && !calls.all().contains("online")) {
                throw new IllegalStateException("offline");
            }
            write("cancelled " + order);
        }

        @CausalListener(topic = "sales", oncePerApplication = true)
        public void ship(String order) {
            write("shipped " + order);
        }

        @CausalListener(topic = "news", exactlyOnce = true)
        public void read(String news) {
            write("read " + news);
        }

        @CausalListener(topic = "sales", exactlyOnce = true)
        public void mail(String order) {
            write("mailed " + order);
        }

        @Transactional
        @AtomicOperation(name = "count", id = "#order", durable = true)
        public void count(String order) {
            write("counted " + order);
        }

        private void write(String text) {
            jdbc.update("insert into entry values (?)", text);
        }
    }

    private static DataSource newDatabase(String server) {
        return switch (server) {
            case "H2" -> Deployments.newH2();
            case "POSTGRESQL" -> Postgres.start();
            case "MARIADB" -> MariaDb.start();
            default -> new DriverManagerDataSource(MySql.url("tenants" + NUMBERS.incrementAndGet()));
        };
    }

    private List<String> entries() {
        return deployments.jdbc.queryForList("select text from entry", String.class);
    }

    @ParameterizedTest
    @StoreSource
    void workOfATenantWithASchemaIsStoredInTheSharedOneAndDoneInItsOwn(String server) {
        pool.setDataSource(newDatabase(server));
        boolean hasSchemas = !server.startsWith("M");
        String shared = new JdbcTemplate(pool)
                .execute((Connection connection) -> hasSchemas ? connection.getSchema() : connection.getCatalog());
        deployments = new Deployments(new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                String schema = Objects.requireNonNullElse(TENANT.get(), shared);
                if (hasSchemas) {
                    connection.setSchema(schema);
                } else {
                    connection.setCatalog(schema);
                }
                return connection;
            }
        });
        String north = (server.equals("H2") ? "NORTH" : "north") + NUMBERS.incrementAndGet();
        deployments.jdbc.execute("create schema " + north);
        deployments.jdbc.execute("create table " + north + ".entry (text varchar(40) primary key)");
        Instance instance = deployments.start(List.of(Sales.class, TenantPropagator.class));
        TENANT.set(north);

        instance.bean(Sales.class).sell("tea");
        instance.bean(Sales.class).sell("tea");
        assertThatThrownBy(() -> instance.bean(Sales.class).sell("failing")).hasMessage("offline");
        eventually(() -> assertThat(instance.stuck()).hasSize(1));
        deployments.calls.add("online");
        instance.retryStuck();

        eventually(() -> assertThat(entries())
                .containsExactlyInAnyOrder("sold tea", "shipped tea", "mailed tea", "cancelled failing"));
        assertThat(TENANT.get()).isEqualTo(north);
        assertTimerBelongsToItsTenant(instance.bean(Timers.class), north);
        TENANT.remove();
        assertThatThrownBy(() -> instance.bean(Sales.class).sell("tea")).hasMessageContaining("another tenant");
    }

    private void assertTimerBelongsToItsTenant(Timers timers, String tenant) {
        timers.publishAfter("sales", "17", "coffee", Duration.ofHours(1));

        TENANT.remove();
        assertThatThrownBy(() -> timers.publishAfter("sales", "17", "milk", Duration.ZERO))
                .hasMessageContaining("include the tenant in the id");
        assertThatThrownBy(() -> timers.cancel("sales", "17")).hasMessageContaining("include the tenant in the id");

        TENANT.set(tenant);
        timers.publishAfter("sales", "17", "cocoa", Duration.ZERO);
        eventually(() -> assertThat(entries()).contains("shipped cocoa", "mailed cocoa"));
    }

    @ParameterizedTest
    @StoreSource({"H2", "POSTGRESQL"})
    void tenantWithADatabaseCannotPublishDurablyButKeepsItsOperations(String server, CapturedOutput output) {
        DataSource tenant = newDatabase(server);
        // Copies of the tables would accept rows that no instance reads
        deployments = new Deployments(tenant);
        Instance installer = deployments.start(List.of(Sales.class));
        installer.bean(SharedStates.class);
        installer.stop();
        deployments.jdbc.execute("create table entry (text varchar(40) primary key)");
        pool.setDataSource(newDatabase(server));
        deployments = new Deployments(new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                return TENANT.get() == null ? super.getConnection() : tenant.getConnection();
            }
        });
        Instance instance = deployments.start(List.of(Sales.class, TenantPropagator.class));
        TENANT.set("north");

        assertThatThrownBy(() -> instance.bean(Sales.class).sell("tea"))
                .hasMessageContainingAll("cannot be written into the outbox", "Give each tenant a schema");
        assertThatThrownBy(() -> instance.publish("sales", "without a transaction"))
                .hasMessageContaining("cannot be written into the outbox");
        instance.bean(Sales.class).count("tea");
        instance.bean(Sales.class).count("tea");

        assertThatThrownBy(() -> instance.bean(Timers.class).publishAfter("sales", "1", "tea", Duration.ZERO))
                .hasMessageContaining("Give each tenant a schema");
        assertAsynchronousTransitionIsStoredForTheTenant(instance.bean(SharedStates.class));
        instance.publish("news", "tea");
        TENANT.remove();
        instance.publish("sales", "milk", PublishOptions.defaults().withHeader("tenant", "north"));
        TENANT.set("north");

        eventually(() -> assertThat(output).contains("cannot record its message"));
        eventually(() -> assertThat(entries())
                .containsExactlyInAnyOrder("cancelled tea", "counted tea", "read tea", "mailed milk"));
        assertThat(deployments.jdbc.queryForList(
                        "select id from coordination_outbox_log union select id from coordination_operation_end"))
                .isEmpty();
        assertThat(output).contains("records its success after its transaction");
    }

    private static void assertAsynchronousTransitionIsStoredForTheTenant(SharedStates states) {
        StateDefinition<String, String> order = StateDefinition.<String, String>named("order")
                .initial("new")
                .transition("new", "paid")
                .build();

        states.of(order, "17").transitionToAsync("paid").join().orThrow();

        assertThat(states.of(order, "17").state()).isEqualTo("paid");
    }

    @Test
    void hibernateTenantsRequireAPropagator() {
        deployments = new Deployments();
        LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(deployments.jdbc.getDataSource());
        factory.setManagedTypes(PersistenceManagedTypes.of());
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.getJpaPropertyMap()
                .put("hibernate.tenant_identifier_resolver", new CurrentTenantIdentifierResolver<String>() {
                    @Override
                    public String resolveCurrentTenantIdentifier() {
                        return Objects.requireNonNullElse(TENANT.get(), "default");
                    }

                    @Override
                    public boolean validateExistingCurrentSessions() {
                        return false;
                    }
                });
        factory.afterPropertiesSet();
        Consumer<GenericApplicationContext> beans = context -> {
            context.getBeanFactory().registerSingleton("entityManagerFactory", factory.getObject());
            context.registerBean(Sales.class);
        };

        assertThatThrownBy(() -> deployments.start(beans)).hasMessageContaining("Define a ContextPropagator bean");
        assertThat(deployments
                        .start(beans.andThen(context -> context.registerBean(TenantPropagator.class)))
                        .context()
                        .isRunning())
                .isTrue();
        factory.destroy();
    }
}

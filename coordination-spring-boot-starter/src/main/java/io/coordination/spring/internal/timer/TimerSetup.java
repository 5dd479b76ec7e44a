package io.coordination.spring.internal.timer;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.timer.internal.TimerService;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;

/** Provides the {@link TimerService} when the application first needs it, or says why it cannot. Thread-safe. */
public final class TimerSetup {

    private static final Logger log = LoggerFactory.getLogger(TimerSetup.class);

    private final BeanFactory beans;
    private volatile @Nullable TimerService service;

    public TimerSetup(BeanFactory beans) {
        this.beans = beans;
    }

    public TimerService service() {
        TimerService found = service;
        if (found == null) {
            found = beans.getBeanProvider(TimerService.class).getIfAvailable(() -> {
                throw new IllegalStateException("Timers need a durable topic in the application's database. Add"
                        + " spring-boot-starter-jdbc and a DataSource, and define no other Outbox than a JdbcOutbox."
                        + " Then give the topic a listener with oncePerApplication, or set"
                        + " coordination.messages.topics[<topic>].publish=durable.");
            });
            // With coordination.on-demand, the synchronizer has been neither created nor started
            beans.getBeanProvider(CrossInstanceSynchronizer.class).forEach(Objects::requireNonNull);
            found.topics.publisher();
            beans.getBean(StartGate.class).open();
            service = found;
        }
        return found;
    }

    /** Returns the data source of the outbox, which the application may have defined itself. */
    DataSource dataSource() {
        return beans.getBean(JdbcDurableStore.class).connections().dataSource();
    }

    /** Creates and checks the tables, and then runs a further check. Fails only if the database responds. */
    public void requireAtStartup(Runnable check) {
        TimerService found = service();
        DataSources databases = beans.getBean(DataSources.class);
        DataSource dataSource = dataSource();
        if (!beans.containsBean("coordinationDurableTablesInitializer")) {
            databases.createTables(Feature.OUTBOX, dataSource);
            databases.createTables(Feature.TOPICS, dataSource);
        }
        databases
                .initializer(dataSource)
                .require(databases.tables(Feature.TIMER), found::activate)
                .ifPresentOrElse(
                        failure -> log.warn(
                                "The database does not respond. Timers cannot be set until it does: {}",
                                failure.toString()),
                        check);
    }
}

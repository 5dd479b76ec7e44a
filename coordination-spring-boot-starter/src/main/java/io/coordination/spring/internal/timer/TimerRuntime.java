package io.coordination.spring.internal.timer;

import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.runtime.LogText;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.message.MessageRuntime;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.TableInitializerBean;
import io.coordination.timer.internal.TimerService;
import java.time.Duration;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Provides the {@link TimerService} when the application first needs it. Exists only if there is a database for durable
 * topics. Thread-safe.
 *
 * @param topicTables has a bean only if a property or a listener makes a topic durable
 */
public record TimerRuntime(
        ObjectProvider<TimerService> timers,
        ObjectProvider<JdbcDurableStore> store,
        DataSources databases,
        ObjectProvider<TableInitializerBean> topicTables,
        MessageRuntime messages,
        StartGate links)
        implements FeatureRuntime {

    private static final Logger log = LoggerFactory.getLogger(TimerRuntime.class);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    /** Returns the runtime, or says why there is none. */
    public static TimerRuntime require(ObjectProvider<TimerRuntime> runtime) {
        return runtime.getIfAvailable(() -> {
            throw new IllegalStateException("Timers need a durable topic in the application's database. Add"
                    + " spring-boot-starter-jdbc and a DataSource, and define no other Outbox than a JdbcOutbox."
                    + " Then give the topic a listener with oncePerApplication, or set"
                    + " coordination.messages.topics[<topic>].publish=durable.");
        });
    }

    @Override
    public void register(Lifecycles lifecycles) {
        lifecycles
                .add("Timers", Phases.TIMERS)
                .behind(links)
                .onEveryStart(() -> timers.getObject().start())
                .onStop(() -> Lifecycles.atMost(STOP_TIMEOUT, timers.getObject().stop()));
    }

    /** Returns the service, ready for use. */
    public TimerService service() {
        TimerService found = timers.getObject();
        // The synchronizer may have been neither created nor started
        messages.createSynchronizers();
        found.topics.publisher();
        links.open();
        return found;
    }

    /** Returns those of the outbox's data source, which the application may have chosen itself. */
    OwnConnections connections() {
        return store.getObject().connections();
    }

    /** Creates and checks the tables, and then runs a further check. Fails only if the database responds. */
    public void requireAtStartup(Runnable check) {
        TimerService found = service();
        DataSource dataSource = connections().dataSource();
        if (topicTables.getIfAvailable() == null) {
            databases.createTables(Feature.OUTBOX, dataSource);
            databases.createTables(Feature.TOPICS, dataSource);
        }
        databases
                .initializer(dataSource)
                .require(databases.tables(Feature.TIMER), found::activate)
                .ifPresentOrElse(
                        failure -> log.warn(
                                "The database is unavailable, so timers cannot be set for now: {}",
                                LogText.describe(failure)),
                        check);
    }
}

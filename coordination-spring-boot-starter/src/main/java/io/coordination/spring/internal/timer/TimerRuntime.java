package io.coordination.spring.internal.timer;

import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.message.MessageRuntime;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.timer.internal.DurableTimers;
import io.coordination.timer.internal.TimerService;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Provides the {@link TimerService} when the application first needs it, or says why it cannot. Thread-safe. */
public final class TimerRuntime implements FeatureRuntime {

    private static final Logger log = LoggerFactory.getLogger(TimerRuntime.class);

    private static final String TIMERS_BEAN = "coordinationTimers";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    private final ConfigurableListableBeanFactory beans;
    private final StartGate links;
    private volatile @Nullable TimerService service;

    public TimerRuntime(ConfigurableListableBeanFactory beans, StartGate links) {
        this.beans = beans;
        this.links = links;
    }

    /** An application that looks up its timers later gets the same errors from its first call. */
    @Override
    public void register(Lifecycles lifecycles) {
        for (StateDefinition<?, ?> definition :
                beans.getBeansOfType(StateDefinition.class, false, false).values()) {
            if (definition.hasTimeouts()) {
                beans.getBeanProvider(SharedStates.class)
                        .getIfUnique(() -> {
                            throw new IllegalStateException(
                                    "The timeouts of \"" + definition.name()
                                            + "\" need shared states in a database. Add spring-boot-starter-jdbc and a DataSource.");
                        })
                        .registerTimeouts(definition);
            }
        }
        if (beans.getDependentBeans(TIMERS_BEAN).length > 0 && beans.getBean(TIMERS_BEAN) instanceof DurableTimers) {
            requireAtStartup(() -> {});
        }
        if (beans.containsBeanDefinition("coordinationTimerService")) {
            ObjectProvider<TimerService> timers = beans.getBeanProvider(TimerService.class);
            lifecycles
                    .add("Timers", Phases.TIMERS)
                    .behind(links)
                    .onEveryStart(() -> timers.getObject().start())
                    .onStop(() ->
                            Lifecycles.atMost(STOP_TIMEOUT, timers.getObject().stop()));
        }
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
            beans.getBean(MessageRuntime.class).createSynchronizers();
            found.topics.publisher();
            links.open();
            service = found;
        }
        return found;
    }

    /** Returns the data source of the outbox, which the application may have defined itself. */
    DataSource dataSource() {
        return beans.getBean(JdbcDurableStore.class).connections().dataSource();
    }

    /** Creates and checks the tables, and then runs a further check. Fails only if the database responds. */
    void requireAtStartup(Runnable check) {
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

package io.coordination.spring.internal.timer;

import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.durable.OncePerApplication;
import io.coordination.jdbc.JdbcStateStore;
import io.coordination.state.SharedStateStore;
import io.coordination.state.StateDefinition;
import io.coordination.state.internal.StateTimeout;
import io.coordination.state.internal.StateTimers;
import io.coordination.timer.internal.TimerName;
import io.coordination.timer.internal.TimerService;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Gives each definition with timeouts a durable topic and a listener of its own. So only the instances that have the
 * definition get its timeouts.
 */
public record StateTimersFactory(ListableBeanFactory beans, SharedStateStore states) implements StateTimers.Factory {

    @Override
    public StateTimers create(String name, Object definition, StateTimers.Handler handler) {
        if (!beans.getBeansOfType(StateDefinition.class, false, false).containsValue(definition)) {
            throw new IllegalStateException("The state definition \"" + name + "\" has timeouts, so it must be a"
                    + " singleton bean. Any instance may have to run them.");
        }
        String topic = TimerName.STATE_TOPIC_PREFIX + name;
        Subscriber<String> subscriber =
                Subscriber.of(topic, String.class, new Listener(handler)).withOptions(OncePerApplication.DEFAULTS);
        TimerRuntime runtime = TimerRuntime.require(beans.getBeanProvider(TimerRuntime.class));
        TimerService service = runtime.service();
        String table = states instanceof JdbcStateStore store
                ? store.tableName()
                : runtime.databases().jdbc.stateTable();
        JdbcStateTimers timers = new JdbcStateTimers(topic, service, states, table, runtime.connections());
        runtime.requireAtStartup(() -> timers.writeAtomically(() -> true));
        if (beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique() == null) {
            throw new IllegalStateException("The timeouts of \"" + name + "\" need a transaction manager for the"
                    + " application's DataSource. Define one, or mark it as primary.");
        }
        service.topics.addBeforeStart(topic);
        runtime.messages().subscribe(subscriber);
        return timers;
    }

    private record Listener(StateTimers.Handler handler) implements OncePerApplication<String> {

        @Override
        public String key(ReceivedMessage<String> message) {
            return StateTimeout.parse(message.payload()).entry();
        }

        @Override
        public void handle(ReceivedMessage<String> message) throws InterruptedException {
            handler.handle(StateTimeout.parse(message.payload()));
        }
    }
}

package io.coordination.benchmarks.listeners;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** db-scheduler with one task for each order, and the settings that its manual gives for high throughput. */
final class ScheduledTasks implements Contender, DisposableBean {

    private static final String SCHEMA = """
            create table scheduled_tasks (
                task_name text not null, task_instance text not null, task_data bytea,
                execution_time timestamptz not null, picked boolean not null, picked_by text,
                last_success timestamptz, last_failure timestamptz, consecutive_failures int,
                last_heartbeat timestamptz, version bigint not null,
                primary key (task_name, task_instance));
            create index on scheduled_tasks (execution_time);
            create index on scheduled_tasks (last_heartbeat)
            """;

    private final JdbcTemplate jdbc;
    private final Task<Order> task;
    private final Scheduler scheduler;

    ScheduledTasks(
            Shipping shipping, DataSource dataSource, TransactionTemplate transaction, @Value(THREADS) int threads) {
        jdbc = new JdbcTemplate(dataSource);
        jdbc.execute(SCHEMA);
        // A one-time task would delete its row in a second transaction, with a second flush
        task = Tasks.custom("ship", Order.class)
                .execute((instance, context) -> (complete, execution) -> transaction.executeWithoutResult(status -> {
                    shipping.ship(instance.getData());
                    execution.remove();
                }));
        scheduler = Scheduler.create(new TransactionAwareDataSourceProxy(dataSource), task)
                .threads(threads)
                .pollUsingLockAndFetch(1.0, 4.0)
                .build();
        scheduler.start();
    }

    @Override
    public void publish(Order order) {
        // Unlike scheduleIfNotExists, a batch does not read before it inserts
        List<TaskInstance<?>> batch = List.of(task.instance(Long.toString(order.id()), order));
        scheduler.scheduleBatch(batch, Instant.now());
        // enableImmediateExecution would look for the row before the commit
        AfterCommit.run(scheduler::triggerCheckForDueExecutions);
    }

    @Override
    public boolean hasRows() {
        return !jdbc.queryForList("select 1 from scheduled_tasks limit 1").isEmpty();
    }

    @Override
    public void destroy() {
        scheduler.stop();
    }
}

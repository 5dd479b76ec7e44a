package io.coordination.benchmarks.listeners;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A running db-scheduler with one task type, configured as its manual recommends for high throughput. */
public final class DbScheduler<T> {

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

    private static final String MARIADB_SCHEMA = """
            create table scheduled_tasks (
                task_name varchar(100) not null, task_instance varchar(100) not null, task_data blob,
                execution_time timestamp(6) not null, picked boolean not null, picked_by varchar(50),
                last_success timestamp(6) null, last_failure timestamp(6) null, consecutive_failures int,
                last_heartbeat timestamp(6) null, version bigint not null,
                primary key (task_name, task_instance), index (execution_time), index (last_heartbeat))
            """;

    private final JdbcTemplate jdbc;
    private final Task<T> task;
    private final Scheduler scheduler;

    /**
     * Creates the schema and starts the scheduler.
     *
     * @param dataSource must return the connection of the current transaction, if there is one
     * @param handler runs in the transaction that deletes the task's row
     */
    public DbScheduler(
            DataSource dataSource,
            TransactionTemplate transactionTemplate,
            int threads,
            Class<T> type,
            Consumer<T> handler) {
        this(dataSource, transactionTemplate, threads, SchedulerBuilder.DEFAULT_POLLING_INTERVAL, type, handler);
    }

    public DbScheduler(
            DataSource dataSource,
            TransactionTemplate transactionTemplate,
            int threads,
            Duration pollingInterval,
            Class<T> type,
            Consumer<T> handler) {
        jdbc = new JdbcTemplate(dataSource);
        boolean isMariaDb = "MariaDB"
                .equals(jdbc.execute(
                        (Connection connection) -> connection.getMetaData().getDatabaseProductName()));
        jdbc.execute(isMariaDb ? MARIADB_SCHEMA : SCHEMA);
        // A one-time task would delete its row in a second transaction, with a second flush
        task = Tasks.custom("order", type)
                .execute((instance, context) ->
                        (complete, execution) -> transactionTemplate.executeWithoutResult(status -> {
                            handler.accept(instance.getData());
                            execution.remove();
                        }));
        SchedulerBuilder builder =
                Scheduler.create(dataSource, task).threads(threads).pollingInterval(pollingInterval);
        // On MariaDB, db-scheduler refuses its faster strategy
        scheduler = (isMariaDb ? builder.pollUsingFetch(1.0, 4.0) : builder.pollUsingLockAndFetch(1.0, 4.0)).build();

        scheduler.start();
    }

    /** Stores a task that is due immediately. Call {@link #triggerPoll} after the transaction has committed. */
    public void schedule(long id, T data) {
        schedule(id, data, Instant.now());
    }

    public void schedule(long id, T data, Instant time) {
        // Unlike scheduleIfNotExists, a batch does not read before it inserts
        List<TaskInstance<?>> batch = List.of(task.instance(Long.toString(id), data));
        scheduler.scheduleBatch(batch, time);
    }

    public void scheduleIfNotExists(long id, T data, Instant time) {
        scheduler.scheduleIfNotExists(task.instance(Long.toString(id), data), time);
    }

    public void triggerPoll() {
        scheduler.triggerCheckForDueExecutions();
    }

    public boolean hasStoredTasks() {
        return !jdbc.queryForList("select 1 from scheduled_tasks limit 1").isEmpty();
    }

    public void stop() {
        scheduler.stop();
    }
}

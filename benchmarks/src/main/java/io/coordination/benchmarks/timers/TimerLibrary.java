package io.coordination.benchmarks.timers;

import io.coordination.annotation.CausalListener;
import io.coordination.benchmarks.listeners.DbScheduler;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.time.Instant;
import javax.sql.DataSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** One of the compared libraries, as a bean. */
interface TimerLibrary {

    String TOPIC = "expiry";
    int THREADS = 8;

    /** Sets a timer in the caller's transaction, with a call that tolerates an existing id. */
    void set(Expiry expiry);

    /** Returns a statement that adds the given number of copies of a timer, each due 10 ms after the one before. */
    String copySql();

    /** Returns a statement that makes all timers due. */
    String makeDueSql();

    /** The starter. */
    class Starter implements TimerLibrary {

        private final Timers timers;
        private final Expiries expiries;

        Starter(Timers timers, Expiries expiries) {
            this.timers = timers;
            this.expiries = expiries;
        }

        @CausalListener(topic = TOPIC, oncePerApplication = true, concurrency = THREADS)
        void on(Expiry expiry) {
            expiries.handle(expiry);
        }

        @Override
        public void set(Expiry expiry) {
            timers.publishAt(TOPIC, Long.toString(expiry.id()), expiry, Instant.ofEpochMilli(expiry.dueAtMillis()));
        }

        @Override
        public String copySql() {
            return """
                    insert into coordination_outbox_timer
                    select md5(n::text), scope_id, due_at + 10000::bigint * n, stamp, topic, 'copy ' || n, tenant, headers, payload
                    from (select * from coordination_outbox_timer limit 1) one, generate_series(1, ?) n""";
        }

        @Override
        public String makeDueSql() {
            return "update coordination_outbox_timer set due_at = (extract(epoch from now()) * 1000000)::bigint";
        }
    }

    /** db-scheduler. */
    final class Tasks implements TimerLibrary, DisposableBean {

        static final Duration POLLING_INTERVAL = Duration.ofMillis(100);

        private final DbScheduler<Expiry> scheduler;

        Tasks(Expiries expiries, DataSource dataSource, TransactionTemplate transaction) {
            scheduler = new DbScheduler<>(
                    new TransactionAwareDataSourceProxy(dataSource),
                    transaction,
                    THREADS,
                    POLLING_INTERVAL,
                    Expiry.class,
                    expiries::handle);
        }

        @Override
        public void set(Expiry expiry) {
            scheduler.scheduleIfNotExists(expiry.id(), expiry, Instant.ofEpochMilli(expiry.dueAtMillis()));
        }

        /** Fails if the id exists. */
        void insert(Expiry expiry) {
            scheduler.schedule(expiry.id(), expiry, Instant.ofEpochMilli(expiry.dueAtMillis()));
        }

        @Override
        public String copySql() {
            return """
                    insert into scheduled_tasks (task_name, task_instance, task_data, execution_time, picked, version)
                    select task_name, 'copy ' || n, task_data, execution_time + n * interval '10 ms', false, 1
                    from (select * from scheduled_tasks limit 1) one, generate_series(1, ?) n""";
        }

        @Override
        public String makeDueSql() {
            return "update scheduled_tasks set execution_time = now()";
        }

        @Override
        public void destroy() {
            scheduler.stop();
        }
    }
}

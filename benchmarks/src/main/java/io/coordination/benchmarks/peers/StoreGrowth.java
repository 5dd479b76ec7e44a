package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.report.Cost;
import io.coordination.benchmarks.report.Heap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;

/** The cost of a lock in a store with many rows, or with many instances. */
public final class StoreGrowth {

    private static final Duration LENGTH = Duration.ofSeconds(2);

    private StoreGrowth() {}

    /** The bytes are those of a row in PostgreSQL, with its index. */
    public static Cost rows(int count) throws Exception {
        Database database = Database.postgres();
        try (Locks locks = StoreLocks.onDatabase(database)) {
            Locks.Client client = locks.client(0);
            client.take("first");
            client.giveBack();
            JdbcTemplate jdbc = new JdbcTemplate(database.pool());
            jdbc.update(
                    "insert into coordination_lock select other.* from coordination_lock one, generate_series(1, ?) n, jsonb_populate_record(one, jsonb_build_object('id', left(repeat(md5(n::text), 2), length(one.id)))) other",
                    count);
            jdbc.execute("vacuum analyze coordination_lock");
            double bytes = Objects.requireNonNull(
                    jdbc.queryForObject("select pg_total_relation_size('coordination_lock')", Double.class));
            return new Cost(micros(new Load(List.of(client), 1_000)), bytes / count);
        }
    }

    /** Each instance has one client. The bytes are those of an instance, with its client of Redis. */
    public static Cost instances(int count, int names) throws Exception {
        long before = Heap.used();
        try (Locks locks = StoreLocks.onRedis(new Redis(), count)) {
            List<Locks.Client> clients = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                clients.add(locks.client(i));
            }
            return new Cost(micros(new Load(clients, names)), (double) Heap.grownSince(before, locks) / count);
        }
    }

    private static double micros(Load load) throws Exception {
        Trial unused = load.run(LENGTH);
        return 1e6 / load.run(LENGTH).perSecond();
    }
}

package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.jdbc.internal.schema.TableSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** Instances that are deployed together initialize an empty database concurrently. */
@Tag("integration")
class ConcurrentStartupTests {

    private static final int INSTANCES = 12;

    @Test
    void concurrentTableCreationSucceedsOnAllInstances() throws Exception {
        DataSource database = EmptyPostgres.createDatabase();
        ExecutorService executor = Executors.newFixedThreadPool(INSTANCES);
        try {
            CyclicBarrier barrier = new CyclicBarrier(INSTANCES);
            List<CompletableFuture<Void>> startups = IntStream.range(0, INSTANCES)
                    .mapToObj(instance -> CompletableFuture.runAsync(() -> createTables(database, barrier), executor))
                    .toList();
            startups.forEach(CompletableFuture::join);

            assertThat(new JdbcTemplate(database).queryForList("select id from coordination_lock"))
                    .isEmpty();
        } finally {
            executor.shutdownNow();
        }
    }

    private static void createTables(DataSource database, CyclicBarrier barrier) {
        TableInitializer initializer =
                new TableInitializer(BorrowedConnections.ofCaller(database), () -> {}, TableChange.ALL);

        try {
            barrier.await();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        initializer.create(new TableSet(Feature.LOCK, "coordination_lock"));
    }
}

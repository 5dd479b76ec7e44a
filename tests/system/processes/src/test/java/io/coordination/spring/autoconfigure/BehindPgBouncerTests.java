package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.PgBouncer;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PgBouncer in transaction mode loses the notifications of PostgreSQL. */
class BehindPgBouncerTests {

    @Test
    void aWaiterLearnsOfAFreeLock(@TempDir Path folder) throws IOException {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
                PgBouncer bouncer = new PgBouncer(postgres.getPort(), folder.resolve("pgbouncer.ini"))) {
            LostWakeUpsTests.theNextOneComes(LostWakeUpsTests.CONTEXT.withPropertyValues(
                    "coordination.store=jdbc",
                    "coordination.jdbc.initialize-schema=always",
                    "spring.datasource.url=" + bouncer.url()));
        }
    }
}

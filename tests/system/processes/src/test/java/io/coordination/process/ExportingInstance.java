package io.coordination.process;

import io.coordination.annotation.WithLock;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * An application, run as a separate process, whose threads run exports that are limited by the permits of one lock. It
 * exits when its parent process does.
 *
 * <p>A line on its standard input makes it acquire a permit, and the next line makes it run an export with that permit.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(ExportingInstance.Exports.class)
class ExportingInstance {

    static final int PERMITS = 3;

    private static final Logger log = LoggerFactory.getLogger(ExportingInstance.class);

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ApplicationContext context = new SpringApplicationBuilder(ExportingInstance.class)
                .web(WebApplicationType.NONE)
                .run(arguments);
        Exports exports = context.getBean(Exports.class);
        for (int i = 0; i < PERMITS; i++) {
            new Thread(() -> exportForever(exports), "exporter-" + i).start();
        }
        DistributedLockManager locks = context.getBean(DistributedLockManager.class);
        JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
        Resource lock = Resource.named("exports");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (input.readLine() != null) {
            // The lease has no frame, so only its fencing token is checked before the commit
            try (Lease permit = locks.acquire(lock, locks.optionsFor(lock).withPermits(PERMITS))) {
                jdbc.update(
                        "insert into paused values (?, ?)",
                        permit.resource().key(),
                        permit.token().value());
                jdbc.update("insert into event values ('holds')");
                if (input.readLine() != null) {
                    exports.exportWithPermit(permit);
                    jdbc.update("insert into event values ('committed')");
                }
            } catch (StaleTokenException stale) {
                jdbc.update("insert into event values ('refused')");
            }
        }
        Runtime.getRuntime().halt(1);
    }

    private static void exportForever(Exports exports) {
        while (true) {
            try {
                exports.export();
            } catch (RuntimeException failure) {
                log.info("An export failed: {}", failure.toString());
            }
        }
    }

    static class Exports {

        private final DistributedLockManager locks;
        private final JdbcFencingGuard fencingGuard;
        private final JdbcTemplate jdbc;

        Exports(DistributedLockManager locks, JdbcFencingGuard fencingGuard, JdbcTemplate jdbc) {
            this.locks = locks;
            this.fencingGuard = fencingGuard;
            this.jdbc = jdbc;
        }

        @WithLock(name = "exports", permits = PERMITS)
        @Transactional
        public void export() {
            exportWithPermit(locks.current().orElseThrow());
        }

        @Transactional
        public void exportWithPermit(Lease permit) {
            fencingGuard.check(permit);
            jdbc.update(
                    "insert into export (permit, token, node, began, ended) select ?, ?, ?, statement_timestamp(), clock_timestamp() from pg_sleep(0.01)",
                    permit.resource().key(),
                    permit.token().value(),
                    permit.holder().process().nodeId());
        }
    }
}

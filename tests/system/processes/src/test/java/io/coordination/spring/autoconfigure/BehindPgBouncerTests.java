package io.coordination.spring.autoconfigure;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Channel;
import io.coordination.jdbc.PgBouncer;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.lock.JdbcWakeUps;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Tests locks and links behind PgBouncer in transaction mode, which drops PostgreSQL notifications. */
class BehindPgBouncerTests {

    private static final ApplicationContextRunner CONTEXT_RUNNER = LostWakeUpsTests.CONTEXT_RUNNER;

    @Test
    void waiterAcquiresAReleasedLock(@TempDir Path folder) throws IOException {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
                PgBouncer bouncer = new PgBouncer(postgres.getPort(), folder.resolve("pgbouncer.ini"))) {
            LostWakeUpsTests.assertWaiterAcquiresReleasedLock(CONTEXT_RUNNER.withPropertyValues(
                    "coordination.store=jdbc",
                    "coordination.jdbc.initialize-schema=always",
                    "spring.datasource.url=" + bouncer.url()));
        }
    }

    @Test
    void instancesWithoutAPortLinkAndWakeEachOther(@TempDir Path folder) throws IOException {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
                PgBouncer bouncer = new PgBouncer(postgres.getPort(), folder.resolve("pgbouncer.ini"))) {
            ApplicationContextRunner direct = CONTEXT_RUNNER
                    .withConfiguration(AutoConfigurations.of(CoordinationDiscoveryAutoConfiguration.class))
                    .withPropertyValues(
                            "coordination.store=jdbc",
                            "coordination.jdbc.initialize-schema=always",
                            "coordination.peers.direct=false",
                            "spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"));
            ApplicationContextRunner pooled =
                    direct.withPropertyValues("spring.datasource.url=" + bouncer.url() + "&prepareThreshold=0");
            direct.run(first -> pooled.run(second -> pooled.run(third -> {
                // An instance starts its links when its channel is first requested
                List<Channel> channels = Stream.of(first, second, third)
                        .map(instance -> instance.getBean(Channel.class))
                        .toList();
                for (Channel channel : channels) {
                    eventually(() -> assertThat(channel.members())
                            .filteredOn(member -> member.linked() != null)
                            .hasSize(2));
                }
                Resource seat = Resource.named("seat");
                Set<String> notified = ConcurrentHashMap.newKeySet();
                first.getBean(JdbcWakeUps.class).subscribe(resource -> notified.add("direct " + resource.name()));
                third.getBean(JdbcWakeUps.class).subscribe(resource -> notified.add("pooled " + resource.name()));

                // A wake-up is sent once, so it is lost with a link that is being replaced
                eventually(() -> {
                    second.getBean(JdbcWakeUps.class).shared().free(seat);
                    assertThat(notified).containsExactlyInAnyOrder("direct seat", "pooled seat");
                });
            })));
        }
    }
}

package io.coordination.spring.metrics;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.journal.DurableOperations;
import io.coordination.journal.Journal;
import io.coordination.journal.JournalContext;
import io.coordination.journal.JournalSettings;
import io.coordination.journal.ValueCodec;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.runtime.Workers;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.test.VirtualTime;
import io.coordination.work.internal.WorkContext;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

@Tag("integration")
class JournalMetersTests {

    private final VirtualTime time = new VirtualTime();
    private final MeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void gaugesExpireTwoMinutesAfterLastDatabaseResponse() {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                        .web(WebApplicationType.NONE)
                        .run();
                DurableOperations operations = createWithVirtualTime(context)) {
            JournalMeters.bind(operations, registry);
            Object unused =
                    operations.define("charge", String.class, Void.class).register();
            Gauge stuckGauge =
                    registry.get("coordination.operation.durable.stuck").gauge();
            assertThat(stuckGauge.value()).isNaN();

            operations.startRecovery();
            eventually(() -> assertThat(stuckGauge.value()).isZero());
            operations.stopRecovery();

            time.advance(Duration.ofMinutes(2));
            assertThat(stuckGauge.value()).isZero();
            time.advance(Duration.ofSeconds(1));
            assertThat(stuckGauge.value()).isNaN();
        }
    }

    private DurableOperations createWithVirtualTime(ApplicationContext context) {
        Duration oneSecond = Duration.ofSeconds(1);
        return new DurableOperations(new JournalContext(
                new JournalSettings(Duration.ofSeconds(10), oneSecond, 1_024, 1, oneSecond, oneSecond),
                () -> context.getBean(Journal.class),
                () -> context.getBean(ValueCodec.class),
                () -> context.getBean(AtomicOperationExecutor.class),
                () -> context.getBean(DistributedLockManager.class),
                List::of,
                Workers.onDemand("recovery"),
                time,
                time,
                WorkContext.NONE,
                lock -> false));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(with = {"DataSource", "DataSourceTransactionManager", "Jackson"})
    static class Application {}
}

package io.coordination.spring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.Ending;
import io.coordination.job.JobRegistry;
import io.coordination.spring.actuate.JobsInVirtualTime;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobMetersTests {

    private static final Ending SUCCESS = new Ending.Ran(null);
    private static final Ending FAILURE = new Ending.Ran(new IllegalStateException());

    private final JobsInVirtualTime instance = new JobsInVirtualTime();
    private final MeterRegistry registry = new SimpleMeterRegistry();

    @BeforeEach
    void bind() {
        JobMeters.bind(instance.jobs, registry);
    }

    @Test
    void jobBecomesOverdueWhileStoreIsUnavailable() {
        double startedAt = instance.time.micros() / 1e6;
        instance.add("archive", SUCCESS);
        instance.time.advance(Duration.ofSeconds(1));
        assertThat(gauge("overdue", "archive")).isZero();

        instance.setStoreAway(true);
        instance.time.advance(Duration.ofMinutes(3));
        assertThat(gauge("overdue", "archive")).isOne();
        assertThat(gauge("last.success", "archive")).isBetween(startedAt - 1, startedAt + 1);

        instance.setStoreAway(false);
        instance.time.advance(Duration.ofMinutes(1));
        assertThat(gauge("overdue", "archive")).isZero();
    }

    @Test
    void removedJobHasNoValuesUntilAddedAgain() {
        JobRegistry.Registration first = instance.add("archive", FAILURE);
        instance.time.advance(Duration.ofSeconds(90));
        assertThat(gauge("failures", "archive")).isEqualTo(2);

        first.cancel();
        assertThat(gauge("failures", "archive")).isNaN();

        instance.add("archive", FAILURE);
        instance.time.advance(Duration.ofSeconds(1));
        assertThat(gauge("failures", "archive")).isEqualTo(2);
    }

    @Test
    void excessJobsShareGaugesWithWorstValues() {
        IntStream.rangeClosed(0, LimitedNames.MAX_NAMES).forEach(number -> instance.add("job-" + number, SUCCESS));
        instance.add("last", FAILURE);
        instance.time.advance(Duration.ofSeconds(1));

        assertThat(registry.getMeters()).hasSize(3 * (LimitedNames.MAX_NAMES + 1));
        assertThat(gauge("failures", LimitedNames.OTHER)).isOne();
    }

    private double gauge(String meter, String job) {
        return registry.get("coordination.job." + meter)
                .tag("name", job)
                .gauge()
                .value();
    }
}

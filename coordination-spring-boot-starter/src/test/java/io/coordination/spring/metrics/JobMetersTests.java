package io.coordination.spring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.JobCallResult;
import io.coordination.job.JobRegistry;
import io.coordination.spring.actuate.VirtualTimeJobs;
import io.coordination.spring.internal.context.LimitedNames;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class JobMetersTests {

    private static final JobCallResult SUCCESS = new JobCallResult.Ran(null);
    private static final JobCallResult FAILURE = new JobCallResult.Ran(new IllegalStateException());

    private final VirtualTimeJobs fixture = new VirtualTimeJobs();
    private final MeterRegistry registry = new SimpleMeterRegistry();

    @BeforeEach
    void bind() {
        JobMeters.bind(fixture.jobs, registry);
    }

    @Test
    void jobBecomesOverdueWhileStoreIsUnavailable() {
        double startedAt = fixture.time.micros() / 1e6;
        fixture.add("archive", SUCCESS);
        fixture.time.advance(Duration.ofSeconds(1));
        assertThat(gauge("overdue", "archive")).isZero();

        fixture.setStoreUnavailable(true);
        fixture.time.advance(Duration.ofMinutes(3));
        assertThat(gauge("overdue", "archive")).isOne();
        assertThat(gauge("last.success", "archive")).isBetween(startedAt - 1, startedAt + 1);

        fixture.setStoreUnavailable(false);
        fixture.time.advance(Duration.ofMinutes(1));
        assertThat(gauge("overdue", "archive")).isZero();
    }

    @Test
    void removedJobHasNoMetersUntilAddedAgain() {
        JobRegistry.Registration first = fixture.add("archive", FAILURE);
        fixture.time.advance(Duration.ofSeconds(90));
        assertThat(gauge("failures", "archive")).isEqualTo(2);

        first.cancel();
        fixture.time.advance(Duration.ofSeconds(1));
        assertThat(registry.getMeters()).isEmpty();

        fixture.add("archive", FAILURE);
        fixture.time.advance(Duration.ofSeconds(1));
        assertThat(gauge("failures", "archive")).isEqualTo(2);
    }

    @Test
    void excessJobsShareGaugesThatReportWorstValue() {
        IntStream.rangeClosed(0, LimitedNames.MAX_NAMES).forEach(number -> fixture.add("job-" + number, SUCCESS));
        fixture.add("last", FAILURE);
        fixture.time.advance(Duration.ofSeconds(1));

        assertThat(registry.getMeters()).hasSize(6 * (LimitedNames.MAX_NAMES + 1));
        assertThat(gauge("failures", LimitedNames.OTHER)).isOne();
    }

    @Test
    void removedJobsMakeRoomForOtherNames() {
        IntStream.range(0, LimitedNames.MAX_NAMES)
                .forEach(number -> fixture.add("job-" + number, SUCCESS).cancel());
        fixture.time.advance(Duration.ofSeconds(1));

        fixture.add("last", FAILURE);
        fixture.time.advance(Duration.ofSeconds(1));

        assertThat(registry.getMeters()).hasSize(6);
        assertThat(gauge("failures", "last")).isOne();
    }

    private double gauge(String meter, String job) {
        return registry.get("coordination.job." + meter)
                .tag("name", job)
                .gauge()
                .value();
    }
}

package io.coordination.spring.actuate;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.JobCallResult;
import io.coordination.spring.actuate.JobsReport.JobRow;
import io.coordination.spring.actuate.JobsReport.RunRow;
import io.coordination.spring.internal.monitoring.DataFilter;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobsViewTests {

    private static final JobCallResult SUCCESS = new JobCallResult.Ran(null);

    private final VirtualTimeJobs instance = new VirtualTimeJobs();
    private final JobsView view = new JobsView(instance.jobs, instance.time, true);

    @Test
    void unchangedHistoriesAreMostlyServedFromCache() {
        IntStream.range(100, 200).forEach(number -> instance.add("job-" + number, SUCCESS));
        instance.time.advance(Duration.ofSeconds(1));
        JobsQuery query = new JobsQuery(instance.jobs, DataFilter.SHOW);
        assertThat(query.read()).hasSize(100);
        instance.historiesRead.clear();

        assertThat(query.read().values()).allMatch(job -> job.history().size() == 1);
        assertThat(instance.historiesRead).hasSize(16);

        instance.time.advance(Duration.ofMinutes(1));
        assertThat(query.read().values()).allMatch(job -> job.history().size() == 2);
    }

    @Test
    void unchangedHistoriesAreRefreshedInRotation() {
        IntStream.range(100, 140).forEach(number -> instance.add("job-" + number, SUCCESS));
        instance.time.advance(Duration.ofSeconds(1));
        JobsQuery query = new JobsQuery(instance.jobs, DataFilter.SHOW);
        assertThat(query.read()).hasSize(40);
        instance.historiesRead.clear();

        IntStream.range(0, 3).forEach(number -> query.read());

        assertThat(instance.historiesRead).containsAll(instance.jobs.names());
    }

    @Test
    void limitDoesNotHideFailingJob() {
        instance.add("archive", SUCCESS);
        instance.add("reminders", new JobCallResult.Ran(new IllegalStateException()));
        instance.time.advance(Duration.ofSeconds(150));

        assertThat(report(1).jobs()).extracting(JobRow::name).containsExactly("reminders");
    }

    @Test
    void jobBecomesOverdueButKeepsHistoryDuringStoreOutage() {
        instance.add("archive", SUCCESS);
        instance.time.advance(Duration.ofSeconds(1));
        eventually(() -> assertThat(report(1).problem()).isNull());

        instance.setStoreUnavailable(true);
        instance.time.advance(Duration.ofMinutes(3));

        eventually(() ->
                assertThat(report(1).problem()).isEqualTo("The store call failed: java.lang.IllegalStateException"));
        JobRow job = report(1).jobs().get(0);
        assertThat(job.overdue()).isTrue();
        assertThat(job.history()).extracting(RunRow::outcome).containsExactly("succeeded");
    }

    private JobsReport report(int maxRows) {
        return Objects.requireNonNull(view.report(null, maxRows));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messageOfFailureIsHiddenOnRequest(boolean hideData) {
        instance.add("export", new JobCallResult.Ran(new IllegalStateException("secret")));
        instance.time.advance(Duration.ofSeconds(1));

        JobsReport.RunRow run = new JobsQuery(instance.jobs, DataFilter.of(hideData))
                .read()
                .get("export")
                .history()
                .get(0);

        assertThat(run.message()).isEqualTo(hideData ? null : "secret");
    }
}

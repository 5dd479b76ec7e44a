package io.coordination.spring.page;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.Resource;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

class ActivitySamplerTests {

    private final VirtualTime time = new VirtualTime();
    private final ActivityCounters counters = new ActivityCounters();
    private final ActivitySampler sampler = new ActivitySampler(counters, new DefaultListableBeanFactory(), time, time);

    @Test
    void historyIsRecordedBeforeFirstRequest() {
        Resource seat = Resource.named("seat");
        counters.waiting(seat);
        sampler.start();
        takeNextSample();
        counters.notAcquired(seat, Duration.ZERO, true, null);
        for (int i = 0; i < 3; i++) {
            takeNextSample();
        }

        assertThat(sampler.read(10).steps())
                .extracting(step -> step.peak().waiters())
                .containsExactly(0L, 1L);
    }

    /**
     * Advances the time and waits until the sampler, which runs on another thread, has taken the sample and rescheduled
     * its timer.
     */
    private void takeNextSample() {
        time.advance(Duration.ofSeconds(5));
        eventually(() -> assertThat(time.scheduled()).isOne());
    }
}

package io.coordination.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AlarmTests {

    private final List<Long> scheduledTimes = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private final List<Long> cancelledTimes = new ArrayList<>();
    private long nextFireTime = Alarm.NEVER;
    private int fireCount;

    private final Alarm alarm = new Alarm(
            new Scheduler() {
                @Override
                public Scheduled at(long nanos, Runnable task) {
                    scheduledTimes.add(nanos);
                    tasks.add(task);
                    return () -> cancelledTimes.add(nanos);
                }

                @Override
                public void close() {}
            },
            () -> {
                fireCount++;
                return nextFireTime;
            });

    @Test
    void earlierTimeReplacesScheduledTime() {
        alarm.ringNoLaterThan(100);
        alarm.ringNoLaterThan(100);
        alarm.ringNoLaterThan(200);
        assertThat(scheduledTimes).containsExactly(100L);
        assertThat(cancelledTimes).isEmpty();

        alarm.ringNoLaterThan(50);
        assertThat(scheduledTimes).containsExactly(100L, 50L);
        assertThat(cancelledTimes).containsExactly(100L);
    }

    @Test
    void firingSchedulesTheNextTime() {
        alarm.ringNoLaterThan(100);
        nextFireTime = 300;
        tasks.get(0).run();
        assertThat(fireCount).isEqualTo(1);
        assertThat(scheduledTimes).containsExactly(100L, 300L);
        assertThat(cancelledTimes)
                .as("a task that has already fired is not cancelled")
                .isEmpty();

        nextFireTime = Alarm.NEVER;
        tasks.get(1).run();
        assertThat(scheduledTimes).containsExactly(100L, 300L);
        alarm.ringNoLaterThan(400);
        assertThat(scheduledTimes).containsExactly(100L, 300L, 400L);
    }

    @Test
    void nothingIsScheduledAfterClose() {
        alarm.ringNoLaterThan(100);
        alarm.close();
        assertThat(cancelledTimes).containsExactly(100L);
        assertThat(CompletableFuture.runAsync(() -> alarm.ringNoLaterThan(50)))
                .as("from another thread")
                .succeedsWithin(Duration.ofSeconds(30));
        assertThat(scheduledTimes).containsExactly(100L);
    }

    @Test
    void unsetAlarmCanBeClosed() {
        alarm.close();
        assertThat(cancelledTimes).isEmpty();
    }
}

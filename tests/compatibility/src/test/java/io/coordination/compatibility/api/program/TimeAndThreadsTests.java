package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.runtime.Callbacks;
import io.coordination.runtime.EffectQueue;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.test.VirtualTime;
import io.coordination.time.Alarm;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the clocks, timers and threads that are available to the author of a store. */
class TimeAndThreadsTests {

    @Test
    void virtualTimeRunsDueTasks() {
        VirtualTime time = new VirtualTime();
        List<String> log = new ArrayList<>();
        Moment start = time.now();
        Alarm alarm = new Alarm(time, () -> {
            log.add("alarm");
            return Alarm.NEVER;
        });
        alarm.ringNoLaterThan(Alarm.after(start.nanos(), Duration.ofSeconds(1)));
        Scheduler.Scheduled scheduled = time.at(start.nanos() + 5, () -> log.add("never"));
        assertThat(time.scheduled()).isEqualTo(2);
        scheduled.cancel();

        time.advance(Duration.ofSeconds(1));
        time.suspend(Duration.ofSeconds(1));
        time.stepWallClock(Duration.ofSeconds(-1));

        Moment end = time.now();
        assertThat(end).isEqualTo(new Moment(end.nanos(), end.micros()));
        assertThat(end.nanosSince(start)).isEqualTo(Duration.ofSeconds(1).toNanos());
        assertThat(log).containsExactly("alarm");
        alarm.close();
        time.close();
    }

    @Test
    void systemTimersAndWorkersRunTasks() throws Exception {
        TimeSource timeSource = new SystemTimeSource();
        CompletableFuture<String> fired = new CompletableFuture<>();
        try (Scheduler scheduler = new SystemScheduler(timeSource)) {
            scheduler.at(timeSource.now().nanos(), () -> fired.complete("fired"));
            assertThat(Callbacks.orTimeout(fired, 1, TimeUnit.MINUTES).get()).isEqualTo("fired");
        }
        assertThat(Callbacks.completeOnTimeout(new CompletableFuture<>(), "late", 1, TimeUnit.MILLISECONDS)
                        .get())
                .isEqualTo("late");
        ExecutorService workers = Workers.atMost(1, 10, "workers");
        assertThat(CompletableFuture.supplyAsync(() -> "done", workers).get()).isEqualTo("done");
        assertThat(CompletableFuture.supplyAsync(() -> "done", Workers.onDemand("more"))
                        .get())
                .isEqualTo("done");
        assertThat(CompletableFuture.supplyAsync(() -> "done", Callbacks.defaultExecutor())
                        .get())
                .isEqualTo("done");
        workers.shutdown();
    }

    @Test
    void effectsRunInOrderAndHybridClockIsMonotonic() {
        List<String> log = new ArrayList<>();
        EffectQueue effects = new EffectQueue();
        effects.add(() -> log.add("first"));
        effects.add(() -> log.add("second"));
        effects.run();
        assertThat(log).containsExactly("first", "second");

        HybridClock clock = new HybridClock();
        clock.observe(7);
        assertThat(clock.next(1)).isEqualTo(8);
    }
}

package io.coordination.spring.metrics;

import io.coordination.spring.internal.context.LimitedNames;
import io.coordination.timer.internal.TimerService;
import io.micrometer.core.instrument.MeterRegistry;

/** The meters of timers. They appear when the application begins to use timers. */
final class TimerMeters {

    private TimerMeters() {}

    static void bind(TimerService timers, MeterRegistry registry) {
        Meters meters = new Meters(registry, "coordination.timers.");
        LimitedNames topics = new LimitedNames("topic");
        timers.observe(topic -> meters.with("topic", topics.toTagValue(topic))
                .timer("lateness", "Time from the due time of a timer until it fired")::record);
        timers.whenActive(() -> {
            meters.timeGauge(
                    "overdue",
                    "How long the oldest pending timer has been due",
                    timers,
                    service -> service.overdue().toNanos());
            meters.gauge("pending", "Timers that have neither fired nor been cancelled", timers, service -> {
                Long count = service.count.get();
                return count == null ? Double.NaN : count;
            });
        });
    }
}

package io.coordination.spring.internal.monitoring;

import io.coordination.durable.DurableListeners;
import io.coordination.durable.DurableTopics;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperations;
import io.coordination.spring.actuate.DurableView;
import io.coordination.spring.actuate.JobsView;
import io.coordination.spring.actuate.JournalView;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.time.TimeSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the view of each kind of stored work once its feature is in use. Thread-safe. */
public final class StoredWorkViews {

    private final UsedBeans used;
    private final TimeSource time;
    private final boolean hideData;

    /** Views are kept, because they share and limit their queries. */
    private final Map<Class<?>, Object> views = new ConcurrentHashMap<>();

    public StoredWorkViews(UsedBeans used, TimeSource time, boolean hideData) {
        this.used = used;
        this.time = time;
        this.hideData = hideData;
    }

    public Optional<JournalView> journal() {
        return find(
                JournalView.class,
                used.find(DurableOperations.class),
                journal -> new JournalView(journal, time, hideData));
    }

    public Optional<DurableView> durable() {
        return find(
                DurableView.class,
                used.find(DurableListeners.class, DurableTopics.class),
                listeners -> new DurableView(listeners, time, hideData));
    }

    public Optional<JobsView> jobs() {
        return find(JobsView.class, used.find(ScheduledJobs.class), jobs -> new JobsView(jobs, time, hideData));
    }

    private <T, V> Optional<V> find(Class<V> type, @Nullable T feature, Function<T, V> factory) {
        return Optional.ofNullable(feature)
                .map(bean -> type.cast(views.computeIfAbsent(type, key -> factory.apply(bean))));
    }
}

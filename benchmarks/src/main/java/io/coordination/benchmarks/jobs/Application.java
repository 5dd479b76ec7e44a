package io.coordination.benchmarks.jobs;

import io.coordination.benchmarks.stores.ThirdPartyLockers;
import io.coordination.job.ScheduledJobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.CronTrigger;

/** An instance whose jobs are added and removed at runtime. Not thread-safe. */
@EnableScheduling
class Application {

    private final ApplicationContext context;
    private final Map<String, Object> properties = new HashMap<>();
    private final List<Runnable> removalCallbacks = new ArrayList<>();

    Application(ApplicationContext context, ConfigurableEnvironment environment) {
        this.context = context;
        environment.getPropertySources().addFirst(new MapPropertySource("jobs", properties));
    }

    /**
     * A job that is almost never due. It is needed because the starter hooks into scheduling only if the application
     * has a job at startup.
     */
    @Bean
    Job yearlyJob() {
        return new Job("yearly", new RunCounter());
    }

    void setSchedulerThreads(int threads) {
        scheduler().setPoolSize(threads);
    }

    /** Adds jobs that use the starter's lock. Spring initializes each job bean as it would at startup. */
    void addStarterJobs(List<String> names, String cron, RunCounter runCounter) {
        AutowireCapableBeanFactory beans = context.getAutowireCapableBeanFactory();
        properties.put(Job.CRON_PROPERTY, cron);
        for (String name : names) {
            Job job = new Job(name, runCounter);
            Object unused = beans.initializeBean(job, name);
            // Spring looks up the tasks of a bean by the target of its proxy
            removalCallbacks.add(() -> beans.destroyBean(job));
        }
    }

    /**
     * Adds jobs that use ShedLock. They call the executor behind ShedLock's annotation, because the annotation cannot
     * take the lock name from its bean.
     */
    void addShedLockJobs(List<String> names, String cron, Duration lockAtLeastFor, RunCounter runCounter) {
        LockingTaskExecutor executor = new DefaultLockingTaskExecutor(shedLockProvider());
        for (String name : names) {
            Runnable job = () -> runCounter.add(name);
            Runnable lockedJob = () -> executor.executeWithLock(
                    job, new LockConfiguration(ClockProvider.now(), name, ThirdPartyLockers.EXPIRY, lockAtLeastFor));
            ScheduledFuture<?> task = Objects.requireNonNull(scheduler().schedule(lockedJob, new CronTrigger(cron)));
            removalCallbacks.add(() -> task.cancel(false));
        }
    }

    private LockProvider shedLockProvider() {
        JdbcTemplate jdbc = context.getBeanProvider(JdbcTemplate.class).getIfAvailable();
        return jdbc == null
                ? new RedisLockProvider(context.getBean(RedisConnectionFactory.class))
                : ThirdPartyLockers.shedLockProvider(jdbc);
    }

    void removeJobs() {
        removalCallbacks.forEach(Runnable::run);
        removalCallbacks.clear();
        List<String> remaining = context.getBean(ScheduledJobs.class).names();
        if (remaining.size() > 1) {
            throw new IllegalStateException(
                    "Only the yearly job must remain, but there are " + remaining.size() + " jobs.");
        }
    }

    private ThreadPoolTaskScheduler scheduler() {
        return context.getBean(ThreadPoolTaskScheduler.class);
    }
}

package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.job.JobRegistry;
import io.coordination.job.JobStore;
import io.coordination.job.LocalJobStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerState;
import io.coordination.peerjob.PeerJobStore;
import io.coordination.runtime.SecureNonces;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.adapter.ShedLockJobs;
import io.coordination.spring.internal.job.JobRuntime;
import io.coordination.spring.internal.job.JobThreads;
import io.coordination.spring.internal.job.JobTimer;
import io.coordination.spring.internal.job.LostTickSpans;
import io.coordination.spring.internal.job.ProgrammaticJobs;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.store.MissingStore;
import io.coordination.spring.job.JobAdvicePostProcessor;
import io.coordination.spring.job.JobFinder;
import io.coordination.spring.job.JobTaskScheduler;
import io.coordination.spring.job.JobTasks;
import io.coordination.spring.job.ScheduledCalls;
import io.coordination.spring.method.ConfiguredLocks;
import io.coordination.store.StoreProvider;
import io.coordination.time.TimeSource;
import java.time.Duration;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.support.CompositeTaskDecorator;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.util.function.SingletonSupplier;

/**
 * Auto-configuration for scheduled jobs. It creates no table or thread and makes no store call unless the application
 * has jobs. Its scheduling configurer must run after all others.
 */
@AutoConfiguration(after = {CoordinationAutoConfiguration.class, AnnotatedMethodsAutoConfiguration.class})
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@Import(CommonConfiguration.class)
public final class JobsAutoConfiguration {

    /**
     * Jobs use the system clock, like Spring's scheduler, even if a test configures a different clock for the locks.
     */
    static final TimeSource TIME_SOURCE = new SystemTimeSource();

    @Bean
    JobTimer coordinationJobTimer() {
        return new JobTimer(new SystemScheduler(TIME_SOURCE));
    }

    @Bean
    JobRegistry coordinationJobs(
            ObjectProvider<JobStore> stores,
            ObjectProvider<CoordinationNode> node,
            LocalInstance instance,
            JobTimer timer) {
        return new JobRegistry(
                () -> stores.getIfAvailable(() -> createInMemoryStore(node.getObject())),
                instance.nodeId(),
                new SecureNonces()::hex,
                Workers.onDemand("coordination-jobs"),
                TIME_SOURCE,
                timer.scheduler());
    }

    private static JobStore createInMemoryStore(CoordinationNode node) {
        if (node.store().equals(MissingStore.NAME)) {
            throw MissingStore.failure("A job");
        }
        if (node.store().equals("local")) {
            return new LocalJobStore(TIME_SOURCE);
        }
        String warning = LocalJobStore.NOT_SHARED_WARNING + " The store " + node.store()
                + " does not store jobs. Add a JobStore bean, or give each job a minimumHold.";
        LoggerFactory.getLogger("io.coordination.job").warn(warning);
        return new LocalJobStore(TIME_SOURCE, warning);
    }

    @Bean
    @ConditionalOnBean(ScheduledCalls.class)
    SchedulingConfigurer coordinationJobTasks(
            ObjectProvider<JobFinder> finders,
            JobRegistry jobs,
            ScheduledCalls calls,
            JobRuntime runtime,
            CoordinationProperties properties,
            ConfigurableBeanFactory beans) {
        return JobTaskScheduler.configurer(new JobTasks(
                SingletonSupplier.of(() -> finders.orderedStream().toList())::obtain,
                jobs,
                calls,
                new EmbeddedValueResolver(beans),
                runtime.threads()::execute,
                properties.jobs().runMissedTick()));
    }

    /** Follows the settings of Spring Boot's scheduler for the task decorator, virtual threads and the shutdown. */
    @Bean
    JobRuntime coordinationJobRuntime(
            JobRegistry jobs,
            ObjectProvider<ProgrammaticJobs> programmatic,
            ObjectProvider<TaskDecorator> decorators,
            ApplicationContext context,
            Environment environment) {
        Binder binder = Binder.get(environment);
        String awaitTermination = "spring.task.scheduling.shutdown.await-termination";
        JobThreads threads = new JobThreads(
                CommonConfiguration.createVirtualThreadExecutor("coordination-job-", environment)
                        .orElseGet(() -> Workers.onDemand("coordination-job")),
                SingletonSupplier.<TaskDecorator>of(() ->
                        new CompositeTaskDecorator(decorators.orderedStream().toList()))::obtain,
                binder.bind(awaitTermination, Boolean.class).orElse(false)
                        ? binder.bind(awaitTermination + "-period", Duration.class)
                                .orElse(Duration.ZERO)
                        : null);
        return new JobRuntime(jobs, threads, programmatic, context);
    }

    @Bean
    @Lazy
    @ConditionalOnBean(StoreProvider.class)
    @ConditionalOnMissingBean
    JobStore coordinationJobStore(StoreProvider provider) {
        return provider.jobs()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "The store " + provider.name()
                                        + " does not store jobs, so a tick could run on each instance. Implement StoreProvider.jobs(), or add a JobStore bean."));
    }

    @Bean
    @ConditionalOnBean(ScheduledCalls.class)
    ProgrammaticJobs coordinationJobScheduler(
            JobRegistry jobs,
            ScheduledCalls calls,
            JobRuntime runtime,
            ConfiguredLocks configuredLocks,
            CoordinationProperties properties,
            ObjectProvider<DistributedLockManager> locks) {
        return new ProgrammaticJobs(
                jobs,
                calls,
                SingletonSupplier.of(locks::getObject)::obtain,
                configuredLocks::jobOptions,
                name -> ConfiguredLocks.jobLimits(configuredLocks.jobOptions(name)),
                runtime.threads()::execute,
                properties.jobs().runMissedTick());
    }

    @Bean
    @ConditionalOnBean(ScheduledCalls.class)
    static JobAdvicePostProcessor coordinationJobAdvicePostProcessor(ObjectProvider<ScheduledCalls> calls) {
        return new JobAdvicePostProcessor(SingletonSupplier.of(calls::getObject)::obtain);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean({PeerLeaseStore.class, PeerGroup.class})
    @ConditionalOnSingleCandidate(Channel.class)
    static class Voters {

        /**
         * Not lazy: a voter without jobs still stores the jobs of other instances, and must register its receiver
         * before its links open.
         */
        @Bean
        @Lazy(false)
        @ConditionalOnMissingBean
        JobStore coordinationJobStore(
                LocalInstance instance, PeerGroup group, Channel channel, PeerLeaseStore leases, JobTimer timer) {
            return new PeerJobStore(
                    instance.id(),
                    group,
                    channel,
                    () -> leases.state() == PeerState.READY,
                    TIME_SOURCE,
                    timer.scheduler());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(
            name = {
                "io.micrometer.observation.ObservationHandler",
                "io.micrometer.tracing.exporter.SpanExportingPredicate"
            })
    @ConditionalOnBean(ScheduledCalls.class)
    static class Tracing {

        @Bean
        LostTickSpans coordinationLostTickSpans(ScheduledCalls calls) {
            return new LostTickSpans(calls::currentCall);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "net.javacrumbs.shedlock.spring.annotation.LockProviderToUse")
    @ConditionalOnBean(ScheduledCalls.class)
    static class ShedLock {

        @Bean
        JobFinder coordinationShedLockJobs(
                ConfigurableListableBeanFactory beans,
                ObjectProvider<DistributedLockManager> locks,
                ScheduledCalls calls) {
            return new ShedLockJobs(beans, locks::getObject, calls);
        }
    }
}

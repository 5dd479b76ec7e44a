package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Subscriber;
import io.coordination.job.JobRegistry;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.spring.internal.link.LinkRuntime;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/** Crosses each annotation with the ways to declare a bean. Each runs alone, so that no other use starts its feature. */
@Tag("system")
@ExtendWith(OutputCaptureExtension.class)
class BeanDeclarationTests {

    @RegisterExtension
    final Applications applications = new Applications();

    public interface Work {
        default boolean call() {
            return false;
        }

        default void tick() {}

        default void receive(String text) {}

        void connect(ApplicationContext application);

        List<String> received();
    }

    public static class Base implements Work {
        final List<String> texts = new CopyOnWriteArrayList<>();
        ApplicationContext context;

        @Override
        public void connect(ApplicationContext application) {
            context = application;
        }

        @Override
        public List<String> received() {
            return texts;
        }
    }

    public static class Locked extends Base {
        @Override
        @WithLock(name = "work")
        public boolean call() {
            return context.getBean(DistributedLockManager.class).current().isPresent();
        }
    }

    public static class Durable extends Base {
        @Override
        @AtomicOperation(name = "work", durable = true, rollback = "tick")
        public boolean call() {
            return context.getBean(AtomicOperationExecutor.class).current().isPresent()
                    && context.getBean(DurableOperations.class).isInUse();
        }
    }

    public static class Leading extends Base {
        @Override
        @LeaderOnly(group = "work")
        public void tick() {
            context.getBean(DistributedLockManager.class)
                    .current()
                    .ifPresent(lease -> texts.add(lease.resource().key()));
        }
    }

    public static class Job extends Base {
        @Override
        @Scheduled(cron = "0 0 3 29 2 *")
        @SchedulerLock(name = "work")
        public void tick() {}
    }

    public static class Listener extends Base {
        @Override
        @CausalListener("work")
        public void receive(String text) {
            texts.add(text);
        }
    }

    public static class OnceListener extends Base {
        @Override
        @CausalListener(topic = "work", oncePerApplication = true)
        public void receive(String text) {
            texts.add(text);
        }
    }

    public static class InboxListener extends Base {
        @Override
        @CausalListener(topic = "work", exactlyOnce = true)
        public void receive(String text) {
            texts.add(text);
        }
    }

    enum Declaration {
        SCANNED,
        INTERFACE,
        OBJECT,
        FACTORY_BEAN,
        LAZY,
        LAZY_INTERFACE,
        SPRING_JDK_PROXY,
        OWN_JDK_PROXY,
        NAMED_LIKE_THE_STARTER,
        NAMED_LIKE_SPRING,
        AFTER_THE_STARTER
    }

    record Factory(Supplier<Work> work) implements FactoryBean<Work> {
        @Override
        public Work getObject() {
            return work.get();
        }

        @Override
        public Class<?> getObjectType() {
            return Work.class;
        }
    }

    record Registrar(Environment environment, BeanFactory beans) implements ImportBeanDefinitionRegistrar {
        @Override
        public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
            Class<?> type = ClassUtils.resolveClassName(environment.getProperty("work.type"), null);
            Declaration declaration = environment.getProperty("work.declaration", Declaration.class);
            Supplier<Work> work = () -> (Work) BeanUtils.instantiateClass(type);
            if (declaration == Declaration.SCANNED) {
                ClassPathBeanDefinitionScanner scanner = new ClassPathBeanDefinitionScanner(registry, false);
                scanner.addIncludeFilter(new AssignableTypeFilter(type));
                scanner.setResourcePattern(ClassUtils.getClassFileName(type));
                scanner.scan(type.getPackageName());
                return;
            }
            RootBeanDefinition definition = switch (declaration) {
                case OBJECT -> new RootBeanDefinition(Object.class, work::get);
                case FACTORY_BEAN -> new RootBeanDefinition(Factory.class, () -> new Factory(work));
                case LAZY -> new RootBeanDefinition(type);
                case OWN_JDK_PROXY ->
                    new RootBeanDefinition(Work.class, () -> (Work) new ProxyFactory(work.get()).getProxy());
                default -> new RootBeanDefinition(Work.class, work);
            };
            definition.setLazyInit(declaration.name().startsWith("LAZY"));
            if (declaration == Declaration.AFTER_THE_STARTER) {
                definition.setDependsOn(
                        "coordinationSynchronizer", "coordinationInstanceCoordinator", "coordinationJobs");
            }
            String name = switch (declaration) {
                case NAMED_LIKE_THE_STARTER -> "coordinationWork";
                case NAMED_LIKE_SPRING -> "org.springframework.samples.Work";
                default -> "work";
            };
            registry.registerBeanDefinition(name, definition);
            if (declaration == Declaration.FACTORY_BEAN) {
                registry.registerBeanDefinition(
                        "user",
                        new RootBeanDefinition(
                                String.class, () -> beans.getBean(name).toString()));
            }
        }
    }

    @EnableScheduling
    @Import(Registrar.class)
    static class Declared {}

    static Stream<Arguments> combinations() {
        return Stream.of(Locked.class, Durable.class, Leading.class, Job.class, Listener.class, OnceListener.class)
                .flatMap(type -> Stream.of(Declaration.values()).map(declaration -> Arguments.of(type, declaration)));
    }

    private ApplicationContext start(Class<?> type, Declaration declaration) {
        return applications.start(
                "H2",
                List.of(Declared.class),
                "work.type=" + type.getName(),
                "work.declaration=" + declaration,
                "spring.aop.proxy-target-class=" + (declaration != Declaration.SPRING_JDK_PROXY));
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void annotationWorksOrTheReasonIsGiven(Class<?> type, Declaration declaration, CapturedOutput output) {
        boolean isListener = type == Listener.class || type == OnceListener.class;
        if (declaration == Declaration.OWN_JDK_PROXY && !isListener) {
            assertThatThrownBy(() -> start(type, declaration)).hasMessageContaining("a proxy that hides this method");
            return;
        }
        ApplicationContext instance = start(type, declaration);
        assertThat(output.getAll().contains("until its bean is first used"))
                .isEqualTo(type == Job.class && declaration == Declaration.LAZY);
        Work work = instance.getBean(Work.class);
        work.connect(instance);

        assertThat(instance.getBean(LinkRuntime.class).gate.isOpen()).isEqualTo(isListener || type == Leading.class);
        assertThat(output.getAll().contains("Declare it by its class"))
                .isEqualTo(declaration == Declaration.LAZY_INTERFACE && (isListener || type == Job.class));
        if (isListener) {
            instance.getBean(CrossInstanceSynchronizer.class).publish("work", "sent");
            await().until(() -> work.received().equals(List.of("sent")));
        } else if (type == Leading.class) {
            awaitLeadership(work);
        } else if (type == Job.class) {
            assertThat(instance.getBean(JobRegistry.class).names())
                    .hasSize(declaration == Declaration.LAZY_INTERFACE ? 0 : 1);
        } else {
            assertThat(work.call()).isTrue();
        }
    }

    private static void awaitLeadership(Work work) {
        await().until(() -> {
            work.tick();
            return work.received().contains("work");
        });
    }

    static class LazyListener {
        @Bean
        @Lazy
        Work work() {
            return new Listener();
        }
    }

    static class ListenerFactory implements FactoryBean<Work> {
        @Override
        public Work getObject() {
            return new Listener();
        }

        @Override
        public Class<?> getObjectType() {
            return null;
        }
    }

    static class SubscriberAsObject {
        @Bean
        Object coordinationWork() {
            return Subscriber.of("work", String.class, message -> {});
        }
    }

    static class Prototype {
        @Bean
        @Scope("prototype")
        Work work() {
            return new Listener();
        }

        @Bean
        String user(Work work) {
            return work.toString();
        }
    }

    static class ProxyOfABean {
        @Bean
        Listener target() {
            return new Listener();
        }

        @Bean
        Object proxy(Listener target) {
            return new ProxyFactory(target).getProxy();
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                LazyListener.class,
                ListenerFactory.class,
                SubscriberAsObject.class,
                Prototype.class,
                ProxyOfABean.class
            })
    void undeclaredListenerSubscribesOnceAtStartup(Class<?> beans) {
        assertThat(applications
                        .start("H2", List.of(beans))
                        .getBean(CrossInstanceSynchronizer.class)
                        .status()
                        .subscribers())
                .filteredOn(subscriber -> subscriber.topic().equals("work"))
                .hasSize(1);
    }

    public interface Texts {
        @CausalListener(topic = "texts", name = "texts")
        default void on(String text) {}
    }

    public static class TwoListeners extends Base implements Texts {
        @CausalListener(topic = "numbers", name = "numbers", oncePerApplication = true)
        public void on(Integer number) {
            texts.add(number.toString());
        }
    }

    @Test
    void lateBeanGetsAllItsListenersBeforeTheLinksStart() {
        GenericApplicationContext instance = (GenericApplicationContext) applications.start("H2", List.of());
        instance.registerBean(TwoListeners.class);
        List<String> received = instance.getBean(TwoListeners.class).received();

        instance.getBean(CrossInstanceSynchronizer.class).publish("numbers", 7);

        await().until(() -> received.equals(List.of("7")));
    }

    public interface LockedOverload {
        @WithLock(name = "work")
        default void receive(int number) {}
    }

    public static class OverloadedListener extends Listener implements LockedOverload {}

    static class LazyOverload {
        @Bean
        @Lazy
        LockedOverload work() {
            return BeanUtils.instantiateClass(OverloadedListener.class);
        }
    }

    @Test
    void overloadThatOnlyTheRealClassHasIsRegistered() {
        ApplicationContext instance = applications.start("H2", List.of(LazyOverload.class));
        Work work = instance.getBean("work", Work.class);

        instance.getBean(CrossInstanceSynchronizer.class).publish("work", "sent");

        await().until(() -> work.received().equals(List.of("sent")));
    }

    @Test
    void eachLateJobIsReported(CapturedOutput output) {
        GenericApplicationContext instance = (GenericApplicationContext) start(Locked.class, Declaration.SCANNED);
        for (String name : List.of("first", "second")) {
            instance.registerBean(name, Job.class);
            instance.getBean(name);

            assertThat(output).containsPattern(name + "\" do not work.*its job was unknown");
        }
    }

    @Test
    void lateBeansJoinFeaturesThatRunAlready(CapturedOutput output) {
        GenericApplicationContext instance = (GenericApplicationContext)
                applications.start("H2", List.of(), "coordination.election.groups.other.priority=1");
        instance.registerBean(Leading.class);
        instance.registerBean(Listener.class);
        instance.registerBean(OnceListener.class);

        instance.getBean(Leading.class).connect(instance);
        instance.getBean(OnceListener.class).connect(instance);
        List<String> received = instance.getBean(Listener.class).received();
        instance.getBean(CrossInstanceSynchronizer.class).publish("work", "sent");

        awaitLeadership(instance.getBean(Leading.class));
        await().until(() -> received.equals(List.of("sent")));
        assertThat(output).contains("cannot get a listener after startup");
    }

    @ParameterizedTest
    @CsvSource({"SCANNED, false", "INTERFACE, true"})
    void randomNodeIdOfAnInboxGetsAWarning(Declaration declaration, boolean isRandom, CapturedOutput output) {
        applications.start(
                "H2",
                List.of(EarlyLocks.class, Declared.class),
                "work.type=" + InboxListener.class.getName(),
                "work.declaration=" + declaration);

        assertThat(output.getAll().contains("has a random one")).isEqualTo(isRandom);
    }

    record EarlyLocks(DistributedLockManager locks) {}

    public interface Repository {
        @WithLock(name = "row")
        default boolean isLocked(DistributedLockManager locks) {
            return locks.current().isPresent();
        }
    }

    /** Like that of Spring Data, whose target does not implement the interface. */
    static class RepositoryFactory implements FactoryBean<Object> {
        @Override
        public Object getObject() {
            ProxyFactory proxy = new ProxyFactory(new Object());
            proxy.addInterface(Repository.class);
            proxy.addAdvice((MethodInterceptor) call -> call.getMethod().isDefault()
                    ? call.getMethod().invoke(new Repository() {}, call.getArguments())
                    : call.proceed());
            return proxy.getProxy();
        }

        @Override
        public Class<?> getObjectType() {
            return Repository.class;
        }
    }

    record RepositoryUser(Repository repository) {}

    @Test
    void methodOfARepositoryIsLocked() {
        ApplicationContext instance = applications.start("H2", List.of(RepositoryFactory.class, RepositoryUser.class));

        assertThat(instance.getBean(Repository.class).isLocked(instance.getBean(DistributedLockManager.class)))
                .isTrue();
    }
}

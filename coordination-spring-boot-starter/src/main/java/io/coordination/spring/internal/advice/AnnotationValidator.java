package io.coordination.spring.internal.advice;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.internal.annotation.AnnotatedBean;
import io.coordination.spring.internal.annotation.AnnotationIndex;
import io.coordination.spring.internal.annotation.MethodNames;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.lifecycle.StarterBeans;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.lock.DeclaredLock;
import io.coordination.spring.internal.message.ListenerMethods;
import io.coordination.spring.internal.operation.OperationGraph;
import io.coordination.spring.internal.operation.OperationMethod;
import io.coordination.spring.internal.store.MissingStore;
import io.coordination.spring.method.ConfiguredLocks;
import io.coordination.spring.method.InvalidAnnotationException;
import io.coordination.spring.method.LockNameListener;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Validates annotated methods, and registers them with their features. At startup, it fails with a list of all
 * problems. Not thread-safe.
 */
public final class AnnotationValidator {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private record LockUsage(String location, int permits) {}

    private final ConfigurableListableBeanFactory beans;
    private final AnnotatedMethods annotatedMethods;
    private final ConfiguredLocks configuredLocks;
    private final ListenerMethods listeners;
    private final DefaultNames defaultNames = new DefaultNames();
    private final OperationGraph operationGraph = new OperationGraph();
    private final List<String> annotatedBeans = new ArrayList<>();
    private final Set<Class<?>> inspectedTypes = new HashSet<>();
    private final Map<String, LockUsage> firstLockUsages = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private boolean hasJobs;

    public AnnotationValidator(
            ConfigurableListableBeanFactory beans,
            AnnotatedMethods annotatedMethods,
            ConfiguredLocks configuredLocks,
            ListenerMethods listeners) {
        this.beans = beans;
        this.annotatedMethods = annotatedMethods;
        this.configuredLocks = configuredLocks;
        this.listeners = listeners;
    }

    /** Called at startup, when all beans have been checked. */
    void finish() {
        orderDestruction();
        problems.addAll(operationGraph.problems());
        Set<String> lockNames = firstLockUsages.keySet();
        problems.addAll(configuredLocks.variables().findAmbiguities(lockNames));
        checkExecutors();
        if (!problems.isEmpty()) {
            throw new InvalidAnnotationException(problems);
        }
        if (!lockNames.isEmpty()) {
            beans.getBeanProvider(LockNameListener.class)
                    .forEach(listener ->
                            firstLockUsages.forEach((name, usage) -> listener.lockNamed(name, usage.permits())));
        }
        listeners.register();
        InactiveAnnotations.warnIfShedLockIsNotEnabled(beans);
        ForeignTransactions.warn(beans);
        configuredLocks.names().keySet().stream()
                .filter(name -> lockNames.stream()
                        .map(configuredLocks.variables()::entryFor)
                        .noneMatch(name::equals))
                .forEach(name -> log.info(
                        "coordination.locks.names has settings for the lock \"{}\", which no annotated method uses",
                        name));
    }

    /** A problem is only logged, because it must not make the other methods of the bean unusable. */
    void registerLate(AnnotatedBean bean, AnnotationValidator startup) {
        try {
            // A listener's topic must be added before the bean's other uses start the links
            LinkRuntime links = beans.getBeanProvider(LinkRuntime.class).getIfAvailable();
            (links == null ? new StartGate() : links.gate).delayStartsDuring(() -> {
                check(bean);
                listeners.register();
            });
        } catch (RuntimeException failure) {
            problems.add(failure.toString());
        }
        if (hasJobs && !startup.hasJobs) {
            problems.add(
                    "its job was unknown at startup, so it only takes the lock, and each instance may run a tick.");
        }
        if (!problems.isEmpty()) {
            log.error(
                    "Annotations of the bean \"{}\" do not work. Declare it by its class, and correct this: {}",
                    bean.name(),
                    problems);
        } else if (bean.methods().stream()
                .anyMatch(method -> AnnotatedElementUtils.hasAnnotation(method, CausalListener.class))) {
            log.warn(
                    "The listeners of the bean \"{}\" get only the messages from now on, because its class was unknown at"
                            + " startup. Declare it by its class.",
                    bean.name());
        }
    }

    /** Operations look up their executor on the first call, which is too late to create the starter's own, or to report an ambiguous one. */
    private void checkExecutors() {
        if (operationGraph.firstLocation() == null) {
            return;
        }
        String[] executors = beans.getBeanNamesForType(AtomicOperationExecutor.class, true, false);
        if (executors.length == 1 && StarterBeans.contains(beans, executors[0])) {
            beans.getBean(executors[0]);
        } else if (executors.length > 1
                && beans.getBeanProvider(AtomicOperationExecutor.class).getIfUnique() == null) {
            problems.add(operationGraph.firstLocation()
                    + ": cannot determine the executor for this and all other annotated operations, because"
                    + " there are several beans: " + String.join(", ", executors) + ". Mark one of them as @Primary.");
        }
    }

    void check(AnnotatedBean bean) {
        String beanName = bean.name();
        Class<?> type = bean.type();
        annotatedBeans.add(beanName);
        Map<Method, SelfInvocations.Annotations> intercepted = new HashMap<>();
        for (Method method : bean.methods()) {
            String location = "bean \"" + beanName + "\", " + MethodNames.describe(method, type);
            List<String> methodProblems = new ArrayList<>();
            if (beans.containsBean("coordinationMissingStore")
                    && AnnotationIndex.isPresent(
                            method, List.of(WithLock.class, LeaderOnly.class, CausalListener.class))) {
                throw MissingStore.failure(MethodNames.describe(method, type));
            }
            if (AnnotatedMethods.isIntercepted(method)) {
                String violation = new InterceptionRules(beans).findProblem(method, bean);
                if (violation != null) {
                    methodProblems.add(violation);
                }
                AnnotatedMethod annotated = annotatedMethods.read(method, type, methodProblems);
                hasJobs |= annotated.job() != null;
                for (DeclaredLock lock : annotated.declaredLocks()) {
                    checkPermits(lock.name(), lock.options().permits(), location, methodProblems);
                }
                if (methodProblems.isEmpty()) {
                    intercepted.put(method, annotated.summarize(method, type));
                    new KeyWarnings(method, location).check(annotated);
                    DeferredWork.warn(method, type, location);
                }
                InactiveAnnotations.warnIfNotScheduled(bean, method, location, beans);
                annotatedMethods.validateFencing(annotated, method, type, methodProblems);
                annotatedMethods.findArgumentCheck();
                defaultNames.check(annotated, method, bean, location, methodProblems);
                OperationMethod operation = annotated.operation();
                if (operation != null && operation.durable() != null) {
                    operation.durable().bindToBean(beanName, methodProblems);
                }
                if (operation != null && methodProblems.isEmpty()) {
                    new RollbackWarnings(beans, bean, location).check(operation);
                }
                if (annotated.declaration() != null) {
                    operationGraph.add(location, annotated.declaration());
                }
            }
            if (AnnotatedElementUtils.hasAnnotation(method, CausalListener.class)) {
                listeners.read(bean, method, location, methodProblems);
            }
            methodProblems.forEach(problem -> problems.add(location + ": " + problem));
        }
        listeners.warnAboutSeparateOrders(bean);
        if (!intercepted.isEmpty() && inspectedTypes.add(type)) {
            SelfInvocations.warn(type, intercepted);
        }
    }

    /** All methods that use a lock name need the same number of permits. A larger one would violate the other limit. */
    private void checkPermits(String name, int permits, String location, List<String> methodProblems) {
        LockUsage first = firstLockUsages.putIfAbsent(name, new LockUsage(location, permits));
        if (first != null && first.permits() != permits) {
            methodProblems.add("the lock \"" + name + "\" has permits = " + permits + " here, but permits = "
                    + first.permits() + " on " + first.location()
                    + ". All uses of a name must have the same number. Change one of them, or set coordination.locks.names["
                    + name + "].permits.");
        }
    }

    /**
     * Makes Spring destroy lock managers and operation executors after the beans that use them. Spring does not know that
     * beans with annotated methods depend on them, or that other executors wait for tasks that call such methods.
     */
    private void orderDestruction() {
        List<String> dependents = new ArrayList<>(List.of(beans.getBeanNamesForType(Executor.class, false, false)));
        dependents.addAll(annotatedBeans);
        for (Class<?> type : List.of(DistributedLockManager.class, AtomicOperationExecutor.class)) {
            for (String dependency : beans.getBeanNamesForType(type, false, false)) {
                dependents.forEach(dependent -> beans.registerDependentBean(dependency, dependent));
            }
        }
    }
}

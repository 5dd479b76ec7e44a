package io.coordination.spring.internal.advice;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WhenBusy;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.internal.annotation.MethodNames;
import io.coordination.spring.internal.annotation.Mocks;
import io.coordination.spring.internal.annotation.ProxyMethod;
import io.coordination.spring.internal.annotation.Signatures;
import io.coordination.spring.internal.lifecycle.StarterBeans;
import io.coordination.spring.internal.lock.DeclaredLock;
import io.coordination.spring.internal.lock.PermitCountValidator;
import io.coordination.spring.internal.message.ListenerMethods;
import io.coordination.spring.internal.operation.DurableMethod;
import io.coordination.spring.internal.operation.OperationGraph;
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
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Validates the annotated methods of all beans at startup, including lazy beans, without instantiating them. It either
 * fails with a list of all problems, or reports the lock names to each {@link LockNameListener} and registers the
 * message listeners.
 */
public final class AnnotationValidator implements SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final ConfigurableListableBeanFactory beans;
    private final AnnotatedMethods annotatedMethods;
    private final ConfiguredLocks configuredLocks;
    private final ListenerMethods listeners;
    private final DefaultNames defaultNames;
    private final PermitCountValidator permitValidator = new PermitCountValidator();
    private final OperationGraph operationGraph = new OperationGraph();
    private final List<String> annotatedBeans = new ArrayList<>();
    private final Set<Class<?>> inspectedTypes = new HashSet<>();
    private final Set<String> lockNames = new TreeSet<>();
    private final List<String> problems = new ArrayList<>();

    public AnnotationValidator(
            ConfigurableListableBeanFactory beans,
            AnnotatedMethods annotatedMethods,
            ConfiguredLocks configuredLocks,
            ListenerMethods listeners) {
        this.beans = beans;
        this.annotatedMethods = annotatedMethods;
        this.configuredLocks = configuredLocks;
        this.listeners = listeners;
        this.defaultNames = new DefaultNames(beans);
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (String beanName : beans.getBeanNamesForType(Object.class, true, false)) {
            Class<?> type = resolveBeanClass(beanName);
            if (type != null) {
                check(beanName, type);
            }
        }
        DestructionOrder.register(beans, annotatedBeans);
        problems.addAll(operationGraph.problems());
        problems.addAll(configuredLocks.variables().findAmbiguities(lockNames));
        checkExecutors();
        if (!problems.isEmpty()) {
            throw new InvalidAnnotationException(problems);
        }
        if (!lockNames.isEmpty()) {
            beans.getBeanProvider(LockNameListener.class)
                    .forEach(listener ->
                            lockNames.forEach(name -> listener.lockNamed(name, permitValidator.permitsFor(name))));
        }
        listeners.register();
        InactiveAnnotations.warnIfShedLockIsNotEnabled(beans);
        configuredLocks.names().keySet().stream()
                .filter(name -> lockNames.stream()
                        .map(configuredLocks.variables()::entryFor)
                        .noneMatch(name::equals))
                .forEach(name -> log.info(
                        "coordination.locks.names has settings for the lock \"{}\", which no annotated method uses",
                        name));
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

    private @Nullable Class<?> resolveBeanClass(String beanName) {
        // For scoped beans, the lock is applied to the target bean, not to the scoped proxy
        if (beans.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(beanName))
                || beanName.startsWith("org.springframework.")
                || StarterBeans.contains(beans, beanName)) {
            return null;
        }
        Class<?> type;
        try {
            type = AutoProxyUtils.determineTargetClass(beans, beanName);
        } catch (RuntimeException | LinkageError ex) {
            log.debug(
                    "Cannot determine the class of bean {}; its methods will be checked when they are called",
                    beanName,
                    ex);
            return null;
        }
        if (type == null || type.getName().startsWith("org.springframework.")) {
            return null;
        }
        return ClassUtils.getUserClass(type);
    }

    private void check(String beanName, Class<?> type) {
        Set<Method> methods = AnnotatedMethods.findIn(type);
        if (methods.isEmpty() || Mocks.isMock(ProxyMethod.getUltimateTarget(beans.getSingleton(beanName)))) {
            return;
        }
        annotatedBeans.add(beanName);
        Map<Method, SelfInvocations.Annotations> intercepted = new HashMap<>();
        for (Method method : methods) {
            String location = "bean \"" + beanName + "\", " + MethodNames.describe(method, type);
            List<String> methodProblems = new ArrayList<>();
            if (AnnotatedMethods.isIntercepted(method)) {
                String violation = new InterceptionRules(beans).findProblem(method, type, beanName);
                if (violation != null) {
                    methodProblems.add(violation);
                }
                AnnotatedMethod annotated = annotatedMethods.read(method, type, methodProblems);
                for (DeclaredLock lock : annotated.declaredLocks()) {
                    lockNames.add(lock.name());
                    permitValidator.check(lock.name(), lock.options().permits(), location, methodProblems);
                    warnIfKeyMissing(lock, method, location);
                }
                if (methodProblems.isEmpty()) {
                    intercepted.put(method, annotated.summarize(method, type));
                }
                InactiveAnnotations.warnIfNotScheduled(method, location, beans);
                annotatedMethods.validateFencing(annotated, method, type, methodProblems);
                defaultNames.check(annotated, method, beanName, location, methodProblems);
                DurableMethod durable = annotated.operation() == null
                        ? null
                        : annotated.operation().durable();
                if (durable != null) {
                    durable.bindToBean(beanName, methodProblems);
                }
                if (annotated.declaration() != null) {
                    operationGraph.add(location, annotated.declaration());
                }
            }
            if (AnnotatedElementUtils.hasAnnotation(method, CausalListener.class)) {
                listeners.read(beanName, type, method, location, methodProblems);
            }
            methodProblems.forEach(problem -> problems.add(location + ": " + problem));
        }
        if (!intercepted.isEmpty() && inspectedTypes.add(type)) {
            SelfInvocations.warn(type, intercepted);
        }
    }

    /**
     * Warns about a lock that has no key and skips calls. For example, a method that is called once per tenant would
     * run only for the first tenant.
     */
    private static void warnIfKeyMissing(DeclaredLock lock, Method method, String location) {
        if (lock.key() == null
                && Signatures.parameterCount(method) > 0
                && lock.whenBusy() == WhenBusy.SKIP
                && !lock.options().minimumHold().isZero()) {
            log.warn(
                    "{}: calls with any arguments share the lock \"{}\", so each call during its"
                            + " minimum hold is skipped. To lock each argument separately, add a key to the"
                            + " annotation, such as key = \"#p0\".",
                    location,
                    lock.name());
        }
    }
}

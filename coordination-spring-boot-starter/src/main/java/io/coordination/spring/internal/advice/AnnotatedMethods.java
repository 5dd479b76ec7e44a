package io.coordination.spring.internal.advice;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.WithLock;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.AnnotationIndex;
import io.coordination.spring.internal.annotation.ArgumentCheck;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.annotation.MethodNames;
import io.coordination.spring.internal.annotation.Mocks;
import io.coordination.spring.internal.annotation.ProxyMethod;
import io.coordination.spring.internal.annotation.ReturnType;
import io.coordination.spring.internal.annotation.Signatures;
import io.coordination.spring.internal.election.LeaderMethod;
import io.coordination.spring.internal.fence.MethodFencing;
import io.coordination.spring.internal.job.JobMethod;
import io.coordination.spring.internal.job.LockOnlyWarning;
import io.coordination.spring.internal.lock.DeclaredLock;
import io.coordination.spring.internal.lock.LockedMethod;
import io.coordination.spring.internal.lock.RunningTransaction;
import io.coordination.spring.internal.operation.DurableMethods;
import io.coordination.spring.internal.operation.OperationGraph;
import io.coordination.spring.internal.operation.OperationMethod;
import io.coordination.spring.job.JobFinder;
import io.coordination.spring.job.ScheduledCalls;
import io.coordination.spring.job.ScheduledMethod;
import io.coordination.spring.method.ConfiguredLocks;
import io.coordination.spring.method.CoroutineCall;
import io.coordination.spring.method.InvalidAnnotationException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.MethodClassKey;
import org.springframework.util.function.SingletonSupplier;

/**
 * Parses annotated methods. All of them are parsed at startup to report every problem, and each is parsed again on its
 * first call.
 */
public final class AnnotatedMethods implements JobFinder {

    private static final List<Class<? extends Annotation>> INTERCEPTED_ANNOTATIONS =
            List.of(WithLock.class, AtomicOperation.class, LeaderOnly.class);
    static final List<Class<? extends Annotation>> ANNOTATIONS =
            List.of(WithLock.class, AtomicOperation.class, LeaderOnly.class, CausalListener.class);

    private final Map<MethodClassKey, MethodCall> calls = new ConcurrentHashMap<>();
    private final ConfigurableBeanFactory beans;
    private final ConfiguredLocks configuredLocks;
    private final RunningTransaction transaction;
    private final DurableMethods durableMethods;
    private final ScheduledCalls scheduledCalls;
    private final Supplier<DistributedLockManager> locks;
    private final Supplier<AtomicOperationExecutor> executor;
    private final Supplier<InstanceCoordinator> coordinator;

    private final Supplier<MethodFencing> fencing;
    private final LockOnlyWarning lockOnlyWarning = new LockOnlyWarning();
    private volatile boolean jobFound;

    /** Found during the validation, because a first call may come while the beans are destroyed. */
    private volatile @Nullable ArgumentCheck argumentCheck;

    public AnnotatedMethods(
            ConfigurableBeanFactory beans,
            ConfiguredLocks configuredLocks,
            RunningTransaction transaction,
            DurableMethods durableMethods,
            ScheduledCalls scheduledCalls,
            Supplier<DistributedLockManager> locks,
            Supplier<AtomicOperationExecutor> executor,
            Supplier<InstanceCoordinator> coordinator,
            Supplier<MethodFencing> fencing) {
        this.beans = beans;
        this.configuredLocks = configuredLocks;
        this.transaction = transaction;
        this.durableMethods = durableMethods;
        this.scheduledCalls = scheduledCalls;
        this.locks = locks;
        this.executor = executor;
        this.coordinator = coordinator;
        this.fencing = fencing;
    }

    /**
     * Returns the cached strategy for running the invoked method, and parses its annotations on first use.
     *
     * @throws InvalidAnnotationException if the annotation is invalid. For beans known at startup, this would already
     *     have prevented the application from starting.
     */
    MethodCall resolveCall(MethodInvocation invocation) {
        Object target = invocation.getThis();
        Class<?> type = target == null ? invocation.getMethod().getDeclaringClass() : target.getClass();
        MethodClassKey key = new MethodClassKey(invocation.getMethod(), type);
        MethodCall cached = calls.get(key);
        if (cached == null) {
            cached = read(invocation);
            calls.put(key, cached);
        }
        return cached;
    }

    private MethodCall read(MethodInvocation invocation) {
        Object target = invocation.getThis();
        Class<?> type = target == null ? Proxy.class : AopUtils.getTargetClass(target);
        Class<?> targetClass = ProxyMethod.isGeneratedImplementation(type)
                ? invocation.getMethod().getDeclaringClass()
                : type;
        Method specificMethod = AopUtils.getMostSpecificMethod(invocation.getMethod(), targetClass);
        // The target class of a repository does not implement the interface that carries the annotation
        Method method = isIntercepted(specificMethod) ? specificMethod : invocation.getMethod();
        List<String> problems = new ArrayList<>();
        AnnotatedMethod annotated = read(method, targetClass, problems);
        if (!problems.isEmpty()) {
            String location = MethodNames.describe(method, targetClass);
            throw new InvalidAnnotationException(
                    problems.stream().map(problem -> location + ": " + problem).toList());
        }
        return annotated.applyConditions(applying -> toCall(applying, method));
    }

    private MethodCall toCall(AnnotatedMethod annotated, Method method) {
        if (Signatures.isCoroutine(method)) {
            return CoroutineCall.of(method, annotated);
        }
        return warnIfOnlyLocked(method, annotated, checkArguments(annotated.lock(), annotated.call(transaction)));
    }

    void findArgumentCheck() {
        if (argumentCheck == null) {
            argumentCheck = beans.getBeanProvider(ArgumentCheck.class).getIfUnique();
        }
    }

    private MethodCall checkArguments(@Nullable LockedMethod lock, MethodCall call) {
        ArgumentCheck check = argumentCheck;
        return lock == null || check == null || lock.returnType().isPublisher()
                ? call
                : check.around(lock.method(), call);
    }

    /** A lock with permits, or one that holds each key for a minimum time, is not meant to be a job. */
    private MethodCall warnIfOnlyLocked(Method method, AnnotatedMethod annotated, MethodCall call) {
        for (DeclaredLock lock : annotated.declaredLocks()) {
            boolean holdsEachKey =
                    lock.key() != null && !lock.options().minimumHold().isZero();
            if (lock.isSchedulerLock() && lock.options().permits() == 1 && !holdsEachKey) {
                String remedy = "Schedule " + MethodNames.describe(method) + " with @Scheduled or JobScheduler.";
                return invocation -> {
                    lockOnlyWarning.check(lock.name(), lock.options().minimumHold(), beans, remedy);
                    return call.run(invocation);
                };
            }
        }
        return call;
    }

    /** Adds the reasons why the method's locks cannot be fenced to {@code problems}. */
    void validateFencing(AnnotatedMethod annotated, Method method, Class<?> targetClass, List<String> problems) {
        LeaderMethod leader = annotated.leader();
        boolean isRequired = annotated.declaredLocks().stream().anyMatch(DeclaredLock::requiresFencing)
                || (leader != null && Boolean.TRUE.equals(leader.fenced()));
        if (isRequired || annotated.isFenced()) {
            boolean isCoroutine = Signatures.isCoroutine(method);
            boolean isPublisher = ReturnType.of(method, targetClass).isPublisher() && !isCoroutine;
            fencing.get()
                    .validate(
                            new MethodFencing.FencedMethod(method, targetClass, isRequired, isPublisher, isCoroutine),
                            problems);
        }
    }

    @Override
    public @Nullable Job find(ScheduledMethod method) {
        if (!isIntercepted(method.method()) || Mocks.isMock(method.target())) {
            return null;
        }
        JobMethod job =
                read(method.method(), method.targetClass(), new ArrayList<>()).job();
        return job == null ? null : job.describe(method);
    }

    /** Returns whether any job was found. All beans are parsed before Spring schedules the first method. */
    @Override
    public boolean expectsJobs() {
        return jobFound;
    }

    /** Parses the method's annotations and adds any errors to {@code problems}. */
    AnnotatedMethod read(Method method, Class<?> targetClass, List<String> problems) {
        int initialProblemCount = problems.size();
        List<WithLock> lockAnnotations = Objects.requireNonNullElse(
                AnnotationAttributes.findOrReportConflict(() -> DeclaredLock.findAnnotations(method), problems),
                List.of());
        AtomicOperation operationAnnotation =
                AnnotationAttributes.findAnnotation(method, AtomicOperation.class, problems);
        LeaderOnly leaderOnly = AnnotationAttributes.findAnnotation(method, LeaderOnly.class, problems);
        if (lockAnnotations.isEmpty() && operationAnnotation == null && leaderOnly == null) {
            if (problems.size() == initialProblemCount) {
                problems.add("the method is not annotated.");
            }
            return new AnnotatedMethod(null, null, null, null, null);
        }
        String violation = ReturnType.findProblem(method);
        if (violation != null) {
            problems.add(violation + ".");
        }
        var described = SingletonSupplier.of(() -> fencing.get().describeUse(method, targetClass));
        // A coroutine and a publisher take no part in the transaction of their thread
        boolean isBlocking = !Signatures.isCoroutine(method)
                && !ReturnType.of(method, targetClass).isPublisher();
        Supplier<@Nullable Object> use = () -> isBlocking ? described.obtain().get() : null;
        var lockAttributes = new AnnotationAttributes(beans, method, targetClass, new ArrayList<>());
        LockedMethod lock = lockAnnotations.isEmpty()
                ? null
                : LockedMethod.read(lockAnnotations, lockAttributes, configuredLocks, locks, use);
        JobMethod job = lock == null ? null : JobMethod.read(lock, lockAttributes, scheduledCalls);
        if (job != null) {
            jobFound = true;
        }
        var operationAttributes = new AnnotationAttributes(beans, method, targetClass, new ArrayList<>());
        OperationMethod operation = operationAnnotation == null
                ? null
                : OperationMethod.read(operationAnnotation, operationAttributes, lock, durableMethods, executor);
        var leaderAttributes = new AnnotationAttributes(beans, method, targetClass, new ArrayList<>());
        LeaderMethod leader =
                leaderOnly == null ? null : LeaderMethod.read(leaderOnly, leaderAttributes, coordinator, use);

        boolean hasMultipleAnnotations = Stream.of(lock, operationAnnotation, leaderOnly)
                        .filter(Objects::nonNull)
                        .count()
                > 1;
        BiConsumer<String, AnnotationAttributes> report = (prefix, source) ->
                source.problems().forEach(problem -> problems.add(hasMultipleAnnotations ? prefix + problem : problem));
        report.accept("@WithLock: ", lockAttributes);
        report.accept("@AtomicOperation: ", operationAttributes);
        report.accept("@LeaderOnly: ", leaderAttributes);
        OperationGraph.Declaration declaration = operation == null ? null : operation.declaration();
        return problems.size() == initialProblemCount
                ? new AnnotatedMethod(lock, operation, leader, job, declaration)
                : new AnnotatedMethod(null, null, null, null, declaration);
    }

    /** Whether the class may have an intercepted method. */
    public static boolean isCandidate(Class<?> type) {
        return AnnotationIndex.contains(type, INTERCEPTED_ANNOTATIONS);
    }

    static boolean isIntercepted(Method method) {
        return AnnotationIndex.isPresent(method, INTERCEPTED_ANNOTATIONS);
    }
}

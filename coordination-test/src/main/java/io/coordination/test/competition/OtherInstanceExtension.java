package io.coordination.test.competition;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Lets the other instance compete with the code under test, and resets it when the test ends. */
final class OtherInstanceExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(OtherInstanceExtension.class);
    private static final String SPRING_PACKAGE_PREFIX = "org.springframework.";

    @Override
    public void beforeEach(ExtensionContext context) {
        getOrCreate(OtherInstance.class, context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        getOrCreate(OtherInstance.class, context).reset();
    }

    /**
     * Returns whether this extension resolves the parameter. In a Spring test, Spring resolves constructor parameters,
     * annotated parameters, and all types except {@link OtherInstance}.
     */
    @Override
    public boolean supportsParameter(ParameterContext parameterContext, ExtensionContext context) {
        Parameter parameter = parameterContext.getParameter();
        if (!isSpringTest(context)) {
            return parameter.getType() == OtherInstance.class || parameter.getType() == DistributedLockManager.class;
        }
        return parameter.getType() == OtherInstance.class
                && !(parameter.getDeclaringExecutable() instanceof Constructor)
                && Arrays.stream(parameter.getAnnotations())
                        .noneMatch(annotation ->
                                annotation.annotationType().getName().startsWith(SPRING_PACKAGE_PREFIX));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return getOrCreate(parameter.getParameter().getType(), context);
    }

    /**
     * Returns the object of the given type. It is created once per test, unless the test class already has one. With
     * Spring, it is shared by all tests of an application context.
     */
    private static <T> T getOrCreate(Class<T> type, ExtensionContext context) {
        Store store = context.getStore(NAMESPACE);
        if (store.get(OtherInstance.class) == null) {
            if (isSpringTest(context)) {
                store.put(OtherInstance.class, OtherInstanceConfiguration.otherInstance(context));
            } else {
                CompetingLeaseStore leaseStore = new CompetingLeaseStore(Monitor.DEFAULT_TIMEOUT);
                LockRecorder recorder = new LockRecorder(Monitor.DEFAULT_TIMEOUT);
                DistributedLockManager locks = new LockManagerBuilder()
                        .nodeId("application")
                        .store(leaseStore)
                        .observer(recorder)
                        .build();
                store.put(OtherInstance.class, new OtherInstance(leaseStore, recorder, () -> null));
                // Closed together with the extension store.
                store.put(DistributedLockManager.class, FailFastInvocationHandler.decorate(locks, leaseStore));
            }
        }
        return Objects.requireNonNull(store.get(type, type));
    }

    private static boolean isSpringTest(ExtensionContext context) {
        for (Class<?> type = context.getRequiredTestClass(); type != null; type = type.getEnclosingClass()) {
            boolean hasSpringExtension = AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class).stream()
                    .flatMap(annotation -> Arrays.stream(annotation.value()))
                    .anyMatch(extension -> extension.getName().startsWith(SPRING_PACKAGE_PREFIX));
            if (hasSpringExtension) {
                return true;
            }
        }
        return false;
    }
}

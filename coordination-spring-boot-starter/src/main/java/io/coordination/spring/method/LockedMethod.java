package io.coordination.spring.method;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * A method with {@code @WithLock}.
 *
 * @param method of the target class
 * @param key the resource that a call locks
 * @param locks looked up at the first call
 */
record LockedMethod(
        Method method,
        String name,
        Function<MethodInvocation, Resource> key,
        LockOptions options,
        WhenBusy whenBusy,
        OnStoreFailure onStoreFailure,
        ReturnType result,
        Supplier<DistributedLockManager> locks) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    Resource resource(MethodInvocation invocation) {
        return key.apply(invocation);
    }

    /** Whether a call that finds the lock busy may still run later. */
    boolean waits() {
        return !skips() && !Duration.ZERO.equals(options.waitAtMost());
    }

    boolean skips() {
        return whenBusy == WhenBusy.SKIP;
    }

    /** Whether to skip a call that was refused its lock. Logs each skipped call. */
    boolean skips(LockNotAcquiredException refused) {
        boolean isSkipped = switch (refused.reason()) {
            case BUSY -> skips();
            case STORE_UNAVAILABLE -> onStoreFailure == OnStoreFailure.SKIP;
            case FULL, SHUT_DOWN -> false;
        };
        if (isSkipped && refused.reason() == Reason.BUSY) {
            log.debug("{} was skipped: others hold the lock {}", method, refused.resource());
        } else if (isSkipped) {
            log.warn("{} was skipped: {}", method, refused.getMessage());
        }
        return isSkipped;
    }

    /** Reads {@code @WithLock}. */
    record Reader(
            ConfiguredLocks configured,
            AnnotationTexts texts,
            CallExpressions expressions,
            Supplier<DistributedLockManager> locks) {

        /** Null if something is wrong, which is added to {@code problems}. */
        @Nullable
        LockedMethod read(WithLock annotation, Method method, Class<?> targetClass, List<String> problems) {
            int before = problems.size();
            String name = name(annotation, method, problems);
            Function<MethodInvocation, Resource> key = key(annotation, name, method, targetClass, problems);
            AnnotationAttributes attributes = new AnnotationAttributes(texts, problems);
            LockSettings settings = configured.settings(name, settings(annotation, attributes));
            LockOptions options = options(name, settings, problems);
            WhenBusy whenBusy = settings.whenBusy() == null ? WhenBusy.FAIL : settings.whenBusy();
            OnStoreFailure onStoreFailure =
                    settings.onStoreFailure() == null ? OnStoreFailure.FAIL : settings.onStoreFailure();
            ReturnType result = ReturnType.of(method, targetClass);
            if (!result.canSkip() && ReturnType.objectionTo(method) == null) {
                checkSkips("whenBusy", whenBusy == WhenBusy.SKIP, method, problems);
                checkSkips("onStoreFailure", onStoreFailure == OnStoreFailure.SKIP, method, problems);
            }
            if (onStoreFailure == OnStoreFailure.PROCEED && !mayProceed(method, result)) {
                problems.add(
                        "onStoreFailure: an operation, a Mono or a Flux does not run without its lock. Set onStoreFailure to"
                                + " FAIL or SKIP on the method.");
            }
            if (key == null || problems.size() > before) {
                return null;
            }
            return new LockedMethod(method, name, key, options, whenBusy, onStoreFailure, result, locks);
        }

        private static LockSettings settings(WithLock annotation, AnnotationAttributes attributes) {
            LockOptions any = LockOptions.defaults();
            return new LockSettings(
                    attributes.duration("lease", annotation.lease(), any::withLease),
                    attributes.duration("waitAtMost", annotation.waitAtMost(), any::withWaitAtMost),
                    attributes.duration("retryInterval", annotation.retryInterval(), any::withRetryInterval),
                    attributes.number("maxRetries", annotation.maxRetries(), any::withMaxRetries),
                    attributes.duration("maximumHold", annotation.maximumHold(), any::withMaximumHold),
                    attributes.single("onLost", annotation.onLost()),
                    attributes.single("renew", annotation.renew()),
                    attributes.duration("minimumHold", annotation.minimumHold(), any::withMinimumHold),
                    attributes.single("whenBusy", annotation.whenBusy()),
                    attributes.single("onStoreFailure", annotation.onStoreFailure()));
        }

        private static void checkSkips(String attribute, boolean skips, Method method, List<String> problems) {
            if (skips) {
                problems.add("a skipped call has no value for its return type, which is "
                        + method.getReturnType().getSimpleName()
                        + ". Return void, Optional, Mono, Flux, or a CompletionStage of Void or Optional, or set "
                        + attribute
                        + " to FAIL on the method.");
            }
        }

        private static boolean mayProceed(Method method, ReturnType result) {
            return result != ReturnType.MONO
                    && result != ReturnType.FLUX
                    && !AnnotatedElementUtils.hasAnnotation(method, AtomicOperation.class);
        }

        private @Nullable Function<MethodInvocation, Resource> key(
                WithLock annotation, String name, Method method, Class<?> targetClass, List<String> problems) {
            Resource single = resource(name, problems);
            if (annotation.key().isBlank()) {
                return invocation -> single;
            }
            CallExpression key = expressions.read(
                    ExpressionText.ofLock("key", name, annotation.key()), method, targetClass, problems);
            return key == null ? null : invocation -> Resource.of(name, key.text(invocation));
        }

        private String name(WithLock annotation, Method method, List<String> problems) {
            if (annotation.name().isEmpty()) {
                return MethodNames.name(method);
            }
            expressions.checkName(annotation.name(), method, problems);
            return texts.resolve("name", annotation.name(), problems);
        }

        /** A bad name is added to {@code problems}. */
        private static Resource resource(String name, List<String> problems) {
            try {
                return Resource.named(name);
            } catch (IllegalArgumentException invalid) {
                problems.add(String.valueOf(invalid.getMessage()));
                return Resource.named("invalid");
            }
        }

        private static LockOptions options(String name, LockSettings settings, List<String> problems) {
            try {
                return settings.over(LockOptions.defaults());
            } catch (IllegalArgumentException invalid) {
                problems.add("the settings of coordination.locks for \"" + name + "\": " + invalid.getMessage());
                return LockOptions.defaults();
            }
        }
    }
}

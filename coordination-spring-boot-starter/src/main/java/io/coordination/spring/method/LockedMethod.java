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
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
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

    /** The result must not be used if {@code attributes} has problems afterwards. */
    static LockedMethod read(
            WithLock annotation,
            AnnotationAttributes attributes,
            ConfiguredLocks configured,
            Supplier<DistributedLockManager> locks) {
        Method method = attributes.method();
        attributes.checkName(annotation.name());
        String name =
                annotation.name().isEmpty() ? MethodNames.name(method) : attributes.resolve("name", annotation.name());
        Function<MethodInvocation, Resource> key = key(annotation, name, attributes);
        LockSettings settings = configured.settings(name, settings(annotation, attributes));
        LockOptions options = attributes.create(
                "the settings of coordination.locks for \"" + name + "\": ",
                () -> settings.over(LockOptions.defaults()));
        LockedMethod read = new LockedMethod(
                method,
                name,
                key,
                Objects.requireNonNullElse(options, LockOptions.defaults()),
                Objects.requireNonNullElse(settings.whenBusy(), WhenBusy.FAIL),
                Objects.requireNonNullElse(settings.onStoreFailure(), OnStoreFailure.FAIL),
                ReturnType.of(method, attributes.targetClass()),
                locks);
        read.checkPolicies(attributes.problems());
        return read;
    }

    private static Function<MethodInvocation, Resource> key(
            WithLock annotation, String name, AnnotationAttributes attributes) {
        Resource single = attributes.create("", () -> Resource.named(name));
        CallExpression key = CallExpression.read("key", "lock \"" + name + "\"", annotation.key(), attributes);
        return key == null
                ? invocation -> Objects.requireNonNull(single)
                : invocation -> Resource.of(name, key.text(invocation));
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
                attributes.single("onStoreFailure", annotation.onStoreFailure()),
                attributes.valid("permits", annotation.permits(), any::withPermits));
    }

    private void checkPolicies(List<String> problems) {
        if (skips()) {
            checkCanSkip("whenBusy", problems);
        }
        if (onStoreFailure == OnStoreFailure.SKIP) {
            checkCanSkip("onStoreFailure", problems);
        }
        if (onStoreFailure == OnStoreFailure.PROCEED
                && (result.isPublisher() || AnnotatedElementUtils.hasAnnotation(method, AtomicOperation.class))) {
            problems.add("onStoreFailure: an operation, a Mono or a Flux does not run without its lock."
                    + " Set onStoreFailure to FAIL or SKIP on the method.");
        }
    }

    private void checkCanSkip(String attribute, List<String> problems) {
        if (!result.canSkip() && ReturnType.objectionTo(method) == null) {
            problems.add("a skipped call has no value for its return type, which is "
                    + method.getReturnType().getSimpleName()
                    + ". Return void, Optional, Mono, Flux, or a CompletionStage of Void or Optional, or set "
                    + attribute + " to FAIL on the method.");
        }
    }
}

package io.coordination.spring.internal.lock;

import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.CallExpression;
import io.coordination.spring.internal.annotation.ExpressionText;
import io.coordination.spring.internal.annotation.MethodNames;
import io.coordination.spring.method.ConfiguredLocks;
import io.coordination.spring.method.LockSettings;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationConfigurationException;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * One {@code @WithLock} annotation of a method, merged with the settings for its name.
 *
 * @param key the key expression, or null if the name identifies a single lock
 * @param condition null if every call takes the lock
 * @param isSchedulerLock whether the annotation is a {@code @SchedulerLock}
 * @param requiresFencing whether fencing is set for this lock, rather than for all locks
 */
public record DeclaredLock(
        String name,
        boolean hasDefaultName,
        @Nullable CallExpression key,
        @Nullable CallExpression condition,
        LockOptions options,
        WhenBusy whenBusy,
        OnStoreFailure onStoreFailure,
        boolean isSchedulerLock,
        boolean requiresFencing) {

    /** Returns the resources for a call. The result is empty if the key evaluates to an empty collection. */
    List<Resource> resources(MethodInvocation invocation) {
        if (key == null) {
            return List.of(Resource.named(name));
        }
        List<String> keys = key.evaluateKeys(invocation);
        List<Resource> resources = new ArrayList<>(keys.size());
        for (String value : keys) {
            resources.add(Resource.of(name, value));
        }
        return resources;
    }

    /**
     * Finds the annotations on the nearest declaration of the method that has any, including repeated annotations and
     * meta-annotations.
     *
     * @throws AnnotationConfigurationException if an annotation is inconsistent
     */
    public static List<WithLock> findAnnotations(Method method) {
        List<MergedAnnotation<WithLock>> candidates =
                MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).stream(WithLock.class)
                        .toList();
        List<WithLock> nearest = candidates.stream()
                .filter(candidate ->
                        candidate.getAggregateIndex() == candidates.get(0).getAggregateIndex())
                .map(MergedAnnotation::synthesize)
                .distinct()
                .toList();
        // Spring prefers an inherited direct annotation to a composed one. Keep that rule, so that instances running
        // different versions choose the same lock.
        WithLock preferred =
                nearest.size() == 1 ? AnnotatedElementUtils.findMergedAnnotation(method, WithLock.class) : null;
        return preferred == null ? nearest : List.of(preferred);
    }

    /** Reads the annotation. The result must not be used if {@code attributes} reports problems afterwards. */
    static DeclaredLock read(WithLock annotation, AnnotationAttributes attributes, ConfiguredLocks configuredLocks) {
        attributes.checkName(annotation.name());
        boolean hasDefaultName = annotation.name().isEmpty();
        String name = hasDefaultName
                ? MethodNames.defaultName(attributes.method())
                : attributes.resolve("name", annotation.name());
        // Validates the lock name
        attributes.tryCreate("", () -> Resource.named(name));
        CallExpression key = CallExpression.read("key", "lock \"" + name + "\"", annotation.key(), attributes);
        LockSettings annotated = readSettings(annotation, attributes);
        boolean isSchedulerLock = MergedAnnotations.from(attributes.method(), SearchStrategy.TYPE_HIERARCHY).stream(
                        WithLock.class)
                .anyMatch(candidate -> candidate.getMetaTypes().contains(SchedulerLock.class)
                        && annotation.equals(candidate.synthesize()));
        LockSettings settings = isSchedulerLock
                ? configuredLocks.resolveJobSettings(name, annotated)
                : configuredLocks.resolveSettings(name, annotated);
        LockOptions own = configuredLocks.ownSettings(name, annotated).options();
        return new DeclaredLock(
                name,
                hasDefaultName,
                key,
                CallExpression.read(
                        ExpressionText.CONDITION, "lock \"" + name + "\"", annotation.condition(), attributes),
                settings.options(),
                Objects.requireNonNullElse(settings.whenBusy(), WhenBusy.FAIL),
                Objects.requireNonNullElse(settings.onStoreFailure(), OnStoreFailure.FAIL),
                isSchedulerLock,
                own.orElse(LockOptions.defaults().withFenced(false)).fenced());
    }

    private static LockSettings readSettings(WithLock annotation, AnnotationAttributes attributes) {
        LockOptions defaults = LockOptions.defaults();
        return LockSettings.of(
                attributes.readDuration("lease", annotation.lease(), defaults::withLease),
                attributes.readDuration("waitAtMost", annotation.waitAtMost(), defaults::withWaitAtMost),
                attributes.readDuration("retryInterval", annotation.retryInterval(), defaults::withRetryInterval),
                attributes.readNumber("maxRetries", annotation.maxRetries(), defaults::withMaxRetries),
                attributes.readDuration("maximumHold", annotation.maximumHold(), defaults::withMaximumHold),
                attributes.readSingleValue("onLost", annotation.onLost()),
                attributes.readSingleValue("renew", annotation.renew()),
                attributes.readDuration("minimumHold", annotation.minimumHold(), defaults::withMinimumHold),
                attributes.readSingleValue("whenBusy", annotation.whenBusy()),
                attributes.readSingleValue("onStoreFailure", annotation.onStoreFailure()),
                attributes.validate("permits", annotation.permits(), defaults::withPermits),
                attributes.readSingleValue("fenced", annotation.fenced()));
    }
}

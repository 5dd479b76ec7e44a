package io.coordination.spring.internal.advice;

import io.coordination.spring.internal.annotation.MethodNames;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns about a bean that calls its own annotated method, because such a call bypasses the proxy. */
final class SelfInvocations {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** A lock with the texts of its expressions, which are empty if the annotation has none. */
    public record Lock(String name, String key, String condition) {}

    /**
     * The locks, leader group and operation that the proxy applies to a call of a method.
     *
     * @param leaderGroup null without {@code @LeaderOnly}
     * @param rollbacks the methods that may run under the same locks, to undo the call
     */
    public record Annotations(
            Set<Lock> locks, @Nullable String leaderGroup, boolean isOperation, List<Method> rollbacks) {

        private static final Annotations NONE = new Annotations(Set.of(), null, false, List.of());

        /** Returns what a direct call from such a method lacks, or null if the caller provides everything. */
        @Nullable
        String findLossIn(Annotations caller) {
            if (isOperation) {
                return "it does not run as an operation and is not rolled back";
            }
            if (!locks.stream()
                    .allMatch(lock ->
                            caller.locks.contains(lock) || caller.locks.contains(new Lock(lock.name, lock.key, "")))) {
                return "it takes no lock";
            }
            return leaderGroup == null || leaderGroup.equals(caller.leaderGroup)
                    ? null
                    : "it also runs on instances that are not the leader";
        }
    }

    private SelfInvocations() {}

    /** Never throws an exception, because this is only advice. */
    public static void warn(Class<?> type, Map<Method, Annotations> annotated) {
        try {
            check(type, annotated);
        } catch (RuntimeException | LinkageError failure) {
            log.debug("Could not look for calls that {} makes to itself", type.getName(), failure);
        }
    }

    private static void check(Class<?> type, Map<Method, Annotations> annotated) {
        Map<String, Method> targets = new HashMap<>();
        Map<String, Annotations> provided = new HashMap<>();
        annotated.forEach((method, annotations) -> {
            targets.put(CallsOnThis.signatureOf(method), method);
            provided.put(CallsOnThis.signatureOf(method), annotations);
            annotations
                    .rollbacks()
                    .forEach(rollback -> provided.putIfAbsent(CallsOnThis.signatureOf(rollback), annotations));
        });
        CallsOnThis calls = new CallsOnThis(type, targets.keySet());
        findEntryPoints(calls.hierarchy).forEach((signature, caller) -> {
            for (String called : calls.findFrom(caller)) {
                Method target = Objects.requireNonNull(targets.get(called));
                String loss = called.equals(signature)
                        ? null
                        : Objects.requireNonNull(annotated.get(target))
                                .findLossIn(provided.getOrDefault(signature, Annotations.NONE));
                if (loss != null) {
                    log.warn(
                            "{} calls {} on the same object. That call bypasses Spring's proxy, so {}. Move the called method to another bean, call it through a @Lazy reference to this bean, or give the calling method the same annotation.",
                            MethodNames.describe(caller, type),
                            MethodNames.describe(target, type),
                            loss);
                }
            }
        });
    }

    /** Returns the methods that other code can call, by signature. Spring calls private ones that have annotations. */
    private static Map<String, Method> findEntryPoints(List<Class<?>> hierarchy) {
        Map<String, Method> methods = new TreeMap<>();
        hierarchy.stream()
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .forEach(method -> methods.putIfAbsent(CallsOnThis.signatureOf(method), method));
        methods.values()
                .removeIf(method -> method.isSynthetic()
                        || Modifier.isStatic(method.getModifiers())
                        || Modifier.isPrivate(method.getModifiers()) && method.getAnnotations().length == 0);
        return methods;
    }
}

package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * The kind of result that an annotated method returns. It determines how long the lock is held and what a skipped call
 * returns.
 */
public enum ReturnType {
    /** Any other value. A skipped call has nothing to return. */
    VALUE,
    /** No value, or a nullable Kotlin type. */
    NOTHING,
    OPTIONAL,
    STAGE,
    STAGE_OF_NOTHING,
    STAGE_OF_OPTIONAL,
    MONO,
    /** A Flux or a Kotlin Flow. */
    FLUX;

    public static final boolean REACTOR_PRESENT =
            ClassUtils.isPresent("reactor.core.publisher.Mono", ReturnType.class.getClassLoader());

    public static ReturnType of(Method method, Class<?> targetClass) {
        ResolvableType type = Signatures.isSuspending(method)
                ? ResolvableType.forType(
                        GenericTypeResolver.resolveType(Signatures.genericReturnType(method), targetClass))
                : ResolvableType.forMethodReturnType(method, targetClass);
        Class<?> raw = type.resolve(Signatures.returnType(method));
        if (raw == void.class) {
            return NOTHING;
        }
        if (raw == Optional.class) {
            return OPTIONAL;
        }
        if (raw == CompletionStage.class || raw == CompletableFuture.class) {
            Class<?> value = type.getGeneric(0).resolve(Object.class);
            if (value == Void.class) {
                return STAGE_OF_NOTHING;
            }
            return value == Optional.class ? STAGE_OF_OPTIONAL : STAGE;
        }
        if (Signatures.isFlow(raw)) {
            return FLUX;
        }
        return switch (raw.getName()) {
            case "reactor.core.publisher.Mono" -> MONO;
            case "reactor.core.publisher.Flux" -> FLUX;
            default -> Signatures.isNullable(method) ? NOTHING : VALUE;
        };
    }

    public boolean isStage() {
        return this == STAGE || this == STAGE_OF_NOTHING || this == STAGE_OF_OPTIONAL;
    }

    public boolean isPublisher() {
        return this == MONO || this == FLUX;
    }

    public boolean canSkip() {
        return this != VALUE && this != STAGE;
    }

    /** Returns the result of a skipped call. A Mono or Flux is skipped on subscription. */
    public @Nullable Object skippedResult() {
        return switch (this) {
            case OPTIONAL -> Optional.empty();
            case STAGE_OF_NOTHING -> CompletableFuture.completedFuture(null);
            case STAGE_OF_OPTIONAL -> CompletableFuture.completedFuture(Optional.empty());
            case NOTHING, VALUE, STAGE, MONO, FLUX -> null;
        };
    }

    /** Returns the reason why the method's completion cannot be tracked through its result, or null if it can. */
    public static @Nullable String findProblem(Method method) {
        Class<?> type = Signatures.returnType(method);
        if (Signatures.isCoroutine(method)) {
            return findCoroutineProblem(type);
        }
        if (type == CompletionStage.class || type == CompletableFuture.class) {
            return null;
        }
        if (Future.class.isAssignableFrom(type) || CompletionStage.class.isAssignableFrom(type)) {
            return "it returns " + type.getSimpleName()
                    + ", whose completion cannot be tracked. Return CompletableFuture or CompletionStage";
        }
        if (REACTOR_PRESENT && Publishers.isOtherThanMonoOrFlux(type)) {
            return "it returns " + type.getSimpleName()
                    + ", whose subscriptions cannot be tracked. Return Mono or Flux";
        }
        return null;
    }

    private static @Nullable String findCoroutineProblem(Class<?> type) {
        String supportProblem = Signatures.findCoroutineSupportProblem();
        if (supportProblem != null || Signatures.isFlow(type)) {
            return supportProblem;
        }
        return Future.class.isAssignableFrom(type)
                        || CompletionStage.class.isAssignableFrom(type)
                        || Publishers.isReactive(type)
                ? "it suspends and returns " + type.getSimpleName()
                        + ", whose work continues after the function has returned. Await it in the function"
                : null;
    }
}

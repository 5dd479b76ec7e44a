package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Describes methods as they are declared in source code. In bytecode, a suspending Kotlin function has an additional
 * parameter, which also carries its return type.
 */
public final class Signatures {

    private static final String FLOW_CLASS_NAME = "kotlinx.coroutines.flow.Flow";

    /** Spring needs both libraries to call a suspending function. */
    private static final boolean HAS_COROUTINES = Stream.of(
                    "kotlinx.coroutines.reactor.MonoKt", "kotlin.reflect.full.KCallables")
            .allMatch(name -> ClassUtils.isPresent(name, Signatures.class.getClassLoader()));

    private Signatures() {}

    public static boolean isSuspending(Method method) {
        return KotlinDetector.isSuspendingFunction(method);
    }

    /** Whether the method's work runs in a coroutine. */
    public static boolean isCoroutine(Method method) {
        return isSuspending(method) || isFlow(method.getReturnType());
    }

    public static boolean isFlow(Class<?> type) {
        return type.getName().equals(FLOW_CLASS_NAME);
    }

    /** Returns the reason why coroutines are not supported, or null if they are. */
    public static @Nullable String findCoroutineSupportProblem() {
        return HAS_COROUTINES
                ? null
                : "coroutines need two libraries. Add org.jetbrains.kotlinx:kotlinx-coroutines-reactor and org.jetbrains.kotlin:kotlin-reflect";
    }

    public static int parameterCount(Method method) {
        return method.getParameterCount() - (isSuspending(method) ? 1 : 0);
    }

    public static List<Class<?>> parameterTypes(Method method) {
        return List.of(method.getParameterTypes()).subList(0, parameterCount(method));
    }

    public static Type genericReturnType(Method method) {
        if (!isSuspending(method)) {
            return method.getGenericReturnType();
        }
        Type continuation = method.getGenericParameterTypes()[parameterCount(method)];
        Type result = continuation instanceof ParameterizedType parameterized
                ? parameterized.getActualTypeArguments()[0]
                : Object.class;
        if (result instanceof WildcardType wildcard) {
            result = wildcard.getLowerBounds().length > 0 ? wildcard.getLowerBounds()[0] : Object.class;
        }
        return result.getTypeName().equals("kotlin.Unit") ? void.class : result;
    }

    public static Class<?> returnType(Method method) {
        return isSuspending(method)
                ? ResolvableType.forType(genericReturnType(method)).toClass()
                : method.getReturnType();
    }

    /** Whether a Kotlin function may return null. */
    static boolean isNullable(Method method) {
        return KotlinDetector.isKotlinType(method.getDeclaringClass()) && new MethodParameter(method, -1).isOptional();
    }

    /**
     * Whether the method has the given name in source code. Kotlin appends a suffix to the name of a function that is
     * internal or has value classes in its signature.
     */
    public static boolean hasName(Method method, String name) {
        String compiledName = method.getName();
        return compiledName.equals(name)
                || (KotlinDetector.isKotlinType(method.getDeclaringClass())
                        && (compiledName.startsWith(name + "-")
                                || (compiledName.startsWith(name + "$") && !Modifier.isStatic(method.getModifiers()))));
    }
}

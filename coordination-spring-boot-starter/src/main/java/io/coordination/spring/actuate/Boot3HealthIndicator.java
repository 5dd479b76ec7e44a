package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.spring.internal.monitoring.DataFilter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * The counterpart of {@link CoordinationHealthIndicator} for Spring Boot 3. The health types of both generations come
 * in one Maven artifact, so only the Spring Boot 4 types are available at compile time. This class uses the Spring Boot
 * 3 types through reflection.
 *
 * @hidden
 */
@Internal
public final class Boot3HealthIndicator implements InvocationHandler {

    /** The name of the interface that the indicator implements. */
    public static final String TYPE = "org.springframework.boot.actuate.health.HealthIndicator";

    private static final String BUILDER = "org.springframework.boot.actuate.health.Health$Builder";

    /** The names of the types whose methods are called through reflection. */
    public static final List<String> REFLECTED = List.of(TYPE, BUILDER);

    private static final Logger log = LoggerFactory.getLogger(Boot3HealthIndicator.class);

    private final HealthCheck check;
    private final Class<?> builderType = resolve(BUILDER);

    private Boot3HealthIndicator(HealthCheck check) {
        this.check = check;
    }

    /** {@return the interface that the indicator implements} */
    public static Class<?> type() {
        return resolve(TYPE);
    }

    /** {@return an instance of {@link #type()}} */
    public static Object of(Diagnosis diagnosis) {
        return of(() -> diagnosis, DataFilter.SHOW);
    }

    /** {@return an instance of {@link #type()} that gets a new diagnosis for each check} */
    public static Object of(Supplier<Diagnosis> diagnoses, DataFilter filter) {
        Class<?> type = type();
        HealthCheck check = new HealthCheck(diagnoses, filter);
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Boot3HealthIndicator(check));
    }

    private static Class<?> resolve(String name) {
        return ClassUtils.resolveClassName(name, Boot3HealthIndicator.class.getClassLoader());
    }

    @Override
    public Object invoke(Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "health" -> health();
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> hashCode();
            case "toString" -> toString();
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    }

    private Object health() throws ReflectiveOperationException {
        Object builder = builderType.getConstructor().newInstance();
        try {
            HealthCheck.Result result = check.run();
            builderType.getMethod("status", String.class).invoke(builder, result.status());
            builderType.getMethod("withDetails", Map.class).invoke(builder, result.details());
        } catch (RuntimeException failure) {
            log.warn(HealthCheck.FAILURE_MESSAGE, failure);
            builderType.getMethod("down", Throwable.class).invoke(builder, failure);
        }
        return builderType.getMethod("build").invoke(builder);
    }
}

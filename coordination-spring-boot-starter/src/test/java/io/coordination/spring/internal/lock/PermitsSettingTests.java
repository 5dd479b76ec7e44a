package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Mono;

class PermitsSettingTests {
    private static final Map<String, Integer> REQUESTED_PERMITS = new ConcurrentHashMap<>();

    @Test
    void annotationSetsPermitsForEveryKindOfMethod() {
        recordingRunner(Exports.class).run(app -> {
            callAll(app.getBean(Exports.class));

            assertThat(REQUESTED_PERMITS).isEqualTo(Map.of("blocking", 5, "reactive", 5, "operation", 5, "", 1));
        });
    }

    @Test
    void propertyOverridesAnnotationAndProgrammaticCalls() {
        recordingRunner(Exports.class)
                .withPropertyValues("coordination.locks.names.exports.permits=7")
                .run(app -> {
                    callAll(app.getBean(Exports.class));
                    app.getBean(DistributedLockManager.class).run(Resource.of("exports", "code"), lease -> {});

                    assertThat(REQUESTED_PERMITS)
                            .isEqualTo(Map.of("blocking", 7, "reactive", 7, "operation", 7, "code", 7, "", 1));
                });
    }

    @Test
    void invalidAndConflictingPermitsAreReportedTogether() {
        recordingRunner(Exports.class, Imports.class, InvalidPermits.class)
                .run(app -> assertThat(app)
                        .getFailure()
                        .hasMessageContainingAll(
                                "from 1 to 1000, but was 0",
                                "from 1 to 1000, but was -1",
                                "from 1 to 1000, but was 1001",
                                "the lock \"exports\" has permits = 1 here, but permits = 5 on bean",
                                "Imports.run()"));
    }

    @Test
    void propertyResolvesConflictingPermits() {
        recordingRunner(Exports.class, Imports.class)
                .withPropertyValues("coordination.locks.names.exports.permits=2")
                .run(app -> assertThat(app).hasNotFailed());
    }

    @Test
    void invalidPropertyFailsStartup() {
        LockContext.with()
                .withPropertyValues("coordination.locks.names.exports.permits=0")
                .run(app -> assertThat(app)
                        .getFailure()
                        .hasStackTraceContaining("locks.names[exports].permits")
                        .hasStackTraceContaining("from 1 to 1000, but was 0"));
    }

    private static void callAll(Exports exports) {
        REQUESTED_PERMITS.clear();
        exports.blocking();
        exports.reactive().block();
        exports.operation();
        exports.other();
    }

    private static ApplicationContextRunner recordingRunner(Class<?>... beans) {
        return LockContext.with(beans)
                .withConfiguration(AutoConfigurations.of(CoordinationOperationsAutoConfiguration.class))
                .withUserConfiguration(PermitsRecorder.class);
    }

    /**
     * Records the requested permits. It wraps the lock manager as an application might, with a proxy that runs the
     * default methods itself.
     */
    static class PermitsRecorder implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof DistributedLockManager)) {
                return bean;
            }
            return Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {DistributedLockManager.class},
                    (proxy, method, arguments) -> {
                        if (method.getParameterCount() > 1
                                && arguments[0] instanceof Resource resource
                                && arguments[1] instanceof LockOptions options) {
                            REQUESTED_PERMITS.put(resource.key(), options.permits());
                        }
                        return method.isDefault()
                                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                : method.invoke(bean, arguments);
                    });
        }
    }

    static class Exports {
        @WithLock(name = "exports", key = "methodName", permits = 5)
        void blocking() {}

        @WithLock(name = "exports", key = "methodName", permits = 5)
        Mono<String> reactive() {
            return Mono.just("done");
        }

        @AtomicOperation
        @WithLock(name = "exports", key = "methodName", permits = 5)
        void operation() {}

        @WithLock("other")
        void other() {}
    }

    static class Imports {
        @WithLock("exports")
        void run() {}
    }

    static class InvalidPermits {
        @WithLock(permits = 0)
        void none() {}

        @WithLock(permits = -1)
        void negative() {}

        @WithLock(permits = 1_001)
        void tooMany() {}
    }
}

package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Priority;
import io.coordination.operation.RollbackContext;
import io.coordination.operation.WhenDuplicate;
import io.coordination.spring.internal.advice.AnnotationValidatorTests;
import io.coordination.spring.internal.lock.LockContext;
import io.coordination.spring.method.InvalidAnnotationException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@Tag("integration")
class OperationValidatorTests {

    @Test
    void invalidSettingsAreReported() {
        assertProblems(
                LockContext.with(Settings.class),
                "Settings.unreadable(): timeout = \"soon\" is not a duration",
                "Settings.many(): timeout: timeout must be positive",
                "Settings.many(): retries: retries must be from 0 to 1000, but was -2",
                "Settings.many(): rollbackAttempts: rollbackAttempts must be from 1 to 1000, but was 0",
                "Settings.many(): priority has 2 values",
                "Settings.placeholder(): deadline = \"${no.such.deadline}\"",
                "Settings.namePlaceholder(): name = \"${no.such.name}\"",
                "Settings.blank(): The name of an operation must not be blank",
                "Settings.twoNames(): the annotation has conflicting attributes",
                "Settings.noLimit(): cancelGrace = \"none\" is not a duration",
                "Settings.retriedFlux(): retries: a Flux or Flow cannot be retried",
                "Settings.joinedFlux(): whenDuplicate: a Flux or Flow cannot be joined");
    }

    @Test
    void invalidExpressionsAreReported() {
        assertProblems(
                LockContext.with(Expressions.class),
                "Expressions.unknown(String): id = \"#ordr\" uses the unknown variable #ordr",
                "Expressions.unquoted(String): key = \"order-1\" uses the unknown name order",
                "Expressions.unparsable(String): dependsOn = \"#order.\" is not a SpEL expression",
                "Expressions.colon(String): the name \"a:b\" must not contain a colon",
                "Expressions.both(String): @WithLock: key = \"#lock\" uses the unknown variable #lock",
                "Expressions.both(String): @AtomicOperation: key = \"#turn\" uses the unknown variable #turn");
    }

    @Test
    void unsupportedMethodsAndReturnTypesAreReportedOnce() {
        assertProblems(
                LockContext.with(Unreachable.class),
                "Unreachable.hidden(): a private method",
                "Unreachable.future(): it returns Future, whose completion cannot be tracked",
                "Unreachable.publisher(): it returns Publisher, whose subscriptions cannot be tracked");
    }

    @Test
    void invalidDependenciesAreReported() {
        assertProblems(
                LockContext.with(Dependencies.class),
                "Dependencies.unknown(String): dependsOn = \"pikc\" is not the name of an annotated"
                        + " operation; known operations: Dependencies.unknown, more, pack, pick, without",
                "Dependencies.withoutId(): dependsOn = \"pick\" refers to the operation with that name"
                        + " and the same id, but this operation has no id",
                "Dependencies.more(String): dependsOn = \"without\" refers to the operation with that"
                        + " name and the same id, but that operation has no id",
                "Dependencies.more(String): dependsOn has a blank entry");
    }

    @Test
    void ambiguousExecutorsAreReported() {
        ApplicationContextRunner contextRunner = OperationContexts.with(ValidOperation.class)
                .withBean("imports", AtomicOperationExecutor.class, AtomicOperationExecutor::create);
        assertProblems(
                contextRunner.withBean("exports", AtomicOperationExecutor.class, AtomicOperationExecutor::create),
                "ValidOperation.operation(): cannot determine the executor for this and all other"
                        + " annotated operations, because there are several beans: imports, exports."
                        + " Mark one of them as @Primary.");
        contextRunner
                .withBean(
                        "exports",
                        AtomicOperationExecutor.class,
                        AtomicOperationExecutor::create,
                        definition -> definition.setPrimary(true))
                .run(app -> assertThat(app.getBean(ValidOperation.class).operation())
                        .isEqualTo("done"));
    }

    static class ValidOperation {
        @AtomicOperation
        String operation() {
            return "done";
        }
    }

    @Test
    void dependencyCycleAcrossBeansIsReportedWithItsPath() {
        assertProblems(
                LockContext.with(Cycle.class, RestOfCycle.class),
                "Cycle.first(String): the operation depends on itself: a -> b -> c -> a.",
                "RestOfCycle.self(String): the operation depends on itself: self -> self.");
    }

    @Test
    void invalidRollbackMethodsAreReported() {
        assertProblems(
                LockContext.with(Rollbacks.class),
                "Rollbacks.missing(String): rollback = \"none\" was not found: Rollbacks has no other"
                        + " method of that name. Add one that takes (String), (String, RollbackContext),"
                        + " (String, Throwable), (RollbackContext) or nothing.",
                "Rollbacks.itself(): rollback = \"itself\" was not found",
                "Rollbacks.wrong(String): rollback = \"takesInt\" has incompatible parameters: ",
                "Rollbacks.ambiguous(String): rollback = \"two\" is ambiguous: ",
                "Rollbacks.staticOne(): rollback = \"shared\" is static",
                "Rollbacks.unfollowed(): rollback = \"later\" has an unsupported return type: it returns Future");
    }

    @Test
    void lockAndOperationProblemsAreReportedTogether() {
        assertProblems(
                LockContext.with(Unreachable.class, AnnotationValidatorTests.LazyBean.class, Cycle.class),
                "Unreachable.hidden(): a private method",
                "Unreachable.future(): it returns Future",
                "Unreachable.publisher(): it returns Publisher",
                "LazyBean.closed(): a final method",
                "Cycle.first(String): dependsOn = \"b\" is not the name of an annotated operation");
    }

    @Test
    void validOperationsAreAccepted() {
        assertProblems(LockContext.with(ValidOperations.class));
    }

    @Test
    void executorIsNotCreatedUntilAnOperationIsCalled() {
        LockContext.with(AnnotationValidatorTests.Valid.class, ValidOperations.class)
                .withInitializer(app -> {
                    var beans = (org.springframework.context.support.GenericApplicationContext) app;
                    beans.registerBean("counted", AtomicOperationExecutor.class, () -> {
                        throw new IllegalStateException("created");
                    });
                    beans.getBeanDefinition("counted").setLazyInit(true);
                    assertThat(beans.getBeanDefinition("counted").getRole()).isEqualTo(BeanDefinition.ROLE_APPLICATION);
                })
                .run(app -> assertThat(app.getBean(AnnotationValidatorTests.Valid.class)
                                .run())
                        .isEmpty());
    }

    private static void assertProblems(ApplicationContextRunner runner, String... expected) {
        runner.run(app -> {
            if (expected.length == 0) {
                assertThat(app).hasNotFailed();
                return;
            }
            assertThat(app).hasFailed();
            assertThat(app.getStartupFailure()).isInstanceOf(InvalidAnnotationException.class);
            String message = app.getStartupFailure().getMessage();
            assertThat(message)
                    .contains(Stream.of(expected).map(problem -> "$" + problem).toList());
            assertThat(message.lines().skip(1)).as(message).hasSize(expected.length);
        });
    }

    static class Settings {

        @AtomicOperation(timeout = "soon")
        void unreadable() {}

        @AtomicOperation(
                timeout = "0s",
                retries = -2,
                rollbackAttempts = 0,
                priority = {Priority.HIGH, Priority.LOW})
        void many() {}

        @AtomicOperation(deadline = "${no.such.deadline}", queueTimeout = "${no.such.wait:none}")
        void placeholder() {}

        @AtomicOperation("${no.such.name}")
        void namePlaceholder() {}

        @AtomicOperation(" ")
        void blank() {}

        @AtomicOperation(value = "one", name = "two")
        void twoNames() {}

        @AtomicOperation(cancelGrace = "none", timeout = "none")
        void noLimit() {}

        @AtomicOperation(retries = 1)
        Flux<String> retriedFlux() {
            return Flux.empty();
        }

        @AtomicOperation(whenDuplicate = WhenDuplicate.JOIN)
        Flux<String> joinedFlux() {
            return Flux.empty();
        }
    }

    static class Expressions {

        @AtomicOperation(id = "#ordr")
        void unknown(String order) {}

        @AtomicOperation(key = "order-1")
        void unquoted(String order) {}

        @AtomicOperation(dependsOn = "#order.")
        void unparsable(String order) {}

        @AtomicOperation(name = "a:b", id = "#order")
        void colon(String order) {}

        @WithLock(key = "#lock")
        @AtomicOperation(key = "#turn")
        void both(String order) {}
    }

    static class Unreachable {

        @AtomicOperation
        private void hidden() {}

        @WithLock
        @AtomicOperation
        Future<String> future() {
            return new CompletableFuture<>();
        }

        @AtomicOperation
        Publisher<String> publisher() {
            return Mono.empty();
        }
    }

    static class Dependencies {

        @AtomicOperation(name = "pick", id = "#id")
        void pick(String id) {}

        @AtomicOperation(name = "without")
        void without() {}

        @AtomicOperation(id = "#id", dependsOn = "pikc")
        void unknown(String id) {}

        @AtomicOperation(name = "pack", dependsOn = "pick")
        void withoutId() {}

        @AtomicOperation(
                name = "more",
                id = "#id",
                dependsOn = {"without", "", "pick", "${no.such:pick}", "'pick:' + #id"})
        void more(String id) {}
    }

    static class Cycle {

        @AtomicOperation(name = "a", id = "#id", dependsOn = "b")
        void first(String id) {}
    }

    static class RestOfCycle {

        @AtomicOperation(name = "b", id = "#id", dependsOn = "c")
        void second(String id) {}

        @AtomicOperation(name = "c", id = "#id", dependsOn = "a")
        void third(String id) {}

        @AtomicOperation(name = "into", id = "#id", dependsOn = "a")
        void into(String id) {}

        @AtomicOperation(name = "self", id = "#id", dependsOn = "self")
        void self(String id) {}
    }

    static class Rollbacks {

        @AtomicOperation(rollback = "none")
        void missing(String id) {}

        @AtomicOperation(rollback = "itself")
        void itself() {}

        @AtomicOperation(rollback = "takesInt")
        void wrong(String id) {}

        void takesInt(int id) {}

        void takesInt(String id, Exception failure) {}

        @AtomicOperation(rollback = "two")
        void ambiguous(String id) {}

        void two(String id) {}

        void two(RollbackContext context) {}

        @AtomicOperation(rollback = "shared")
        void staticOne() {}

        static void shared() {}

        @AtomicOperation(rollback = "later")
        void unfollowed() {}

        Future<String> later() {
            return new CompletableFuture<>();
        }
    }

    static class RollbackBase<T> {

        void inheritedUndo(T value, RollbackContext context) {}
    }

    static class ValidOperations extends RollbackBase<String> {

        @AtomicOperation(name = "good:colon")
        void colonWithoutId() {}

        @AtomicOperation(rollback = "inheritedUndo")
        void inheritedRollback(String id) {}

        @AtomicOperation(rollback = "undoStage")
        int primitive(int number) {
            return number;
        }

        private CompletionStage<Void> undoStage(Integer number, Throwable cause) {
            return CompletableFuture.completedFuture(null);
        }

        @AtomicOperation(rollback = "undoMono", timeout = "none", queueTimeout = "10s", deadline = "PT1M")
        Mono<String> mono(List<String> ids) {
            return Mono.empty();
        }

        Mono<Void> undoMono(Iterable<String> ids) {
            return Mono.empty();
        }

        @AtomicOperation(rollback = "undoNothing", dependsOn = "#ids")
        void byId(List<String> ids) {}

        String undoNothing() {
            return "";
        }
    }
}

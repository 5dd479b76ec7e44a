package io.coordination;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.coordination.ProductClasses.CORE;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.time.Clock;
import java.util.Collections;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

/** The rules for the classes of the core. */
abstract class CoreRules {

    @Test
    void dependsOnlyOnJdkSlf4jAndAnnotations() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "javax.crypto..",
                        "javax.net.ssl..",
                        "javax.sql",
                        "org.slf4j..",
                        "org.jspecify..",
                        "com.fasterxml.jackson.annotation",
                        "io.coordination..")
                .check(CORE);
    }

    /** Protocol classes receive their clock, threads and randomness by injection, so that a simulator can run them. */
    @Test
    void onlyRuntimeUsesClocksThreadsAndRandomness() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.coordination.runtime..")
                .should()
                .accessTargetWhere(describe("reads a clock", CoreRules::readsClock))
                .orShould()
                .accessTargetWhere(describe("uses a thread", CoreRules::usesThread))
                .orShould()
                .accessTargetWhere(describe("uses randomness", CoreRules::usesRandomness))
                .orShould()
                .dependOnClassesThat(describe("provide threads or randomness", CoreRules::providesThreadsOrRandomness))
                .check(CORE);
    }

    @Test
    void packagesAreFreeOfCycles() {
        slices().matching("io.coordination.(*)..").should().beFreeOfCycles().check(CORE);
    }

    private static boolean readsClock(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        return owner.isEquivalentTo(System.class) && (name.equals("nanoTime") || name.equals("currentTimeMillis"))
                || owner.isEquivalentTo(Clock.class)
                        && (name.startsWith("system") || name.startsWith("tick") && !name.equals("tick"))
                || owner.getPackageName().startsWith("java.time")
                        && name.equals("now")
                        && !hasParameter(access, Clock.class);
    }

    private static boolean usesThread(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        boolean usesDefaultExecutor = name.equals("orTimeout")
                || name.equals("completeOnTimeout")
                || name.equals("delayedExecutor")
                || name.endsWith("Async") && !hasParameter(access, Executor.class);
        return owner.isAssignableTo(Thread.class)
                || owner.isAssignableTo(CompletableFuture.class) && usesDefaultExecutor;
    }

    private static boolean usesRandomness(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        return (owner.isEquivalentTo(Math.class) || owner.isEquivalentTo(StrictMath.class)) && name.equals("random")
                || owner.isEquivalentTo(UUID.class) && name.equals("randomUUID")
                || owner.isEquivalentTo(RandomGenerator.class) && (name.equals("of") || name.equals("getDefault"))
                || owner.isEquivalentTo(Collections.class)
                        && name.equals("shuffle")
                        && !hasParameter(access, RandomGenerator.class)
                        && !hasParameter(access, java.util.Random.class);
    }

    /** The {@link RandomGenerator} interface is allowed, because randomness is injected through it. */
    private static boolean providesThreadsOrRandomness(JavaClass type) {
        return type.isAssignableTo(RandomGenerator.class) && !type.isEquivalentTo(RandomGenerator.class)
                || type.isEquivalentTo(RandomGeneratorFactory.class)
                || type.isEquivalentTo(Executors.class)
                || type.isAssignableTo(ThreadPoolExecutor.class)
                || type.isAssignableTo(ForkJoinPool.class)
                || type.isAssignableTo(Timer.class)
                || type.isEquivalentTo(LockSupport.class);
    }

    private static boolean hasParameter(JavaAccess<?> access, Class<?> parameter) {
        return access.getTarget() instanceof CodeUnitAccessTarget target
                && target.getRawParameterTypes().stream().anyMatch(type -> type.isEquivalentTo(parameter));
    }
}

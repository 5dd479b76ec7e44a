package io.coordination.lock;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Options;
import org.jetbrains.lincheck.datastructures.StressOptions;

/**
 * Runs random Lincheck scenarios against a subject (the object under test) on several threads, and searches for a
 * sequential order of the calls that explains their results. {@code -Dlincheck.iterations=N} runs N scenarios per check
 * instead of the few in the default build, and {@code -Dlincheck.invocations=N} runs each scenario N times.
 */
public final class ConcurrencyCheck {

    private static final int ITERATIONS = Integer.getInteger("lincheck.iterations", 0);
    private static final int INVOCATIONS = Integer.getInteger("lincheck.invocations", 0);

    /**
     * The classes within which model checking does not switch threads: logging, the subjects' clock, and value types. A
     * switch between two accesses to an immutable object cannot reveal anything, and omitting these switches makes the
     * check affordable.
     */
    private static final Set<Class<?>> IGNORED_CLASSES = Set.of(
            Resource.class,
            FencingToken.class,
            LockOptions.class,
            LeaseRequest.class,
            Ticket.class,
            Holder.class,
            DeterministicEnvironment.class);

    private static final Map<String, Boolean> IS_IGNORED_BY_CLASS_NAME = new ConcurrentHashMap<>();

    private ConcurrencyCheck() {}

    /** Uses real threads, which produce the interleavings that the memory model and this machine's scheduler allow. */
    public static void runStressTest(Class<?> subject, Class<?> specification, int iterations) {
        check(new StressOptions(), subject, specification, iterations, 60);
    }

    /**
     * Runs one thread at a time and may switch at every access to shared memory, so each run of a scenario explores a
     * different interleaving.
     */
    static void modelCheck(Class<?> subject, Class<?> specification, int iterations) {
        ModelCheckingOptions options = new ModelCheckingOptions();
        options.addGuarantee(ManagedStrategyGuaranteeKt.forClasses(ConcurrencyCheck::isIgnored)
                .allMethods()
                .ignore());
        check(options, subject, specification, iterations, 50);
    }

    private static void check(
            Options<?, ?> options, Class<?> subject, Class<?> specification, int iterations, int invocations) {
        // Use more threads than a small machine has processors, because Lincheck would otherwise spin while waiting
        options.threads(3);
        options.actorsPerThread(2);
        options.actorsBefore(0);
        options.actorsAfter(1);
        options.minimizeFailedScenario(false);
        options.iterations(ITERATIONS == 0 ? iterations : ITERATIONS);
        options.invocationsPerIteration(INVOCATIONS == 0 ? invocations : INVOCATIONS);
        options.sequentialSpecification(specification);
        options.check(subject);
    }

    private static boolean isIgnored(String className) {
        return IS_IGNORED_BY_CLASS_NAME.computeIfAbsent(
                className,
                name -> name.startsWith("org.slf4j.")
                        || name.startsWith("ch.qos.logback.")
                        || name.startsWith("java.time.")
                        || IGNORED_CLASSES.stream()
                                .anyMatch(ignoredClass -> ignoredClass.getName().equals(name)));
    }
}

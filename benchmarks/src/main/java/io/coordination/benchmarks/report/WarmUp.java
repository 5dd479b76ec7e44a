package io.coordination.benchmarks.report;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;

/** On two cores, the JIT compiler uses a third of the processor for minutes, which slows the code under test. */
public final class WarmUp {

    /** The compiler is considered idle when it runs for less than this fraction of a trial. */
    private static final double IDLE_FRACTION = 0.1;

    private static final int MAXIMUM_TRIALS = 15;

    /** A trial whose result is not used. */
    public interface Trial {
        void run(int number) throws Exception;
    }

    private WarmUp() {}

    /** Runs trials until the compiler is idle. */
    public static void untilCompiled(Trial trial) throws Exception {
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        double fraction = 1;
        for (int number = 0; number < MAXIMUM_TRIALS && fraction >= IDLE_FRACTION; number++) {
            long compiledMillis = compiler.getTotalCompilationTime();
            long start = System.nanoTime();
            trial.run(number);
            fraction = (compiler.getTotalCompilationTime() - compiledMillis) * 1e6 / (System.nanoTime() - start);
            System.out.println("Warm-up trial " + (number + 1) + ", compiling: " + Spread.formatNumber(fraction));
        }
    }
}

package io.coordination.benchmarks.report;

import java.lang.management.ManagementFactory;

/** Measures the heap usage of this JVM. */
public final class Heap {

    private Heap() {}

    /** Returns the used heap after garbage collection. */
    public static long usedBytes() {
        long usedBytes = Long.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            System.gc();
            usedBytes = Math.min(
                    usedBytes,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return usedBytes;
    }

    /** Returns the heap growth, measured while the given object is still reachable. */
    public static long growthSince(long before, Object retained) {
        long growth = usedBytes() - before;
        if (retained.hashCode() == 0) {
            System.out.println("The object was read to keep it from being garbage collected.");
        }
        return growth;
    }
}

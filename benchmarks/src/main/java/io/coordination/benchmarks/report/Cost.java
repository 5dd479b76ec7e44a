package io.coordination.benchmarks.report;

/** The time and memory per item, averaged over many items. */
public record Cost(double micros, double bytes) {

    /** A part of the measured work. */
    public interface Work {
        void run() throws Exception;
    }

    /**
     * Measures the cost. The time covers both {@code fill} and {@code drain}, and the memory is the heap growth after
     * {@code fill}.
     */
    public static Cost of(int items, Work fill, Work drain) throws Exception {
        long before = Heap.usedBytes();
        long nanos = measureNanos(fill);
        long bytes = Heap.growthSince(before, drain);
        return new Cost((nanos + measureNanos(drain)) / 1e3 / items, (double) bytes / items);
    }

    private static long measureNanos(Work work) throws Exception {
        long start = System.nanoTime();
        work.run();
        return System.nanoTime() - start;
    }
}

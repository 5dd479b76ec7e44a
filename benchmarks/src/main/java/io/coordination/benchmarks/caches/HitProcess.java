package io.coordination.benchmarks.caches;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.ChildProcess;
import java.io.IOException;

/** An instance that times a slice of cache hits for each line that it reads. */
public final class HitProcess {

    private static final int HITS_PER_SLICE = 50_000;

    private HitProcess() {}

    public static void main(String[] arguments) throws IOException {
        Prices prices = Shops.start(Shops.WithCaffeine.class, arguments).getBean(Prices.class);
        System.out.println("READY 1");
        for (int slice = 1; System.in.read() >= 0; slice++) {
            long start = System.nanoTime();
            long checksum = hit(prices);
            System.out.println("NANOS " + (System.nanoTime() - start) + "\nCHECKSUM " + checksum + "\nSLICE " + slice);
        }
    }

    private static long hit(Prices prices) {
        long checksum = 0;
        for (int i = 0; i < HITS_PER_SLICE; i++) {
            checksum += prices.label(i & 1_023).length();
        }
        return checksum;
    }

    /** Lets the process run one slice, and returns its nanoseconds for each hit. */
    static double measure(ChildProcess process) throws IOException, InterruptedException {
        long previous = process.lastPrintedAt("SLICE");
        process.sendLine();
        Await.until(() -> process.lastPrintedAt("SLICE") > previous, "a slice has ended");
        return (double) process.lastPrintedAt("NANOS") / HITS_PER_SLICE;
    }
}

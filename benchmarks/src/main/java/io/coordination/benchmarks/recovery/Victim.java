package io.coordination.benchmarks.recovery;

import io.coordination.benchmarks.stores.Instance;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/** A process that opens operations, prints {@code READY}, and waits to be killed. It also exits with its parent. */
final class Victim {

    private static final int THREADS = 32;

    enum Method {
        WITHOUT_LOCK("without a lock"),
        WITH_LOCK("with `@WithLock`");

        final String label;

        Method(String label) {
            this.label = label;
        }
    }

    private Victim() {}

    /** Arguments: the method, the id before the first order, the number of orders, and the application's properties. */
    public static void main(String[] arguments) throws Exception {
        // The parent reads the standard output, so the log must go elsewhere
        PrintStream parentOutput = System.out;
        System.setOut(System.err);
        Method method = Method.valueOf(arguments[0]);
        long afterId = Long.parseLong(arguments[1]);
        List<String> properties = List.of(arguments).subList(3, arguments.length);
        OpenSales sales = start(properties).bean(OpenSales.class);
        List<Callable<Object>> calls = LongStream.rangeClosed(afterId + 1, afterId + Integer.parseInt(arguments[2]))
                .mapToObj(id -> new Order(id, 0, Workload.INSERT))
                .<Callable<Object>>map(
                        order -> () -> method == Method.WITH_LOCK ? sales.openWithLock(order) : sales.open(order))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        for (Future<Object> call : threads.invokeAll(calls)) {
            call.get();
        }
        threads.shutdown();
        parentOutput.println("READY " + System.nanoTime());
        int unused = System.in.read();
        Runtime.getRuntime().halt(0);
    }

    /** Starts an instance of the application that victims and survivors run. */
    static Instance start(List<String> properties) {
        return new Instance(properties, Ledger.class, RollbackRecorder.class, OpenSales.class);
    }
}

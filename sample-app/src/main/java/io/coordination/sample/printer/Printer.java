package io.coordination.sample.printer;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationState;
import io.coordination.operation.Priority;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** The printer of this instance. All its operations have one key, so they run one at a time and the others queue. */
@Component
class Printer {

    private static final String KEY = "printer";

    private final AtomicOperationExecutor operations;
    private final Duration printTime;
    private final List<PrintJob> printed = new CopyOnWriteArrayList<>();
    private final Lock submitting = new ReentrantLock();

    Printer(AtomicOperationExecutor operations, @Value("${box-office.print-time}") Duration printTime) {
        this.operations = operations;
        this.printTime = printTime;
    }

    /** An unfinished operation of the printer. */
    record Entry(String document, Priority priority, OperationState state) {}

    /** Returns false, and submits nothing, if the previous burst has not ended. */
    boolean submitBurst() {
        submitting.lock();
        try {
            if (operations.operations().stream()
                    .anyMatch(status -> status.name().equals("print"))) {
                return false;
            }
            printed.clear();
            operations.submit(toOperation(PrintJob.FIRST));
            operations.submitAll(PrintJob.BURST.stream().map(this::toOperation).toList());
            return true;
        } finally {
            submitting.unlock();
        }
    }

    private Operation<PrintJob> toOperation(PrintJob job) {
        return Operation.of("print", context -> print(job))
                .withId(job.document())
                .withKey(KEY)
                .withPriority(job.priority())
                .dependsOn(job.after().toArray(String[]::new));
    }

    private PrintJob print(PrintJob job) throws InterruptedException {
        Thread.sleep(printTime.toMillis());
        printed.add(job);
        return job;
    }

    /** The running operation, and then the others in the order in which they would run. */
    List<Entry> queue() {
        return operations.operations().stream()
                .filter(status -> status.name().equals("print"))
                .map(status -> new Entry(status.id(), status.priority(), status.state()))
                .toList();
    }

    /** The finished jobs of the latest burst, in the order of execution. */
    List<PrintJob> printed() {
        return List.copyOf(printed);
    }
}

package io.coordination.spring.event;

import io.coordination.operation.OperationStatus;
import java.time.Duration;
import java.util.List;

/**
 * Application event published when operations are queued but none has started or finished for some time. The running
 * operations may be waiting for each other, or for something that will never happen. Listeners may block.
 *
 * @param since how long no operation has started or finished
 */
public record OperationsStalled(Duration since, List<OperationStatus> running) {

    public OperationsStalled {
        running = List.copyOf(running);
    }
}

package io.coordination.causal;

import io.coordination.ProcessId;
import java.util.Objects;

/**
 * Identifies a message.
 *
 * @param sender the process that published it
 * @param number the sequence number within that process, starting at 1
 */
public record MessageId(ProcessId sender, long number) {

    public MessageId {
        Objects.requireNonNull(sender, "sender");
        if (number < 1) {
            throw new IllegalArgumentException("The message number must be at least 1, but was " + number + ".");
        }
    }

    @Override
    public String toString() {
        return sender + "#" + number;
    }
}

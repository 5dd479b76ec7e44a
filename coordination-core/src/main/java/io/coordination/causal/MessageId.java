package io.coordination.causal;

import io.coordination.ProcessId;
import java.util.Objects;

/**
 * Identifies a message.
 *
 * @param sender the process that published it
 * @param number the first one of a process has 1, the next one 2
 */
public record MessageId(ProcessId sender, long number) {

    public MessageId {
        Objects.requireNonNull(sender, "sender");
        if (number < 1) {
            throw new IllegalArgumentException(
                    "The messages of a process are numbered from 1, but this is " + number + ".");
        }
    }

    @Override
    public String toString() {
        return sender + "#" + number;
    }
}

package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Keeps the messages of durable topics in commit order. A message is written without a position, and gets one after its commit. So a
 * reader that has seen a position has seen all earlier ones.
 *
 * <p>Threads: any. Blocking: may. Failure: each method takes effect completely or not at all; after an exception it is unknown which.
 */
public interface TopicLog {

    /**
     * Writes a message into the outbox and the log, as {@link Outbox#add} does.
     *
     * @param committed runs after the commit, and must not block
     */
    Added add(ProcessId owner, String topic, Body payload, Runnable committed);

    record Added(Outbox.Row row, MessageId id) {}

    /** Records for a day that a process writes all its durable messages into this log. */
    void announce(ProcessId writer);

    /**
     * Adds a message that came through a link, unless the log has had it. Messages of one sender must come with rising numbers.
     *
     * @param sender the process that numbered the message
     * @return false if the sender has {@linkplain #announce announced} itself, so that none of its messages needs this call
     */
    boolean accept(String topic, ProcessId sender, MessageId id, Body payload);

    /**
     * Adds the messages that an ended process has left in the outbox alone, unless the log has had them.
     *
     * @param onlyLogged the topics whose messages leave the outbox. The others stay, and are broadcast from there
     */
    void adopt(ProcessId owner, Set<String> onlyLogged);

    /**
     * Gives the next positions to committed messages, in commit order.
     *
     * @return how many got one
     */
    int sequence(String topic, int maximum);

    /** {@return the first messages after a position} */
    List<LogEntry> read(String topic, long after, int maximum);

    /** {@return the positions of messages by their keys, 0 for those without one} Deleted messages are left out. */
    Map<String, Long> positions(List<String> keys);

    /** {@return the position of the first message that was committed at this time or later} */
    OptionalLong firstSince(String topic, long time);

    /** {@return how many messages up to this position it has deleted} */
    int delete(String topic, long upTo, int maximum);
}

package io.coordination.causal;

import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;

/**
 * A message about processes that stopped normally and for which messages are still retained. It may be lost, duplicated
 * or reordered.
 */
sealed interface StopNotice {

    Destination DESTINATION = new Destination("message-stops");

    // These kinds continue the numbering in SyncWriter
    int STOPPED = 6;
    int HANDLED_BY_RUNNING = 7;

    default Body write() {
        WireWriter writer = new WireWriter();
        switch (this) {
            case Stopped() -> writer.octet(STOPPED);
            case HandledByRunning(long to, long number) -> {
                writer.octet(HANDLED_BY_RUNNING);
                writer.number(to, Long.MAX_VALUE);
                writer.number(number, Long.MAX_VALUE);
            }
        }
        return writer.body();
    }

    static StopNotice read(Body body) throws MalformedMessageException {
        WireReader reader = new WireReader(body);
        StopNotice notice = switch (reader.octet()) {
            case STOPPED -> new Stopped();
            case HANDLED_BY_RUNNING ->
                new HandledByRunning(reader.number(Long.MAX_VALUE), reader.number(Long.MAX_VALUE));
            default -> throw reader.malformed("its kind is unknown");
        };
        reader.end();
        return notice;
    }

    /** The sender is stopping. The next process with its node id needs the messages that it has not handled. */
    record Stopped() implements StopNotice {}

    /**
     * Sent after a digest (a periodic progress report) whose minimum of handled messages cannot advance because a
     * process has stopped. It confirms messages, but does not allow the receiver to discard them.
     *
     * @param to the incarnation of the receiver
     * @param number the number up to which the receiver's messages were handled by the sender and by the running
     *     processes whose progress it forwards
     */
    record HandledByRunning(long to, long number) implements StopNotice {}
}

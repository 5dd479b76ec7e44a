package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.MalformedMessageException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Reads messages from the channel. Messages that arrive together are passed on as one batch. */
record MessageReceiver(BiConsumer<ProcessId, List<SyncMessage>> receiver) implements Channel.BulkReceiver {

    static final Destination DESTINATION = new Destination("messages");

    /** Release 0.6 sends headers only to instances that have a receiver for this destination. */
    static final Destination HEADERS_SUPPORT = new Destination("message-headers");

    @Override
    public void received(ProcessId from, Body body) throws MalformedMessageException {
        receiver.accept(from, List.of(SyncReader.read(from, compactIfNeeded(body, body.length()))));
    }

    @Override
    public void received(ProcessId from, List<Body> bodies, Consumer<? super MalformedMessageException> errorHandler) {
        List<SyncMessage> messages = new ArrayList<>(bodies.size());
        int bytes = 0;
        for (Body body : bodies) {
            bytes += body.length();
        }
        for (Body body : bodies) {
            try {
                messages.add(SyncReader.read(from, compactIfNeeded(body, bytes)));
            } catch (MalformedMessageException e) {
                errorHandler.accept(e);
            }
        }
        receiver.accept(from, messages);
    }

    /**
     * Copies the body unless the received messages fill most of its backing array, because a retained message keeps
     * that whole array in memory.
     */
    private static Body compactIfNeeded(Body body, int totalBytes) {
        return 4L * totalBytes >= 3L * body.array().length ? body : Body.of(body.bytes());
    }
}

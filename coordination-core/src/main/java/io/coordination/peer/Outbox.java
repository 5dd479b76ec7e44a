package io.coordination.peer;

import io.coordination.ProcessId;

/** Accepts the messages that the state machines send to processes, including this one. */
@FunctionalInterface
interface Outbox {

    void send(String node, long incarnation, PeerMessage message);

    /** Sends a message to whichever process of the instance is running. */
    default void sendRequest(String node, PeerMessage message) {
        send(node, Envelope.ANY, message);
    }

    /**
     * Sends a message only to the process that made the request. A restarted process must not receive it, because its
     * request timestamps start over.
     */
    default void sendResponse(ProcessId to, PeerMessage message) {
        send(to.nodeId(), to.incarnation(), message);
    }
}

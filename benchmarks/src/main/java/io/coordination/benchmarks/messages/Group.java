package io.coordination.benchmarks.messages;

import java.io.Closeable;
import java.nio.ByteBuffer;

/** A group of members in this JVM, numbered from 0, each of which can send to all other members. */
interface Group extends Closeable {

    /**
     * Sends a message to all other members, blocking while there is no capacity. Must not be called concurrently for
     * the same member.
     */
    void publish(int member, byte[] message) throws Exception;

    /** Receives the messages delivered to members. Calls are sequential for each pair of sender and receiver. */
    @FunctionalInterface
    interface MessageListener {
        void onMessage(int member, ByteBuffer message);
    }
}

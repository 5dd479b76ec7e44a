package io.coordination.discovery;

import java.util.List;
import java.util.function.Consumer;

/**
 * Transports short text messages between processes through a store.
 *
 * <p>{@link #send} is called by one thread at a time, and {@link #poll} by another thread. Both may block for a bounded
 * time, and may throw any unchecked exception. Messages from one sender to one address keep their order, but may be
 * lost.
 */
public interface Mailbox {
    /** {@return the address of this process: 32 random hexadecimal digits} */
    String address();

    /**
     * Starts delivering the messages for this process to a receiver, which must not block. May be called again after it
     * has failed.
     */
    void open(Consumer<String> receiver);

    /** Sends the packets in order, using few store calls. */
    void send(List<Packet> packets);

    /**
     * {@return whether messages may arrive without a notification, in which case this method must be called again}
     * Fetches the messages that have arrived.
     */
    default boolean poll() {
        return false;
    }

    /**
     * A message of fewer than 8,000 ASCII characters, with its destination address.
     */
    record Packet(String to, String text) {
        /** The maximum length of a message, in characters. */
        public static final int MAXIMUM_LENGTH = 7_999;
    }
}

package io.coordination.discovery;

import java.util.List;
import java.util.function.Consumer;

/**
 * Carries short texts between processes through a store.
 *
 * <p>Threads: one at a time for {@link #send}, and another one for {@link #poll}. Blocking: these two may, for a bounded time. Failure:
 * any unchecked exception. Order: texts of one sender to one address keep their order, and may be lost.
 */
public interface Mailbox {
    /** {@return the address of this process: 32 random hexadecimal digits} */
    String address();

    /** Hands the texts for this process to a receiver from now on, which does not block. */
    void open(Consumer<String> receiver);

    /** Sends these in their order, in few calls of the store. */
    void send(List<Packet> packets);

    /** {@return whether texts may come without a notification, so that this has to be called again} Fetches the texts that have come. */
    default boolean poll() {
        return false;
    }

    /** A text of less than 8,000 characters of ASCII for an address. */
    record Packet(String to, String text) {
        /** The most characters of a text. */
        public static final int MAXIMUM_LENGTH = 7_999;
    }
}

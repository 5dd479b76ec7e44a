package io.coordination.channel;

import io.coordination.ProcessId;
import java.net.URI;
import java.util.List;

/**
 * Another process that was found while this one runs.
 *
 * @param addresses to be tried in this order; one with the scheme {@link #STORE} only while no other one works
 * @param secret both ends prove that they know it
 */
public record Contact(ProcessId process, List<URI> addresses, Secret secret, Encryption encryption) {

    /** The scheme of an address that is reached through the store. */
    public static final String STORE = "store";

    public Contact {
        addresses = List.copyOf(addresses);
    }

    /** A contact whose messages are encrypted with a secret that only this process and that one know. */
    public Contact(ProcessId process, List<URI> addresses, Secret secret) {
        this(process, addresses, secret, new Encryption.SharedSecret());
    }
}

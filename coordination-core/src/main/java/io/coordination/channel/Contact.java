package io.coordination.channel;

import io.coordination.ProcessId;
import java.net.URI;
import java.util.List;

/**
 * Another process that was found while this one runs.
 *
 * @param addresses to be tried in this order; one with the scheme {@link #STORE} only while no other one works
 * @param secret only this process and that one know it
 */
public record Contact(ProcessId process, List<URI> addresses, Secret secret) {

    /** The scheme of an address that is reached through the store. */
    public static final String STORE = "store";

    public Contact {
        addresses = List.copyOf(addresses);
    }
}

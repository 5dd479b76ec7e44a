package io.coordination.channel;

import io.coordination.Internal;
import io.coordination.ProcessId;
import java.net.URI;
import java.util.List;

/**
 * Another process that was discovered at runtime.
 *
 * @param addresses the addresses to try, in order. An address with the scheme {@link #STORE} is used only while no
 *     other address works
 * @param secret the secret that both ends must prove they know
 * @hidden
 */
@Internal
public record Contact(ProcessId process, List<URI> addresses, Secret secret, Encryption encryption) {

    /** The scheme of an address that is reached through the store. */
    public static final String STORE = "store";

    public Contact {
        addresses = List.copyOf(addresses);
    }
}

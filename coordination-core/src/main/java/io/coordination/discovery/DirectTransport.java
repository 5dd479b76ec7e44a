package io.coordination.discovery;

import io.coordination.channel.Transport;
import java.net.URI;
import java.util.List;

/** A transport that finds its own addresses. If it cannot listen, it has none, and does not throw. */
public interface DirectTransport extends Transport {
    /** {@return the addresses at which it listens; 360 characters at most} */
    List<URI> addresses();

    /** {@return the addresses of another process that are worth dialing from here, the best first} They are not to be trusted. */
    List<URI> toDial(List<URI> registered);
}

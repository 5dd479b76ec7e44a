package io.coordination.channel;

import io.coordination.Internal;
import io.coordination.tls.TlsPeer;

/**
 * Specifies how the links to a {@link Contact} are encrypted. This is determined by the contact alone and cannot be
 * changed by network input.
 *
 * @hidden
 */
@Internal
public sealed interface Encryption {

    /**
     * TLS 1.3 with pinned keys.
     *
     * @hidden
     */
    record Tls(TlsPeer peer) implements Encryption {}

    /**
     * Encryption is not possible, so no link may be established.
     *
     * @param reason a human-readable explanation
     * @hidden
     */
    record Impossible(String reason) implements Encryption {}
}

package io.coordination.channel;

import io.coordination.tls.TlsPeer;

/** How the links with a {@link Contact} are encrypted. The contact decides this, and nothing that comes over the network can change it. */
public sealed interface Encryption {

    /** TLS 1.3 with pinned keys. */
    record Tls(TlsPeer peer) implements Encryption {}

    /**
     * The cipher of release 0.2, for a copy of that release. The link is refused if the other end says that it knows TLS.
     *
     * @param needsCertificates whether the link must use a connection with mutual TLS
     */
    record Legacy(boolean needsCertificates) implements Encryption {}

    /** The cipher of release 0.2, for a program that makes its own contacts and secrets. */
    record SharedSecret() implements Encryption {}

    /**
     * There must be no link.
     *
     * @param reason for people
     */
    record Impossible(String reason) implements Encryption {}
}

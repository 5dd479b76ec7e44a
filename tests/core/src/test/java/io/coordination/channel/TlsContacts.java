package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.tls.ProcessKey;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.List;

/** Creates contacts whose processes all have the same key and secret. */
final class TlsContacts {

    private static final Encryption ENCRYPTION = createEncryption();

    private TlsContacts() {}

    private static Encryption createEncryption() {
        try {
            ProcessKey key = new ProcessKey();
            return new Encryption.Tls(key.forPeer(key.fingerprint(), null));
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException(failure);
        }
    }

    static Contact of(String node, URI address) {
        return new Contact(new ProcessId(node, 1), List.of(address), Secret.of("a secret for tests only"), ENCRYPTION);
    }
}

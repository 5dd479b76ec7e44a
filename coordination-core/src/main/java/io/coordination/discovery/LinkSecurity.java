package io.coordination.discovery;

import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * The conditions that an operator sets for links, beyond a registration in the store.
 *
 * @param secret the other copy must know it too; null for none
 * @param certificates makes engines that show a certificate of this process, and check that of the other copy; null for none
 * @param legacyCipher whether this process links with copies of release 0.2; null if it does so where they meet the other conditions
 */
public record LinkSecurity(
        @Nullable String secret,
        @Nullable Supplier<SSLEngine> certificates,
        @Nullable Boolean legacyCipher) {

    /** Every registered copy may link. */
    public static final LinkSecurity DEFAULT = new LinkSecurity(null, null, null);

    /** Why there must be no link with a copy of release 0.2; null if there may be one. */
    @Nullable
    String objectionToLegacy() {
        if (legacyCipher == null) {
            return secret == null
                    ? null
                    : "Release 0.2 ignores coordination.peers.secret. Set coordination.peers.ssl.legacy-cipher=true during the update.";
        }
        return legacyCipher ? null : "Update it, or remove coordination.peers.ssl.legacy-cipher=false.";
    }

    boolean legacyNeedsCertificates() {
        return certificates != null && legacyCipher == null;
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return "LinkSecurity";
    }
}

package io.coordination.discovery;

import io.coordination.Internal;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * The requirements that an operator sets for links, in addition to a registration in the store.
 *
 * @param secret a secret that the other instance must also know; {@code null} for none
 * @param sslEngineFactory creates engines that present this process's certificate and verify the other instance's;
 *     {@code null} for none
 * @hidden
 */
@Internal
public record LinkSecurity(
        @Nullable String secret, @Nullable Supplier<SSLEngine> sslEngineFactory) {

    /** Allows every registered instance to link. */
    public static final LinkSecurity DEFAULT = new LinkSecurity(null, null);

    /** Returns only the type name, so that the secret is never logged. */
    @Override
    public String toString() {
        return "LinkSecurity";
    }
}

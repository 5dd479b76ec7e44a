package io.coordination.stomp;

import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.springframework.boot.ssl.SslBundle;

/** Makes engines with the certificates of an SSL bundle, for links through the store. These have no host name to check. Internal. */
public final class BundleEngines implements Supplier<SSLEngine> {
    private volatile Tls tls;

    /** Throws a {@code LinkException} if the bundle has no certificate, or does not say which ones it trusts. */
    public BundleEngines(SslBundle bundle) {
        tls = Tls.of(bundle);
    }

    /** Replaces the certificates for links that are opened from now on. */
    public void renew(SslBundle bundle) {
        tls = Tls.of(bundle);
    }

    @Override
    public SSLEngine get() {
        return tls.withoutSocket();
    }
}

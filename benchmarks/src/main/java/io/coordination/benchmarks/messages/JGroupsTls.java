package io.coordination.benchmarks.messages;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The settings for JGroups over TLS sockets, with a temporary key store that is deleted on close. TLS encrypts a whole
 * bundle of messages. In contrast, {@code SYM_ENCRYPT} encrypts each message separately, and cannot use the JDK's
 * AES-GCM because it passes an {@code IvParameterSpec}.
 */
final class JGroupsTls implements Closeable {

    /** The faster of the two AES cipher suites. */
    static final String CIPHER_SUITE = "TLS_AES_128_GCM_SHA256";

    private static final String PASSWORD = "benchmark";

    private final Path folder = Files.createTempDirectory("jgroups-tls");
    private final Path keyStore = folder.resolve("members.p12");

    JGroupsTls() throws IOException, InterruptedException {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        Process process = new ProcessBuilder(
                        keytool,
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=member",
                        "-keystore",
                        keyStore.toString(),
                        "-storepass",
                        PASSWORD)
                .inheritIO()
                .start();
        if (process.waitFor() != 0) {
            throw new IllegalStateException(
                    keytool + " failed to create a key for JGroups, with exit code " + process.exitValue() + ".");
        }
    }

    /**
     * Returns the properties for the {@code TCP} protocol. Both ends present a certificate, as discovered instances do.
     */
    Map<String, String> properties() {
        return Map.of(
                "tls.enabled", "true",
                "tls.protocols", "TLSv1.3",
                "tls.cipher_suites", CIPHER_SUITE,
                "tls.client_auth", "NEED",
                "tls.keystore_path", keyStore.toString(),
                "tls.keystore_password", PASSWORD,
                // The default of 300 ms is too short for a first handshake
                "sock_conn_timeout", "5000");
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(keyStore);
        Files.delete(folder);
    }
}

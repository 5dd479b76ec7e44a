package io.coordination.benchmarks.messages;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The settings with which JGroups uses TLS sockets, and a key store for them until it is closed. TLS encrypts a bundle of messages at once. {@code SYM_ENCRYPT} encrypts each
 * message alone, and cannot use the JDK's AES-GCM, as it passes an {@code IvParameterSpec}.
 */
final class JGroupsTls implements Closeable {

    /** The faster of the two suites with AES. */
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
                    keytool + " must create a key for JGroups, but ended with " + process.exitValue() + ".");
        }
    }

    /** For the protocol {@code TCP}. Both ends show a certificate, as copies do. */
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

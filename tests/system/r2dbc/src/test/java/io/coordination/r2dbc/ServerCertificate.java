package io.coordination.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Enables TLS in PostgreSQL with a self-signed certificate for localhost. */
final class ServerCertificate {

    private static final String PASSWORD = "password";

    private ServerCertificate() {}

    /** Installs the certificate and returns its file. */
    static Path install(Postgres database, Path folder) throws Exception {
        Path keyStoreFile = folder.resolve("server.p12");
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/keytool",
                "-keystore",
                keyStoreFile.toString(),
                "-storepass",
                PASSWORD));
        command.addAll(
                List.of("-genkeypair -alias server -keyalg EC -dname CN=localhost -ext san=dns:localhost".split(" ")));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();

        KeyStore keyStore = KeyStore.getInstance(keyStoreFile.toFile(), PASSWORD.toCharArray());
        Path certificate = writePem(
                folder, "CERTIFICATE", keyStore.getCertificate("server").getEncoded());
        Path key = writePem(
                folder,
                "PRIVATE KEY",
                keyStore.getKey("server", PASSWORD.toCharArray()).getEncoded());
        database.jdbc().execute("alter system set ssl_cert_file = '" + certificate + "'");
        database.jdbc().execute("alter system set ssl_key_file = '" + key + "'");
        database.jdbc().execute("alter system set ssl = on");
        database.jdbc().execute("select pg_reload_conf()");
        await().until(() -> database.jdbc()
                .queryForObject("select ssl from pg_stat_ssl where pid = pg_backend_pid()", Boolean.class));
        return certificate;
    }

    private static Path writePem(Path folder, String kind, byte[] content) throws Exception {
        Path file = Files.createFile(
                folder.resolve(kind.replace(' ', '_')),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        String text = Base64.getMimeEncoder().encodeToString(content);
        return Files.writeString(file, "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
    }
}

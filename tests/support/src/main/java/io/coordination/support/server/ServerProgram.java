package io.coordination.support.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** The servers that must be installed for the system tests, each in the version that the manual specifies. */
public enum ServerProgram {
    MYSQL("MySQL 8.4", "mysqld", "Ver 8.4."),
    POSTGRESQL("PostgreSQL 18", "postgres", "(PostgreSQL) 18."),
    VALKEY("Valkey 9", "valkey-server", "Valkey server v=9.");

    private final String product;
    private final String program;
    private final String version;

    ServerProgram(String product, String program, String version) {
        this.product = product;
        this.program = program;
        this.version = version;
    }

    /** Whether these servers replace the embedded ones in this JVM. */
    public static boolean isEnabled() {
        return Boolean.getBoolean("coordination.test.installed-servers");
    }

    /** Finds the program. The test fails if it is missing, or is a different product or version. */
    public Path find() {
        Path file = Program.find("Install " + product, program);
        try {
            assertThat(Program.version(file))
                    .as("%s must be %s. Set a different path with -D%s=...", file, product, program)
                    .contains(version);
            return file.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

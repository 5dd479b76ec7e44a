package io.coordination.test.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that the simulated network faults take effect. */
class WireTests {

    private static final int SHORT_TIMEOUT_MILLIS = 200;
    private static final int LONG_TIMEOUT_MILLIS = 30_000;

    private ServerSocket serverSocket;
    private Wire wire;

    @BeforeEach
    void setUp() throws IOException {
        serverSocket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        wire = new Wire(0, serverSocket.getLocalPort());
    }

    @AfterEach
    void closeAll() throws IOException {
        wire.close();
        serverSocket.close();
    }

    @Test
    void bytesAreForwarded() throws IOException {
        assertBytesAreForwarded();
    }

    @Test
    void bytesSentDuringOutageArriveAfterRecovery() throws IOException {
        try (Socket client = connect();
                Socket server = serverSocket.accept()) {
            wire.silence(true, false);
            client.getOutputStream().write(1);
            server.getOutputStream().write(2);
            assertThat(client.getInputStream().read()).isEqualTo(2);
            server.setSoTimeout(SHORT_TIMEOUT_MILLIS);
            assertThatExceptionOfType(SocketTimeoutException.class)
                    .isThrownBy(() -> server.getInputStream().read());

            wire.heal();

            server.setSoTimeout(LONG_TIMEOUT_MILLIS);
            assertThat(server.getInputStream().read()).isEqualTo(1);
        }
    }

    @Test
    void endOfStreamIsDelayedDuringOutage() throws IOException {
        try (Socket client = connect();
                Socket server = serverSocket.accept()) {
            wire.silence(true, true);
            server.shutdownOutput();
            client.setSoTimeout(SHORT_TIMEOUT_MILLIS);
            assertThatExceptionOfType(SocketTimeoutException.class)
                    .isThrownBy(() -> client.getInputStream().read());

            wire.heal();

            client.setSoTimeout(LONG_TIMEOUT_MILLIS);
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void cutClosesExistingAndNewConnections() throws IOException {
        try (Socket client = connect();
                Socket server = serverSocket.accept()) {
            wire.cut();

            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(server.getInputStream().read()).isEqualTo(-1);
            try (Socket newClient = connect()) {
                assertThat(newClient.getInputStream().read()).isEqualTo(-1);
            }
        }
        wire.heal();
        assertBytesAreForwarded();
    }

    private void assertBytesAreForwarded() throws IOException {
        try (Socket client = connect();
                Socket server = serverSocket.accept()) {
            client.getOutputStream().write(1);
            assertThat(server.getInputStream().read()).isEqualTo(1);
            server.getOutputStream().write(2);
            assertThat(client.getInputStream().read()).isEqualTo(2);
        }
    }

    private Socket connect() throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), wire.port());
        client.setSoTimeout(LONG_TIMEOUT_MILLIS);
        return client;
    }
}

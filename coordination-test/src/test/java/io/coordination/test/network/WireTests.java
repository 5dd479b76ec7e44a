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

    private ServerSocket listener;
    private Wire wire;

    @BeforeEach
    void setUp() throws IOException {
        listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        wire = new Wire(0, listener.getLocalPort());
    }

    @AfterEach
    void closeAll() throws IOException {
        wire.close();
        listener.close();
    }

    @Test
    void bytesAreForwarded() throws IOException {
        assertBytesAreForwarded();
    }

    @Test
    void bytesSentDuringSilenceArriveAfterHealing() throws IOException {
        try (Socket dialer = dial();
                Socket acceptor = listener.accept()) {
            wire.silence(true, false);
            dialer.getOutputStream().write(1);
            acceptor.getOutputStream().write(2);
            assertThat(dialer.getInputStream().read()).isEqualTo(2);
            acceptor.setSoTimeout(SHORT_TIMEOUT_MILLIS);
            assertThatExceptionOfType(SocketTimeoutException.class)
                    .isThrownBy(() -> acceptor.getInputStream().read());

            wire.heal();

            acceptor.setSoTimeout(LONG_TIMEOUT_MILLIS);
            assertThat(acceptor.getInputStream().read()).isEqualTo(1);
        }
    }

    @Test
    void endOfStreamIsDelayedDuringSilence() throws IOException {
        try (Socket dialer = dial();
                Socket acceptor = listener.accept()) {
            wire.silence(true, true);
            acceptor.shutdownOutput();
            dialer.setSoTimeout(SHORT_TIMEOUT_MILLIS);
            assertThatExceptionOfType(SocketTimeoutException.class)
                    .isThrownBy(() -> dialer.getInputStream().read());

            wire.heal();

            dialer.setSoTimeout(LONG_TIMEOUT_MILLIS);
            assertThat(dialer.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void cutClosesExistingAndNewConnections() throws IOException {
        try (Socket dialer = dial();
                Socket acceptor = listener.accept()) {
            wire.cut();

            assertThat(dialer.getInputStream().read()).isEqualTo(-1);
            assertThat(acceptor.getInputStream().read()).isEqualTo(-1);
            try (Socket later = dial()) {
                assertThat(later.getInputStream().read()).isEqualTo(-1);
            }
        }
        wire.heal();
        assertBytesAreForwarded();
    }

    private void assertBytesAreForwarded() throws IOException {
        try (Socket dialer = dial();
                Socket acceptor = listener.accept()) {
            dialer.getOutputStream().write(1);
            assertThat(acceptor.getInputStream().read()).isEqualTo(1);
            acceptor.getOutputStream().write(2);
            assertThat(dialer.getInputStream().read()).isEqualTo(2);
        }
    }

    private Socket dial() throws IOException {
        Socket dialer = new Socket(InetAddress.getLoopbackAddress(), wire.port());
        dialer.setSoTimeout(LONG_TIMEOUT_MILLIS);
        return dialer;
    }
}

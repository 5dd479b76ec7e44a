package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A plain socket client that has completed the link handshake, and that reads only when the test calls
 * {@link #readToEnd}.
 */
final class NonReadingClient implements AutoCloseable {

    private static final String HANDSHAKE = "CONNECT\naccept-version:1.2\nhost:x\n\n\0"
            + "SUBSCRIBE\nid:0\ndestination:/coordination/*\nack:client\n\n\0"
            + "SEND\ndestination:/coordination/proof\nreceipt:p\n\n\0";

    private final Socket socket;

    NonReadingClient(int port) throws IOException {
        socket = openUpgradedSocket(port, "");
        send(HANDSHAKE);
    }

    /** Returns a socket that has completed the WebSocket upgrade and has not sent any frame yet. */
    static Socket openUpgradedSocket(int port, String extraHeaders) throws IOException {
        Socket socket = new Socket("localhost", port);
        String request =
                "GET /coordination HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n" + extraHeaders
                        + "\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        StringBuilder response = new StringBuilder();
        while (response.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("the response so far: " + response).isNotNegative();
            response.append((char) next);
        }
        assertThat(response.toString()).startsWith("HTTP/1.1 101").doesNotContainIgnoringCase("extensions");
        return socket;
    }

    /** Sends the frames as one binary message. */
    void send(String frames) throws IOException {
        byte[] bytes = frames.getBytes(StandardCharsets.UTF_8);
        ByteBuffer message = ByteBuffer.allocate(bytes.length + 14);
        // Final binary frame, masking key 0, eight-byte length
        message.put((byte) 0x82)
                .put((byte) 0xff)
                .putLong(bytes.length)
                .putInt(0)
                .put(bytes);
        socket.getOutputStream().write(message.array());
    }

    /** Reads until the hub has closed the socket, and returns the number of bytes. */
    long readToEnd() throws IOException {
        socket.setSoTimeout(20_000);
        return socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

package io.coordination.stomp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;

/** A loopback client that sends arbitrary bytes. Each character of its strings represents one byte. */
final class RawSocketClient implements AutoCloseable {

    static final String UPGRADE =
            "GET /coordination HTTP/1.1\r\nHost: here\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                    + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
                    + "Sec-WebSocket-Protocol: v12.stomp\r\n\r\n";

    private final Socket socket;

    RawSocketClient(int port, String input) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        try {
            socket.getOutputStream().write(input.getBytes(ISO_8859_1));
        } catch (SocketException reset) {
            // The hub has already refused the first part of the input
        }
    }

    /** Sends the input, shuts down the output, and returns the hub's complete response. */
    static String exchange(int port, String input) throws IOException {
        try (RawSocketClient client = new RawSocketClient(port, input)) {
            try {
                client.socket.shutdownOutput();
            } catch (SocketException reset) {
                // The hub has refused the input
            }
            return client.readToEnd();
        }
    }

    /** Returns a binary message with an all-zero mask. */
    static String message(String payload) {
        return frame(0x82, payload);
    }

    /** Returns a WebSocket frame with the given first byte and an all-zero mask. */
    static String frame(int firstByte, String payload) {
        ByteBuffer header = ByteBuffer.allocate(14).put((byte) firstByte);
        if (payload.length() < 126) {
            header.put((byte) (0x80 | payload.length()));
        } else if (payload.length() <= 0xffff) {
            header.put((byte) 0xfe).putShort((short) payload.length());
        } else {
            header.put((byte) 0xff).putLong(payload.length());
        }
        return ISO_8859_1.decode(header.putInt(0).flip()) + payload;
    }

    /** Reads until the hub has closed or reset the connection. */
    String readToEnd() throws IOException {
        StringBuilder response = new StringBuilder();
        byte[] bytes = new byte[4_096];
        try {
            for (int count; (count = socket.getInputStream().read(bytes)) >= 0; ) {
                response.append(new String(bytes, 0, count, ISO_8859_1));
            }
        } catch (SocketException reset) {
            // The hub closed the connection before reading all input
        }
        return response.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

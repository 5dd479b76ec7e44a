package io.coordination.stomp;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;

/** The socket underneath TLS. It counts the bytes received until the handshake completes. */
final class MeteredSocket implements ByteChannel {

    @FunctionalInterface
    interface ReadListener {

        /** Called on the loop thread before TLS parses the new bytes. Throwing an exception fails the read. */
        void bytesReceived(MeteredSocket socket) throws IOException;
    }

    private final ByteChannel socket;
    private final ReadListener readListener;
    private volatile boolean isInHandshake = true;
    private int bytesReceived;

    MeteredSocket(ByteChannel socket, ReadListener readListener) {
        this.socket = socket;
        this.readListener = readListener;
    }

    /** {@return the bytes received so far; 0 after the handshake} */
    int handshakeBytes() {
        return isInHandshake ? bytesReceived : 0;
    }

    void endHandshake() {
        isInHandshake = false;
    }

    @Override
    public int read(ByteBuffer bytes) throws IOException {
        int count = socket.read(bytes);
        if (count > 0 && isInHandshake) {
            bytesReceived += count;
            readListener.bytesReceived(this);
        }
        return count;
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        return socket.write(bytes);
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

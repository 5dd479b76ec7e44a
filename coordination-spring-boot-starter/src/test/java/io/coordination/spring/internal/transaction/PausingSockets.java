package io.coordination.spring.internal.transaction;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;

/** Sockets for PostgreSQL's driver, whose sender can pause in the middle of a request. */
public final class PausingSockets extends SocketFactory {

    private record Pause(String before, CompletableFuture<Boolean> resume) {}

    private static volatile Pause pause = new Pause("", CompletableFuture.completedFuture(true));

    /** Holds back this text and the rest of its request, until the returned future is completed. */
    public static CompletableFuture<Boolean> pauseBefore(String text) {
        pause = new Pause(text, new CompletableFuture<>());
        return pause.resume();
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new FilterOutputStream(super.getOutputStream()) {
                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        Pause next = pause;
                        int sent = Math.max(
                                0,
                                new String(bytes, offset, length, StandardCharsets.ISO_8859_1).indexOf(next.before()));
                        if (sent > 0) {
                            out.write(bytes, offset, sent);
                            next.resume().join();
                        }
                        out.write(bytes, offset + sent, length - sent);
                    }
                };
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }
}

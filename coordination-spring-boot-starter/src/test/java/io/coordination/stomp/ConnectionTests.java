package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests writes over a real socket whose remote end reads only when the test decides. */
class ConnectionTests {

    private static final int LARGE_MESSAGE_BYTES = 1 << 20;

    private final SocketLoop loop = new SocketLoop();
    private SocketChannel remote;
    private Connection connection;

    private static final class NoOpReader implements Connection.Reader {
        @Override
        public void read(ByteBuffer bytes) {}

        @Override
        public void onFailure(IOException failure) {}
    }

    @BeforeEach
    void connect() throws Exception {
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            remote = SocketChannel.open(server.getLocalAddress());
            SocketChannel socket = server.accept();
            socket.configureBlocking(false);
            CompletableFuture<Connection> opened = new CompletableFuture<>();
            loop.execute(() -> {
                try {
                    opened.complete(
                            new Connection(loop, socket, socket, "test", false, connection -> new NoOpReader()));
                } catch (IOException e) {
                    opened.completeExceptionally(e);
                }
            });
            connection = opened.get(20, TimeUnit.SECONDS);
        }
    }

    @AfterEach
    void close() throws IOException {
        remote.close();
        loop.close();
    }

    private void write(int number, int size, Runnable onWritten) {
        ByteBuffer header =
                ByteBuffer.allocate(2 * Integer.BYTES).putInt(number).putInt(size);
        connection.write(List.of(header.flip(), ByteBuffer.allocate(size)), failure -> {
            assertThat(failure).isNull();
            onWritten.run();
        });
    }

    private List<Integer> read(int messages) throws IOException {
        List<Integer> numbers = new ArrayList<>();
        for (int i = 0; i < messages; i++) {
            ByteBuffer header = read(ByteBuffer.allocate(2 * Integer.BYTES));
            numbers.add(header.getInt());
            read(ByteBuffer.allocate(header.getInt()));
        }
        return numbers;
    }

    private ByteBuffer read(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            assertThat(remote.read(bytes)).isNotNegative();
        }
        return bytes.flip();
    }

    @Test
    void pendingWritesKeepTheirOrder() throws Exception {
        Queue<Integer> completedWrites = new ConcurrentLinkedQueue<>();
        for (int i = 0; i < 20; i++) {
            int number = i;
            write(number, LARGE_MESSAGE_BYTES, () -> completedWrites.add(number));
        }
        assertThat(completedWrites).hasSizeLessThan(20);

        List<Integer> numbers = read(20);

        assertThat(numbers).isSorted().hasSize(20);
        org.awaitility.Awaitility.await().until(() -> completedWrites.size() == 20);
        assertThat(completedWrites).containsExactlyElementsOf(numbers);
    }

    @Test
    void concurrentWritesAreNotInterleaved() throws Exception {
        List<Thread> writers = new ArrayList<>();
        for (int writer = 0; writer < 4; writer++) {
            int first = 5_000 * writer;
            writers.add(new Thread(() -> {
                for (int i = 0; i < 5_000; i++) {
                    write(first + i, 100, () -> {});
                }
            }));
        }
        writers.forEach(Thread::start);

        List<Integer> numbers = read(20_000);

        for (int writer = 0; writer < 4; writer++) {
            int first = 5_000 * writer;
            assertThat(numbers.stream().filter(number -> number / 5_000 * 5_000 == first))
                    .isSorted()
                    .hasSize(5_000);
        }
    }
}

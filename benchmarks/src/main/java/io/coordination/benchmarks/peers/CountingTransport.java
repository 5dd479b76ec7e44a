package io.coordination.benchmarks.peers;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A transport that counts the frames written to its connections (pipes), and the number of writes. Each write is one
 * WebSocket message.
 */
final class CountingTransport implements Transport {

    /** The totals for all transports of a run. */
    static final class Counts {
        final AtomicLong frames = new AtomicLong();
        final AtomicLong messages = new AtomicLong();
    }

    private final Transport delegate;
    private final Counts counts;

    CountingTransport(Transport delegate, Counts counts) {
        this.delegate = delegate;
        this.counts = counts;
    }

    @Override
    public void listen(Acceptor acceptor) {
        delegate.listen(() -> new CountingListener(acceptor.accept()));
    }

    @Override
    public void dial(URI address, Pipe.Listener listener) {
        delegate.dial(address, new CountingListener(listener));
    }

    @Override
    public void close() {
        delegate.close();
    }

    private final class CountingListener implements Pipe.Listener {

        private final Pipe.Listener delegate;

        CountingListener(Pipe.Listener delegate) {
            this.delegate = delegate;
        }

        @Override
        public void opened(Pipe pipe) {
            delegate.opened(new CountingPipe(pipe));
        }

        @Override
        public void received(Frame frame) {
            delegate.received(frame);
        }

        @Override
        public void malformed(Cause cause, String reason) {
            delegate.malformed(cause, reason);
        }

        @Override
        public void closed(String reason) {
            delegate.closed(reason);
        }
    }

    private final class CountingPipe implements Pipe {

        private final Pipe delegate;

        CountingPipe(Pipe delegate) {
            this.delegate = delegate;
        }

        @Override
        public void write(List<Frame> frames, Runnable onWritten) {
            counts.frames.addAndGet(frames.size());
            counts.messages.incrementAndGet();
            delegate.write(frames, onWritten);
        }

        @Override
        public void close() {
            delegate.close();
        }

        @Override
        public boolean isMutuallyAuthenticated() {
            return delegate.isMutuallyAuthenticated();
        }

        @Override
        public String remote() {
            return delegate.remote();
        }
    }
}

package io.coordination.sample.link;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A transport that can be cut off: it then closes all its WebSockets, and each new one as soon as it opens. */
final class SwitchedTransport implements Transport {

    private final Transport transport;
    private final Set<Pipe> openPipes = ConcurrentHashMap.newKeySet();

    /** A value of {@link System#nanoTime()}. */
    private volatile long cutOffUntil = System.nanoTime();

    SwitchedTransport(Transport transport) {
        this.transport = transport;
    }

    /** Replaces an earlier cut. Afterwards the starter opens the links again by itself. */
    void cutOffFor(Duration duration) {
        cutOffUntil = System.nanoTime() + duration.toNanos();
        if (isCutOff()) {
            openPipes.forEach(Pipe::close);
        }
    }

    boolean isCutOff() {
        return cutOffUntil - System.nanoTime() > 0;
    }

    @Override
    public void listen(Acceptor acceptor) {
        transport.listen(() -> new SwitchedListener(acceptor.accept()));
    }

    @Override
    public void dial(URI address, Pipe.Listener listener) {
        transport.dial(address, new SwitchedListener(listener));
    }

    @Override
    public void close() {
        transport.close();
    }

    private final class SwitchedListener implements Pipe.Listener {

        private final Pipe.Listener listener;
        private @Nullable Pipe pipe;
        private boolean isOpen;

        SwitchedListener(Pipe.Listener listener) {
            this.listener = listener;
        }

        @Override
        public void opened(Pipe opened) {
            pipe = opened;
            // Added before the check, so that a concurrent cut cannot miss the pipe
            openPipes.add(opened);
            isOpen = !isCutOff();
            if (isOpen) {
                listener.opened(opened);
            } else {
                opened.close();
            }
        }

        @Override
        public void received(Frame frame) {
            received(List.of(frame));
        }

        @Override
        public void received(List<Frame> frames) {
            if (isOpen) {
                listener.received(frames);
            }
        }

        @Override
        public void malformed(Cause cause, String reason) {
            if (isOpen) {
                listener.malformed(cause, reason);
            }
        }

        @Override
        public void closed(String reason) {
            if (pipe != null) {
                openPipes.remove(pipe);
            }
            listener.closed(reason);
        }
    }
}

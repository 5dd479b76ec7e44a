package io.coordination.sample.link;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A transport whose links can be cut. It closes their WebSockets, and each new one as soon as it opens. */
final class SwitchedTransport implements Transport {

    private final Transport transport;
    private final Map<Pipe, SwitchedListener> openPipes = new ConcurrentHashMap<>();

    /** When each address may be dialed again, as a value of {@link System#nanoTime()}. */
    private final Map<URI, Long> blockedUntil = new ConcurrentHashMap<>();

    /** A value of {@link System#nanoTime()}. */
    private volatile long cutOffUntil = System.nanoTime();

    SwitchedTransport(Transport transport) {
        this.transport = transport;
    }

    /** Replaces an earlier cut. Afterwards the starter opens the links again by itself. */
    void cutOffFor(Duration duration) {
        cutOffUntil = System.nanoTime() + duration.toNanos();
        closeCutPipes();
    }

    /** Cuts the link to one instance. Either side may have opened it, so that instance must do the same. */
    void blockFor(URI address, Duration duration) {
        blockedUntil.put(address, System.nanoTime() + duration.toNanos());
        closeCutPipes();
    }

    private void closeCutPipes() {
        openPipes.forEach((pipe, listener) -> {
            if (listener.isCut()) {
                pipe.close();
            }
        });
    }

    boolean isCutOff() {
        return cutOffUntil - System.nanoTime() > 0;
    }

    @Override
    public void listen(Acceptor acceptor) {
        transport.listen(() -> new SwitchedListener(acceptor.accept(), null));
    }

    @Override
    public void dial(URI address, Pipe.Listener listener) {
        transport.dial(address, new SwitchedListener(listener, address));
    }

    @Override
    public void close() {
        transport.close();
    }

    private final class SwitchedListener implements Pipe.Listener {

        private final Pipe.Listener listener;
        private final @Nullable URI dialed;
        private @Nullable Pipe pipe;
        private boolean isOpen;

        SwitchedListener(Pipe.Listener listener, @Nullable URI dialed) {
            this.listener = listener;
            this.dialed = dialed;
        }

        boolean isCut() {
            Long until = dialed == null ? null : blockedUntil.get(dialed);
            return isCutOff() || (until != null && until - System.nanoTime() > 0);
        }

        @Override
        public void opened(Pipe opened) {
            pipe = opened;
            // Added before the check, so that a concurrent cut cannot miss the pipe
            openPipes.put(opened, this);
            isOpen = !isCut();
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

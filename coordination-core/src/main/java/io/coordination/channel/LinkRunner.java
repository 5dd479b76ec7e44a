package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.runtime.EffectQueue;
import io.coordination.runtime.internal.Mutex;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Link} over a connection ({@link Pipe}). Each step of the link runs under a lock. After releasing the
 * lock, the runner writes the link's frames, one write at a time, and calls the listener in step order.
 */
final class LinkRunner implements Pipe.Listener, Link.Listener {

    private final Link.Listener listener;
    private final TimeSource time;
    private final Link link;
    private final Mutex lock = new Mutex();
    private final EffectQueue effects = new EffectQueue();

    // Guarded by the lock
    private @Nullable Pipe pipe;
    private boolean writing;

    /** Whether a thread is inside {@link Pipe#write}. That thread continues writing when the call returns. */
    private boolean inWrite;

    // Written under the lock; the channel reads these without it
    volatile String remoteAddress = "";
    volatile long lastReceivedAt;
    volatile int rank;
    volatile List<String> receivers = List.of();

    /** The process at the remote end, once it has been admitted. */
    volatile @Nullable ProcessId process;

    /** The processes that announced their shutdown during this link's handshake. Guarded by the channel's lock. */
    final List<ProcessId> stoppedDuringHandshake = new ArrayList<>();

    LinkRunner(
            String dialedNodeId,
            Function<LinkRunner, Link.Listener> listenerFactory,
            LinkIdentity identity,
            TimeSource time) {

        this.time = time;
        Moment now = time.now();
        this.lastReceivedAt = now.nanos();
        this.link = new Link(dialedNodeId, identity, this, now);
        this.listener = listenerFactory.apply(this);
    }

    @Override
    public void opened(Pipe opened) {
        update(now -> {
            pipe = opened;
            remoteAddress = opened.remote();
            link.onOpened(opened.isMutuallyAuthenticated(), now);
        });
    }

    @Override
    public void received(Frame frame) {
        received(List.of(frame));
    }

    @Override
    public void received(List<Frame> frames) {
        update(now -> {
            link.onReceived(frames, now);
            lastReceivedAt = link.lastReceivedAt;
        });
    }

    @Override
    public void malformed(Cause cause, String reason) {
        update(now -> link.onMalformed(cause, reason));
    }

    @Override
    public void closed(String reason) {
        update(now -> {
            pipe = null;
            link.onClosed(reason);
        });
    }

    boolean offer(Lane lane, Destination destination, Body body) {
        Pipe target;
        lock.lock();
        try {
            target = pipe;
            if (!link.offer(lane, destination, body)) {
                return false;
            } else if (writing || target == null) {
                // The write in progress starts the next write when it completes
                return true;
            }
            writing = true;
        } finally {
            lock.unlock();
        }
        if (lane == Lane.CONTROL) {
            resumeWriting();
        } else {
            target.whenReady(this::resumeWriting);
        }
        return true;
    }

    void tick() {
        update(link::tick);
    }

    void onReplaced() {
        update(now -> link.onClosed("it was replaced by another link to the same instance."));
    }

    void closeGracefully(String reason) {
        update(now -> link.closeGracefully(reason));
    }

    long nextTickAt() {
        return lock.call(link::nextTickAt);
    }

    /** Returns null unless the link is up. */
    Link.@Nullable Statistics statistics() {
        return lock.call(() -> link.isUp() ? link.statistics() : null);
    }

    @Override
    public void admit(ProcessId remoteProcess) throws LinkRefusedException {
        rank = link.handshake.rank;
        receivers = link.handshake.remoteReceivers();
        listener.admit(remoteProcess);
        process = remoteProcess;
    }

    @Override
    public void onUp() {
        effects.add(listener::onUp);
    }

    @Override
    public void onMessages(List<Frame.Message> messages) {
        effects.add(() -> listener.onMessages(messages));
    }

    @Override
    public void onEnded(@Nullable Cause cause, String reason, boolean announced) {
        effects.add(() -> listener.onEnded(cause, reason, announced));
    }

    private void update(Consumer<Moment> step) {
        lock.run(() -> step.accept(time.now()));
        write();
        effects.run();
    }

    private void write() {
        boolean hasWritten = false;
        while (true) {
            List<Frame> batch;
            Pipe target;
            lock.lock();
            try {
                inWrite = inWrite && !hasWritten;
                target = pipe;
                if (writing || inWrite || target == null) {
                    return;
                }
                batch = link.nextFrames();
                if (batch.isEmpty() && !link.isClosed()) {
                    return;
                }
                writing = true;
                inWrite = !batch.isEmpty();
            } finally {
                lock.unlock();
            }
            if (batch.isEmpty()) {
                // "writing" stays true, so that nothing more is written
                target.close();
                // The link may have just ended because its cipher failed
                effects.run();
                return;
            }
            target.write(batch, this::resumeWriting);
            hasWritten = true;
        }
    }

    private void resumeWriting() {
        lock.lock();
        try {
            writing = false;
            if (inWrite) {
                return;
            }
        } finally {
            lock.unlock();
        }
        write();
    }
}

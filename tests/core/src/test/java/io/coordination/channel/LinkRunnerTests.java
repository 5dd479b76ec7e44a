package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LinkRunnerTests {

    private static final int LARGE_BODY_BYTES = 60_000;

    private final VirtualTime time = new VirtualTime();

    /** A connection that completes each write immediately, unless the test asks it to delay the next one. */
    private static final class TestPipe implements Pipe {

        private final Queue<Frame> frames = new ArrayDeque<>();
        private final Queue<Runnable> deferredWrites = new ArrayDeque<>();
        private boolean shouldDelayNextWrite;
        private Runnable delayedCompletion = () -> {};
        private int writes;
        private int depth;
        private int maxDepth;

        @Override
        public void write(List<Frame> batch, Runnable onWritten) {
            writes++;
            maxDepth = Math.max(maxDepth, ++depth);
            frames.addAll(batch);
            if (shouldDelayNextWrite) {
                shouldDelayNextWrite = false;
                delayedCompletion = onWritten;
            } else {
                onWritten.run();
            }
            depth--;
        }

        @Override
        public void whenReady(Runnable task) {
            deferredWrites.add(task);
        }

        @Override
        public void close() {}

        @Override
        public boolean isMutuallyAuthenticated() {
            return true;
        }

        @Override
        public String remote() {
            return "test";
        }
    }

    static final class NoOpListener implements Link.Listener {

        @Override
        public void admit(ProcessId process) {}

        @Override
        public void onUp() {}

        @Override
        public void onMessages(List<Frame.Message> messages) {}

        @Override
        public void onEnded(@Nullable Cause cause, String reason, boolean wasSent) {}
    }

    private LinkRunner createRunner(String self, String dialedNodeId) {
        LinkIdentity identity = new LinkIdentity(
                new ProcessId(self, 1),
                "tests",
                "group",
                null,
                List.of(1),
                Duration.ofSeconds(1),
                () -> self,
                null,
                null,
                List.of());
        return new LinkRunner(dialedNodeId, link -> new NoOpListener(), identity, time);
    }

    @Test
    void pingDoesNotOvertakeEndOfHandshake() {
        TestPipe pipe = new TestPipe();
        TestPipe returnPipe = new TestPipe();
        LinkRunner dialer = createRunner("a", "b");
        LinkRunner acceptor = createRunner("b", "");
        dialer.opened(pipe);
        acceptor.opened(returnPipe);
        returnPipe.shouldDelayNextWrite = true;
        acceptor.received(pipe.frames.remove());
        dialer.received(returnPipe.frames.remove());
        acceptor.received(pipe.frames.remove());

        acceptor.tick();
        returnPipe.delayedCompletion.run();

        assertThat(returnPipe.frames).hasExactlyElementsOfTypes(Frame.Accepted.class, Frame.Ping.class);
    }

    private LinkRunner connect(TestPipe pipe) {
        TestPipe returnPipe = new TestPipe();
        LinkRunner dialer = createRunner("a", "b");
        LinkRunner acceptor = createRunner("b", "");
        dialer.opened(pipe);
        acceptor.opened(returnPipe);
        while (!pipe.frames.isEmpty() || !returnPipe.frames.isEmpty()) {
            List.copyOf(pipe.frames).forEach(frame -> acceptor.received(pipe.frames.remove()));
            List.copyOf(returnPipe.frames).forEach(frame -> dialer.received(returnPipe.frames.remove()));
        }
        pipe.writes = 0;
        return dialer;
    }

    @Test
    void dataSharesTheNextWriteOfABusyPipe() {
        TestPipe pipe = new TestPipe();
        LinkRunner dialer = connect(pipe);

        for (int i = 0; i < 10; i++) {
            assertThat(dialer.offer(Lane.DATA, new Destination("talk"), Body.of(new byte[1])))
                    .isTrue();
        }
        assertThat(pipe.frames).isEmpty();
        pipe.deferredWrites.remove().run();

        assertThat(pipe.frames).hasSize(10);
        assertThat(pipe.writes).isEqualTo(1);
        assertThat(pipe.deferredWrites).isEmpty();
    }

    @Test
    void synchronousWritesDoNotNest() {
        TestPipe pipe = new TestPipe();
        LinkRunner dialer = connect(pipe);
        pipe.shouldDelayNextWrite = true;
        List<Boolean> accepted = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            accepted.add(dialer.offer(Lane.CONTROL, new Destination("talk"), Body.of(new byte[LARGE_BODY_BYTES])));
        }
        assertThat(accepted).containsOnly(true);
        assertThat(pipe.writes).as("while the first write is in flight").isEqualTo(1);
        pipe.delayedCompletion.run();

        assertThat(pipe.frames).hasSize(60);
        assertThat(pipe.writes)
                .as("one write for the first frame, then one for every four frames")
                .isEqualTo(16);
        assertThat(pipe.maxDepth).isEqualTo(1);
    }
}

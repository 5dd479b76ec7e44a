package io.coordination.channel;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A channel of a simulated process that can be paused. Messages that arrive during a pause are processed when the
 * process resumes.
 */
public record PausingChannel(Channel delegate, Executor processExecutor) implements Channel {

    @Override
    public boolean send(String node, Lane lane, Destination destination, Body body) {
        return delegate.send(node, lane, destination, body);
    }

    @Override
    public void receive(Destination destination, Receiver receiver) {
        delegate.receive(
                destination,
                (from, body) -> processExecutor.execute(() -> {
                    try {
                        receiver.received(from, body);
                    } catch (MalformedMessageException e) {
                        throw new AssertionError("No malformed message should be sent", e);
                    }
                }));
    }

    @Override
    public Subscription watch(Consumer<? super MemberChange> watcher) {
        return delegate.watch(change -> processExecutor.execute(() -> watcher.accept(change)));
    }

    @Override
    public List<Member> members() {
        return delegate.members();
    }
}

package io.coordination.channel;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A channel of a simulated process that can be paused. Messages that arrive during a pause are processed when the
 * process resumes.
 */
public record PausingChannel(Channel links, Executor process) implements Channel {

    @Override
    public boolean send(String node, Lane lane, Destination destination, Body body) {
        return links.send(node, lane, destination, body);
    }

    @Override
    public void receive(Destination destination, Receiver receiver) {
        links.receive(
                destination,
                (from, body) -> process.execute(() -> {
                    try {
                        receiver.received(from, body);
                    } catch (MalformedMessageException e) {
                        throw new AssertionError("No malformed message should be sent", e);
                    }
                }));
    }

    @Override
    public Subscription watch(Consumer<? super MemberChange> watcher) {
        return links.watch(change -> process.execute(() -> watcher.accept(change)));
    }

    @Override
    public List<Member> members() {
        return links.members();
    }
}

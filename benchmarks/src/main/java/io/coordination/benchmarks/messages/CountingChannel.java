package io.coordination.benchmarks.messages;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.channel.MemberChange;
import io.coordination.channel.MemberState;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Delivers synchronously to other members in this JVM, and reports the size of each body. */
final class CountingChannel implements Channel {

    private final ProcessId self;
    private final Map<String, CountingChannel> channels;
    private final IntConsumer sizeConsumer;
    private final Map<Destination, Receiver> receivers = new ConcurrentHashMap<>();

    private CountingChannel(ProcessId self, Map<String, CountingChannel> channels, IntConsumer sizeConsumer) {
        this.self = self;
        this.channels = channels;
        this.sizeConsumer = sizeConsumer;
    }

    /** Creates fully linked channels. */
    static List<CountingChannel> of(int members, IntConsumer sizeConsumer) {
        Map<String, CountingChannel> channels = new ConcurrentSkipListMap<>();
        for (int i = 0; i < members; i++) {
            ProcessId self = new ProcessId(Links.node(i), System.currentTimeMillis());
            channels.put(self.nodeId(), new CountingChannel(self, channels, sizeConsumer));
        }
        return List.copyOf(channels.values());
    }

    ProcessId self() {
        return self;
    }

    @Override
    public boolean send(String node, Lane lane, Destination destination, Body body) {
        CountingChannel other = channels.get(node);
        Receiver receiver = other == null ? null : other.receivers.get(destination);
        if (receiver == null) {
            return false;
        }
        sizeConsumer.accept(body.length());
        try {
            receiver.received(self, body);
        } catch (MalformedMessageException e) {
            throw new IllegalStateException(e);
        }
        return true;
    }

    @Override
    public void receive(Destination destination, Receiver receiver) {
        receivers.put(destination, receiver);
    }

    /** Membership never changes. */
    @Override
    public Subscription watch(Consumer<? super MemberChange> watcher) {
        return () -> {};
    }

    @Override
    public List<Member> members() {
        return channels.values().stream()
                .filter(other -> other != this)
                .map(other -> new Member(other.self.nodeId(), other.self, MemberState.UP, null, null, null, null, null))
                .toList();
    }
}

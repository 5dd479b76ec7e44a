package io.coordination.channel;

import io.coordination.ProcessId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A channel to one instance of a release. It records each message as its destination and its bytes in hex. */
public final class RecordingChannel implements Channel {

    public static final ProcessId REMOTE = new ProcessId("box-b", 1);

    public final Map<String, Receiver> receivers = new HashMap<>();
    public final List<String> sent = new ArrayList<>();

    @Override
    public boolean send(String node, Lane lane, Destination destination, Body body) {
        return sent.add(destination.name() + " " + HexFormat.of().formatHex(body.bytes()));
    }

    @Override
    public void receive(Destination destination, Receiver receiver) {
        receivers.put(destination.name(), receiver);
    }

    @Override
    public Subscription watch(Consumer<? super MemberChange> watcher) {
        return () -> {};
    }

    @Override
    public List<Member> members() {
        return List.of(new Member(REMOTE.nodeId(), REMOTE, MemberState.UP, null, null, null, null, null));
    }
}

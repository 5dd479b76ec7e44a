package io.coordination.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.Member;
import io.coordination.channel.MemberChange;
import io.coordination.channel.PeerChannel;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** One process in a {@link ChannelContract} test, which records the messages that it receives. */
final class ContractNode {

    static final Destination TEST_DESTINATION = new Destination("talk");

    final ProcessId id;
    final PeerChannel channel;
    final Queue<String> receivedMessages = new ConcurrentLinkedQueue<>();
    final Queue<Body> bodies = new ConcurrentLinkedQueue<>();
    final Queue<ProcessId> senders = new ConcurrentLinkedQueue<>();
    final Queue<MemberChange> changes = new ConcurrentLinkedQueue<>();

    ContractNode(ProcessId id, PeerChannel channel) {
        this.id = id;
        this.channel = channel;
        channel.receive(TEST_DESTINATION, (from, body) -> {
            senders.add(from);
            bodies.add(body);
            receivedMessages.add(new String(body.bytes(), UTF_8));
        });
        channel.watch(changes::add);
    }

    void send(ContractNode to, Lane lane, String text) {
        channel.send(to.id.nodeId(), lane, TEST_DESTINATION, Body.of(text.getBytes(UTF_8)));
    }

    List<String> receivedWithPrefix(String prefix) {
        return receivedMessages.stream().filter(text -> text.startsWith(prefix)).toList();
    }

    Member member(String node) {
        Member member = findMember(node);
        assertThat(member).as("member " + node).isNotNull();
        return Objects.requireNonNull(member);
    }

    @Nullable
    Member findMember(String node) {
        return channel.members().stream()
                .filter(member -> member.node().equals(node))
                .findFirst()
                .orElse(null);
    }
}

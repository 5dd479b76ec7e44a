package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.Loopback;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.conf.ConfiguratorFactory;
import org.jgroups.conf.ProtocolConfiguration;
import org.jgroups.conf.ProtocolStackConfigurator;

/**
 * Reliable multicast over TCP with the {@code tcp.xml} that JGroups ships, restricted to the loopback interface.
 * Members do not receive their own messages.
 */
final class JGroupsGroup implements Group {

    private final List<JChannel> members = new ArrayList<>();

    /** @param tcpProperties additional transport properties */
    JGroupsGroup(int memberCount, Map<String, String> tcpProperties, MessageListener listener) throws Exception {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < memberCount; i++) {
            ports.add(Loopback.freePort());
        }
        String hosts =
                ports.stream().map(port -> Loopback.host() + "[" + port + "]").collect(Collectors.joining(","));
        for (int member = 0; member < memberCount; member++) {
            JChannel channel = new JChannel(createStack(ports.get(member), hosts, tcpProperties));
            members.add(channel);
            channel.setDiscardOwnMessages(true);
            channel.setReceiver(new MemberReceiver(member, listener));
            channel.connect("benchmark");
        }
        for (JChannel channel : members) {
            Await.until(() -> channel.getView().size() == memberCount, "all members see each other");
        }
    }

    /**
     * Enables {@code TCP_NODELAY}, as {@code tcp-low-latency.xml} does. Otherwise, a message would wait until the
     * previous one is acknowledged.
     */
    private static ProtocolStackConfigurator createStack(int port, String hosts, Map<String, String> tcpProperties)
            throws Exception {
        Map<String, Map<String, String>> overrides = Map.of(
                "TCP",
                Map.of(
                        "bind_addr",
                        Loopback.host(),
                        "bind_port",
                        Integer.toString(port),
                        "tcp_nodelay",
                        "true",
                        "diag.enabled",
                        "false"),
                "TCPPING",
                Map.of("initial_hosts", hosts, "port_range", "0"),
                "FD_SOCK2",
                Map.of("bind_addr", Loopback.host()),
                "pbcast.GMS",
                Map.of("print_local_addr", "false"));
        ProtocolStackConfigurator stack = ConfiguratorFactory.getStackConfigurator("tcp.xml");
        for (ProtocolConfiguration protocol : stack.getProtocolStack()) {
            protocol.getProperties().putAll(overrides.getOrDefault(protocol.getProtocolName(), Map.of()));
            if (protocol.getProtocolName().equals("TCP")) {
                protocol.getProperties().putAll(tcpProperties);
            }
        }
        return stack;
    }

    @Override
    public void publish(int member, byte[] message) throws Exception {
        members.get(member).send(new BytesMessage(null, message));
    }

    @Override
    public void close() throws IOException {
        members.forEach(JChannel::close);
    }

    private record MemberReceiver(int member, MessageListener listener) implements Receiver {
        @Override
        public void receive(Message message) {
            listener.onMessage(member, ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength()));
        }
    }
}

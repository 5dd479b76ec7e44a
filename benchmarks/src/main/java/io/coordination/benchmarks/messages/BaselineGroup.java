package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The baseline: each message is sent over each link, and counted when the other end receives it. Messages lost on a
 * broken link are not resent.
 */
final class BaselineGroup implements Group {

    private static final Destination DESTINATION = new Destination("load");

    private final List<Channel> channels = new ArrayList<>();

    BaselineGroup(Links links, MessageListener listener) {
        for (Links.Endpoint endpoint : links.endpoints()) {
            int member = channels.size();
            endpoint.channel()
                    .receive(DESTINATION, (from, body) -> listener.onMessage(member, ByteBuffer.wrap(body.bytes())));
            channels.add(endpoint.channel());
        }
    }

    @Override
    public void publish(int member, byte[] message) throws InterruptedException {
        Body body = Body.of(message);
        for (int other = 0; other < channels.size(); other++) {
            if (other != member) {
                String node = Links.node(other);
                Await.until(
                        () -> channels.get(member).send(node, Lane.DATA, DESTINATION, body), "the link has capacity");
            }
        }
    }

    @Override
    public void close() {}
}

package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Causal messaging with the default settings, over links between listed or discovered instances. */
final class CausalGroup implements Group {

    static final String TOPIC = "load";

    /** Waits long enough that a busy machine does not fail the benchmark. */
    static final PublishOptions PUBLISH_OPTIONS = PublishOptions.defaults().withWaitAtMost(Duration.ofMinutes(1));

    /** A pass-through codec, because serialization cost is not being measured. */
    static final PayloadCodec PASS_THROUGH_CODEC = new PayloadCodec() {
        @Override
        public byte[] write(Object value) {
            return (byte[]) value;
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            return bytes;
        }

        // Reads in place, like the JSON codec. A JGroups receiver also gets a range of an array.
        @Override
        public Object read(byte[] array, int offset, int length, Type type) throws Exception {
            return type == ByteBuffer.class
                    ? ByteBuffer.wrap(array, offset, length)
                    : PayloadCodec.super.read(array, offset, length, type);
        }
    };

    private final List<CrossInstanceSynchronizer> members = new ArrayList<>();

    /** Must be created before the links are opened. */
    CausalGroup(Links links, MessageListener listener) {
        for (Links.Endpoint endpoint : links.endpoints()) {
            int member = members.size();
            CrossInstanceSynchronizer synchronizer = new SynchronizerBuilder(endpoint.self(), PASS_THROUGH_CODEC)
                    .channel(endpoint.channel())
                    .timeSource(endpoint.time())
                    .scheduler(endpoint.timer())
                    .build();
            synchronizer.subscribe(
                    Subscriber.of(TOPIC, ByteBuffer.class, message -> listener.onMessage(member, message.payload())));
            members.add(synchronizer);
        }
    }

    void start() throws InterruptedException {
        start(members);
    }

    /** Starts the members, and returns when all have joined. */
    static void start(List<CrossInstanceSynchronizer> members) throws InterruptedException {
        members.forEach(CrossInstanceSynchronizer::start);
        for (CrossInstanceSynchronizer member : members) {
            Await.until(() -> member.status().state() == MessagesStatus.State.JOINED, "a member has joined");
        }
    }

    @Override
    public void publish(int member, byte[] message) {
        var unused = members.get(member).publish(TOPIC, message, PUBLISH_OPTIONS);
    }

    @Override
    public void close() {
        members.forEach(CrossInstanceSynchronizer::close);
    }
}

package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.loopback.Patience;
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

/** The product, with its defaults, over links of listed members or of copies. */
final class CausalOrder implements Group {

    static final String TOPIC = "load";

    /** A benchmark must not end because the machine had something else to do. */
    static final PublishOptions PATIENT = PublishOptions.defaults().withWaitAtMost(Duration.ofMinutes(1));

    /** What a codec costs is not the question. */
    static final PayloadCodec BYTES = new PayloadCodec() {
        @Override
        public byte[] write(Object value) {
            return (byte[]) value;
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            return bytes;
        }

        /** Reads in place, as the codec for JSON does. A receiver of JGroups is given a part of an array as well. */
        @Override
        public Object read(byte[] array, int offset, int length, Type type) throws Exception {
            return type == ByteBuffer.class
                    ? ByteBuffer.wrap(array, offset, length)
                    : PayloadCodec.super.read(array, offset, length, type);
        }
    };

    private final List<CrossInstanceSynchronizer> members = new ArrayList<>();

    /** To be made before the links are opened. */
    CausalOrder(Links links, Ear ear) {
        for (Links.End end : links.ends()) {
            int member = members.size();
            CrossInstanceSynchronizer synchronizer = new SynchronizerBuilder(end.self(), BYTES)
                    .channel(end.channel())
                    .timeSource(end.time())
                    .scheduler(end.timer())
                    .build();
            synchronizer.subscribe(
                    Subscriber.of(TOPIC, ByteBuffer.class, message -> ear.heard(member, message.payload())));
            members.add(synchronizer);
        }
    }

    void start() throws InterruptedException {
        start(members);
    }

    /** Returns when all take part. */
    static void start(List<CrossInstanceSynchronizer> members) throws InterruptedException {
        members.forEach(CrossInstanceSynchronizer::start);
        for (CrossInstanceSynchronizer member : members) {
            Patience.until(() -> member.status().state() == MessagesStatus.State.JOINED, "a member takes part");
        }
    }

    @Override
    public void publish(int member, byte[] message) {
        var unused = members.get(member).publish(TOPIC, message, PATIENT);
    }

    @Override
    public void close() {
        members.forEach(CrossInstanceSynchronizer::close);
    }
}

package io.coordination.channel;

import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.test.ChannelContract;
import io.coordination.test.ChannelsUnderTest;
import io.coordination.test.InMemoryNetwork;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs the contract in real time, with several threads running the steps of each link. */
class LoopbackChannelTests extends ChannelContract {

    @Override
    protected ChannelsUnderTest newNetwork() {
        SystemTimeSource time = new SystemTimeSource();
        SystemScheduler networkScheduler = new SystemScheduler(time);
        SystemScheduler channelScheduler = new SystemScheduler(time);
        InMemoryNetwork network = new InMemoryNetwork(time, networkScheduler, Duration.ZERO, 1_000_000_000);
        return new ChannelsUnderTest() {
            @Override
            public URI address(String node) {
                return InMemoryNetwork.address(node);
            }

            @Override
            public Transport transport(String node) {
                return network.transport(node);
            }

            @Override
            public TimeSource time() {
                return time;
            }

            @Override
            public Scheduler scheduler() {
                return channelScheduler;
            }

            @Override
            public void await(String description, BooleanSupplier condition) {
                while (!condition.getAsBoolean()) {
                    LockSupport.parkNanos(1_000_000);
                }
            }

            @Override
            public void breakPipes(String node) {
                network.breakPipes(node);
            }

            @Override
            public void close() {
                networkScheduler.close();
                channelScheduler.close();
            }
        };
    }
}

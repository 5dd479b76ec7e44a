package io.coordination.test;

import io.coordination.channel.Transport;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.net.URI;
import java.util.function.BooleanSupplier;

/**
 * The network fixture for {@link ChannelContract}. It provides addresses, transports and time, and ways to wait and to
 * inject failures.
 */
public interface ChannelsUnderTest extends AutoCloseable {

    /** {@return the address at which an instance accepts connections, which never changes} */
    URI address(String node);

    /** {@return a transport for one process of the given instance} */
    Transport transport(String node);

    /** {@return the clocks of all processes} */
    TimeSource time();

    /** {@return a scheduler on the scale of {@link #time()}} */
    Scheduler scheduler();

    /**
     * Advances time until the condition holds, and fails if it never does.
     *
     * @param description a human-readable description of the condition
     * @param condition the condition, which is evaluated repeatedly
     */
    void await(String description, BooleanSupplier condition);

    /** Breaks the connections of an instance, as a router restart would. */
    void breakPipes(String node);

    @Override
    void close();
}

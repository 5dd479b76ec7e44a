package io.coordination.peerjob;

import io.coordination.ProcessId;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Rows;
import io.coordination.peer.PeerGroup;
import io.coordination.test.InMemoryNetwork;
import io.coordination.test.VirtualTime;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The voters a, b and c, and any number of workers, connected by real links in virtual time. Each message takes one
 * millisecond.
 */
final class LinkedVoters {

    static final List<String> VOTERS = List.of("a", "b", "c");
    static final Duration GRANT_DURATION = Duration.ofSeconds(10);

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);
    private static final PeerGroup GROUP = new PeerGroup(VOTERS, GRANT_DURATION, MAX_CLOCK_SKEW, true);

    final VirtualTime time = new VirtualTime();
    final InMemoryNetwork network = new InMemoryNetwork(time, time, Duration.ofMillis(1), 100_000_000);
    final Map<String, Duration> clockOffsets = new HashMap<>();
    final Set<String> nodesUnableToLock = new HashSet<>();

    private final Map<String, PeerChannel> channels = new HashMap<>();
    private final Map<String, PeerJobStore> stores = new HashMap<>();
    private long lastIncarnation;

    void start(String... nodes) {
        for (String node : nodes) {
            ProcessId id = new ProcessId(node, ++lastIncarnation);
            PeerChannel channel = createChannel(id);
            stores.put(
                    node,
                    new PeerJobStore(id, GROUP, channel, () -> !nodesUnableToLock.contains(node), clock(node), time));
            channel.start();
        }
        time.advance(Duration.ofSeconds(1));
    }

    void startWithoutStore(String... nodes) {
        for (String node : nodes) {
            createChannel(new ProcessId(node, ++lastIncarnation)).start();
        }
    }

    private PeerChannel createChannel(ProcessId id) {
        PeerChannel channel = new PeerChannelBuilder(id, network.transport(id.nodeId()), clock(id.nodeId()), time)
                .members(VOTERS.stream().collect(Collectors.toMap(voter -> voter, InMemoryNetwork::address)))
                .secret(Secret.of("a secret for tests only"))
                .maxClockDifference(MAX_CLOCK_SKEW)
                .build();
        channels.put(id.nodeId(), channel);
        return channel;
    }

    private TimeSource clock(String node) {
        long offsetMicros = clockOffsets.getOrDefault(node, Duration.ZERO).toNanos() / 1_000;
        return () -> new Moment(time.nanos(), time.micros() + offsetMicros);
    }

    void stop(String... nodes) {
        for (String node : nodes) {
            channel(node).close();
        }
        time.advance(Duration.ofMillis(10));
    }

    PeerChannel channel(String node) {
        return Objects.requireNonNull(channels.get(node));
    }

    PeerJobStore store(String node) {
        return Objects.requireNonNull(stores.get(node));
    }

    Rows read(String node, List<String> jobs) {
        return call(node, store -> store.read(jobs));
    }

    Set<String> replace(String node, List<Change> changes) {
        return call(node, store -> store.replace(changes));
    }

    Map<String, String> histories(String node, List<String> jobs) {
        return call(node, store -> store.histories(jobs));
    }

    /** Makes a blocking call on another thread, and advances the time only while that thread is waiting. */
    private <T> T call(String node, Function<PeerJobStore, T> action) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread caller = new Thread(() -> {
            try {
                result.complete(action.apply(store(node)));
            } catch (RuntimeException failure) {
                result.completeExceptionally(failure);
            }
        });
        caller.setDaemon(true);
        caller.start();
        while (caller.isAlive() && !Thread.currentThread().isInterrupted()) {
            if (caller.getState() == Thread.State.WAITING) {
                time.advance(Duration.ofMillis(1));
            }
            Thread.yield();
        }
        return Objects.requireNonNull(result.getNow(null), "The call has not returned.");
    }
}

package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.process.Line.Kind;
import io.coordination.test.network.Ports;
import io.coordination.test.network.Wires;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Instances under load, the network connections between them, and the database that they write to. Not thread-safe. */
final class Cluster implements AutoCloseable {

    static final List<String> NODES = List.of("box-a", "box-b", "box-c");
    /** The lease duration for locks, leaders and votes. A renewed lease outlasts a pause of two seconds. */
    static final Duration LEASE = Duration.ofSeconds(4);

    static final String SEAT = "0";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    final List<String> nodes;
    final boolean hasMemberList;
    private final long seed;
    private final Product product;
    private final List<String> extraArguments;
    private final Path directory;
    private final History history = new History();
    private final Journal journal;
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Wires wires;
    private final Map<String, ChildProcess> children = new TreeMap<>();
    private int runCount;

    /**
     * Starts all instances with the peers store.
     *
     * @param extraArguments additional arguments for all instances
     */
    Cluster(String name, long seed, String... extraArguments) {
        this(name, seed, Store.PEERS, Product.today(List.of()), extraArguments);
    }

    /**
     * Starts all instances.
     *
     * @param product the version that the instances run, unless they are later restarted with another one
     * @param extraArguments additional arguments for all instances
     */
    Cluster(String name, long seed, Store store, Product product, String... extraArguments) {
        this(name, seed, store, product, NODES, extraArguments);
    }

    /** Starts instances without a member list, which discover each other through the store. */
    static Cluster withDiscovery(String name, int count, Store store, Product product, String... extraArguments) {
        return new Cluster(
                name,
                count,
                store,
                product,
                IntStream.range(0, count)
                        .mapToObj(number -> "instance-" + number)
                        .toList(),
                extraArguments);
    }

    private Cluster(String name, long seed, Store store, Product product, List<String> nodes, String[] extraArguments) {
        this.nodes = nodes;
        this.hasMemberList = nodes.equals(NODES);
        this.seed = seed;
        this.product = product;
        this.extraArguments = Stream.concat(store.arguments().stream(), Stream.of(extraArguments))
                .toList();
        this.directory = Path.of("target", "processes", name);
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.journal = store.startDatabase(directory.resolve("postgres.log"));
        product.createTables(journal.url());
        Ports freePorts = new Ports(ProcessHandle.current().pid());
        NODES.forEach(node -> ports.put(node, freePorts.next()));
        this.wires = new Wires(ports, freePorts);
        nodes.forEach(this::start);
        nodes.forEach(this::awaitReady);
    }

    History history() {
        return history;
    }

    Journal journal() {
        return journal;
    }

    Wires wires() {
        return wires;
    }

    ChildProcess child(String node) {
        ChildProcess child = children.get(node);
        if (child == null) {
            throw new IllegalArgumentException("There is no instance with the node id " + node + ".");
        }
        return child;
    }

    void start(String node) {
        start(node, product);
    }

    void start(String node, Product release) {
        runCount++;
        Run run = new Run(node, runCount);
        List<String> arguments = arguments(run);
        for (String argument : release.arguments()) {
            // Spring would join the values of a repeated argument
            String name = argument.split("=", 2)[0] + "=";
            arguments.removeIf(existing -> existing.startsWith(name));
            arguments.add(argument);
        }
        children.put(
                node, new ChildProcess(run, release.classPath(), arguments, directory.resolve(node + ".log"), history));
    }

    /** Makes an instance acquire the lock of one seat and hold it until the instance receives another command. */
    Line holdSeat(String node) {
        child(node).send("hold " + SEAT);
        return child(node).awaitResponse(Kind.GRANTED);
    }

    /**
     * Pauses the leader while it holds a seat, and verifies that its late write is fenced off.
     *
     * @param whilePaused called with the node id of the paused instance, after other instances have taken over its seat
     *     and the leadership
     */
    void pauseLeaderUntilItsLeasesExpire(Consumer<String> whilePaused) {
        ReportedLease leadership = awaitLeader();
        ChildProcess paused = child(leadership.run.node);
        Line held = holdSeat(leadership.run.node);
        paused.pause();
        awaitSuccessors(leadership, held);
        whilePaused.accept(leadership.run.node);
        paused.resume();

        paused.send("write");
        Line write = paused.awaitResponse(Kind.REJECTED);
        assertThat(write.token()).isEqualTo(held.token());
        assertThat(write.isHeld()).isFalse();
        await(
                "the loss of the lease is reported",
                () -> history.lease(SEAT, held.token()).isLost());
        await("the paused instance learns that it is no longer the leader", leadership::isLost);
        paused.send("release");
        assertThat(paused.awaitResponse(Kind.RELEASED).isHeld()).isFalse();
    }

    /**
     * Kills the leader while it holds a seat, waits until other instances have taken over the seat and the leadership,
     * and restarts it.
     */
    void killLeaderAndRestartIt() {
        ReportedLease leadership = awaitLeader();
        Line held = holdSeat(leadership.run.node);
        child(leadership.run.node).kill();
        awaitSuccessors(leadership, held);
        clearFaults();
        awaitLinks();
        awaitProgress(nodes);
    }

    private void awaitSuccessors(ReportedLease leadership, Line held) {
        await("another instance has written to the seat", () -> journal.lastToken(SEAT) > held.token());
        await(
                "another instance leads and has written",
                () -> journal.lastToken(LeaderWorkload.GROUP) > leadership.token);
    }

    /** Removes all faults, so that every instance is running and reachable. */
    void clearFaults() {
        wires.heal();
        for (String node : nodes) {
            if (child(node).isAlive()) {
                child(node).resume();
            } else {
                start(node);
            }
        }
        nodes.forEach(this::awaitReady);
    }

    void awaitReady(String node) {
        await(node + " is ready", () -> child(node).isReady());
    }

    /** Waits until the condition is true. */
    void await(String description, Callable<Boolean> condition) {
        try {
            Awaitility.await(description)
                    .atMost(TIMEOUT.multipliedBy(nodes.size() / NODES.size()))
                    .until(condition);
        } catch (ConditionTimeoutException timeout) {
            throw new IllegalStateException("Timed out waiting until " + description, timeout);
        }
    }

    /** Waits until each given instance has acquired a lease, written, and received a message after this call. */
    void awaitProgress(List<String> nodes) {
        long now = System.nanoTime();
        for (String node : nodes) {
            await(node + " makes progress", () -> history.progress().hasReported(node, Kind.ACCEPTED, now));
            await(
                    node + " receives messages from other instances",
                    () -> history.progress().hasReported(node, Kind.RECEIVED, now));
        }
    }

    /** Waits until every instance sees all the others. */
    void awaitLinks() {
        for (String node : nodes) {
            await(node + " has its links", () -> {
                String linkStates = queryLinks(node);
                return nodes.stream().allMatch(other -> other.equals(node) || linkStates.contains(other))
                        && !linkStates.contains("GONE")
                        && !linkStates.contains("SUSPECTED");
            });
        }
    }

    /** Waits until both ends of each pair of instances report a link of the given type. */
    void awaitLinks(LinkType linkType) {
        for (String node : nodes) {
            String expected = nodes.stream()
                    .filter(other -> !other.equals(node))
                    .map(other -> other + "=" + linkType)
                    .sorted()
                    .collect(Collectors.joining(" "));
            await(node + " has the links " + expected, () -> {
                child(node).send("link-types");
                return child(node).awaitResponse(Kind.LINKS).detail().equals(expected);
            });
        }
    }

    /** Returns an instance's view of the others, such as {@code box-b=UP box-c=GONE}. */
    String queryLinks(String node) {
        child(node).send("links");
        return child(node).awaitResponse(Kind.LINKS).detail();
    }

    /** Waits until there is a leader, and returns its lease. */
    ReportedLease awaitLeader() {
        long now = System.nanoTime();
        await(
                "an instance leads",
                () -> history.latestLease(LeaderWorkload.GROUP)
                        .filter(lease -> lease.wasHeldAfter(now))
                        .isPresent());
        return history.latestLease(LeaderWorkload.GROUP).orElseThrow();
    }

    void checkHistory() {
        history.check(journal);
    }

    @Override
    public void close() {
        children.values().stream().filter(ChildProcess::isAlive).forEach(ChildProcess::kill);
        wires.close();
        journal.close();
    }

    private List<String> arguments(Run run) {
        List<String> arguments = new ArrayList<>(List.of(
                "--coordination.node-id=" + run.node,
                "--coordination.locks.wait-at-most=2s",
                "--coordination.election.groups." + LeaderWorkload.GROUP + ".lease=" + LEASE,
                "--coordination.locks.lease=" + LEASE,
                "--logging.level.io.coordination.lock=error",
                "--spring.datasource.url=" + journal.url(),
                "--spring.datasource.hikari.maximum-pool-size=5",
                "--spring.jmx.enabled=false",
                "--spring.main.banner-mode=off",
                "--process.writer=" + run,
                "--process.seed=" + (seed * 1_000 + run.number)));
        if (hasMemberList) {
            addMembers(run, arguments);
        }
        arguments.addAll(extraArguments);
        return arguments;
    }

    private void addMembers(Run run, List<String> arguments) {
        arguments.addAll(List.of(
                "--coordination.peers.secret=a secret for tests only",
                "--coordination.peers.grant=" + LEASE,
                "--coordination.peers.address=127.0.0.1",
                "--coordination.peers.port=" + ports.get(run.node)));
        for (String node : NODES) {
            int port = node.equals(run.node) ? ports.get(node) : wires.port(run.node, node);
            arguments.add("--coordination.peers.members." + node + "=ws://127.0.0.1:" + port);
        }
        // One instance has persistent state, and the others rely on their clocks
        if (run.node.equals(NODES.get(0))) {
            arguments.add("--coordination.peers.data-directory=" + directory.resolve(run.node + "-data"));
        }
    }
}

package io.coordination.process;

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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Instances under load, the wires between them, and the database to which they write. For one thread. */
final class Cluster implements AutoCloseable {

    static final List<String> NODES = List.of("box-a", "box-b", "box-c");
    static final Duration GRANT = Duration.ofSeconds(1);

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    final List<String> nodes;
    private final boolean areListed;
    private final long seed;
    private final Product product;
    private final List<String> more;
    private final Path directory;
    private final History history = new History();
    private final Journal journal;
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Wires wires;
    private final Map<String, Child> children = new TreeMap<>();
    private int runs;

    /** @param more arguments for all instances */
    Cluster(String name, long seed, String... more) {
        this(name, seed, Store.PEERS, Product.today(List.of()), more);
    }

    /**
     * Starts all instances.
     *
     * @param product what they run with, unless they are started with another one later
     * @param more arguments for all instances
     */
    Cluster(String name, long seed, Store store, Product product, String... more) {
        this(name, seed, store, product, NODES, more);
    }

    /** Starts instances that are not listed, and find each other in the store. */
    static Cluster ofCopies(String name, int copies, Store store, String... more) {
        return new Cluster(
                name,
                copies,
                store,
                Product.today(List.of()),
                IntStream.range(0, copies).mapToObj(number -> "copy-" + number).toList(),
                more);
    }

    private Cluster(String name, long seed, Store store, Product product, List<String> nodes, String[] more) {
        this.nodes = nodes;
        this.areListed = nodes.equals(NODES);
        this.seed = seed;
        this.product = product;
        this.more = Stream.concat(store.arguments().stream(), Stream.of(more)).toList();
        this.directory = Path.of("target", "processes", name);
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.journal = store.journal(directory.resolve("postgres.log"));
        product.createTables(journal.url());
        Ports free = new Ports(ProcessHandle.current().pid());
        NODES.forEach(node -> ports.put(node, free.next()));
        this.wires = new Wires(ports, free);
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

    Child child(String node) {
        Child child = children.get(node);
        if (child == null) {
            throw new IllegalArgumentException("There is no node " + node + ".");
        }
        return child;
    }

    void start(String node) {
        start(node, product);
    }

    void start(String node, Product with) {
        runs++;
        Run run = new Run(node, runs);
        List<String> arguments = arguments(run);
        for (String argument : with.arguments()) {
            // Spring joins the values of an argument that is given twice
            String name = argument.split("=", 2)[0] + "=";
            arguments.removeIf(each -> each.startsWith(name));
            arguments.add(argument);
        }
        children.put(node, new Child(run, with.classPath(), arguments, directory.resolve(node + ".log"), history));
    }

    /** Has a node hold a seat, and nothing else, until it is told otherwise. */
    Line hold(String node, String seat) {
        child(node).tell("hold " + seat);
        return child(node).answer(Kind.GRANTED);
    }

    /** Has a node hold a seat, and stops it until another has written there. */
    Line holdPastItsLease(String node, String seat) {
        Line held = hold(node, seat);
        child(node).stop();
        await("another has written", () -> journal().lastToken(seat) > held.token());
        child(node).goOn();
        return held;
    }

    /** Whatever was done to them: all run, and nothing is between them. */
    void heal() {
        wires.heal();
        for (String node : NODES) {
            if (child(node).isAlive()) {
                child(node).goOn();
            } else {
                start(node);
            }
        }
        NODES.forEach(this::awaitReady);
    }

    void awaitReady(String node) {
        await(node + " is ready", () -> child(node).isReady());
    }

    /** Waits until something has happened that is expected to. */
    void await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await(what)
                    .atMost(PATIENCE.multipliedBy(nodes.size() / NODES.size()))
                    .until(condition);
        } catch (ConditionTimeoutException late) {
            throw new IllegalStateException("Not so in time: " + what, late);
        }
    }

    /** Waits until each of these nodes has acquired a lease, written, and heard something from now on. */
    void awaitProgress(List<String> nodes) {
        long now = System.nanoTime();
        for (String node : nodes) {
            await(node + " goes on", () -> history.progress().hasSaid(node, Kind.ACCEPTED, now));
            await(node + " hears others", () -> history.progress().hasSaid(node, Kind.HEARD, now));
        }
    }

    /** Waits until all nodes see all others. */
    void awaitLinks() {
        for (String node : nodes) {
            await(node + " has its links", () -> {
                child(node).tell("links");
                String links = child(node).answer(Kind.LINKS).words();
                return nodes.stream().allMatch(other -> other.equals(node) || links.contains(other))
                        && !links.contains("GONE")
                        && !links.contains("SUSPECTED");
            });
        }
    }

    /** Waits until somebody leads, and returns who. */
    Hold awaitLeader() {
        long now = System.nanoTime();
        await(
                "somebody leads",
                () -> history.newest(Leading.GROUP)
                        .filter(hold -> hold.heldAfter(now))
                        .isPresent());
        return history.newest(Leading.GROUP).orElseThrow();
    }

    /** Waits until another one leads than the one with this term, and has written. */
    void awaitLeaderAfter(long term) {
        await("another one leads", () -> journal.lastToken(Leading.GROUP) > term);
    }

    void check() {
        history.check(journal);
    }

    @Override
    public void close() {
        children.values().stream().filter(Child::isAlive).forEach(Child::kill);
        wires.close();
        journal.close();
    }

    private List<String> arguments(Run run) {
        List<String> arguments = new ArrayList<>(List.of(
                "--coordination.node-id=" + run.node,
                "--coordination.locks.wait-at-most=2s",
                "--coordination.election.groups." + Leading.GROUP + ".lease=1s",
                "--logging.level.io.coordination.lock=error",
                "--spring.datasource.url=" + journal.url(),
                "--spring.datasource.hikari.maximum-pool-size=5",
                "--spring.jmx.enabled=false",
                "--spring.main.banner-mode=off",
                "--process.writer=" + run,
                "--process.seed=" + (seed * 1_000 + run.number)));
        if (areListed) {
            addMembers(run, arguments);
        }
        arguments.addAll(more);
        return arguments;
    }

    private void addMembers(Run run, List<String> arguments) {
        arguments.addAll(List.of(
                "--coordination.peers.secret=a secret for tests only",
                "--coordination.peers.grant=" + GRANT.toMillis() + "ms",
                "--coordination.peers.address=127.0.0.1",
                "--coordination.peers.port=" + ports.get(run.node)));
        for (String node : NODES) {
            int port = node.equals(run.node) ? ports.get(node) : wires.port(run.node, node);
            arguments.add("--coordination.peers.members." + node + "=ws://127.0.0.1:" + port);
        }
        // One of them has a memory, the others rely on their clocks
        if (run.node.equals(NODES.get(0))) {
            arguments.add("--coordination.peers.data-directory=" + directory.resolve(run.node + "-data"));
        }
    }
}

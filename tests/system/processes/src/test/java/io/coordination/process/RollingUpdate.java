package io.coordination.process;

import io.coordination.process.Line.Kind;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Replaces three instances of a release, one after another and under load, by today's, and back.
 *
 * <p>Arguments: the folder of the released jars; stores, or none for all; properties for today's
 * instances, such as {@code --coordination.store=local} to see that the checks find something.
 */
final class RollingUpdate {

    private static final Map<Kind, String> WORK = Map.of(
            Kind.ACCEPTED, "write under a lock",
            Kind.HEARD, "message of another instance",
            Kind.CHANGED, "change of the shared state");

    private static final int MOST_PRINTED = 10;

    /**
     * The longest time without success at one instance while one was replaced.
     *
     * @param restart how long the replaced instance was not ready
     */
    private record Pause(String node, Kind work, Duration length, String replaced, Duration restart) {

        /** A request may wait for a lock for so long, whatever happens to the instances. */
        private static final Duration TOLERANCE = Duration.ofSeconds(2);

        boolean isExplained() {
            // The replaced instance may wait once before its end, and once after its start
            return length.compareTo(restart.plus(TOLERANCE.multipliedBy(node.equals(replaced) ? 2 : 1))) <= 0;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%.1f s without a %s at %s, while %s restarted in %.1f s",
                    length.toMillis() / 1e3,
                    WORK.get(work),
                    node,
                    replaced,
                    restart.toMillis() / 1e3);
        }
    }

    private final PrintStream out;
    private final Cluster cluster;
    private final History history;

    private final HandledMessages messages;

    private RollingUpdate(Cluster cluster, PrintStream out) {
        this.out = out;
        this.cluster = cluster;
        this.history = cluster.history();
        cluster.awaitProgress(cluster.nodes);
        this.messages = new HandledMessages(cluster);
    }

    public static void main(String[] arguments) {
        Product released = Product.released(Path.of(arguments[0]));
        List<String> chosen = List.of(arguments).subList(1, arguments.length);
        Product today = Product.today(
                chosen.stream().filter(each -> each.startsWith("--")).toList());
        List<Store> stores = chosen.stream()
                .filter(each -> !each.startsWith("--"))
                .map(each -> Store.valueOf(each.toUpperCase(Locale.ROOT)))
                .toList();
        PrintStream out = System.out;
        // What is logged must not come between the verdicts
        System.setOut(System.err);
        boolean passed = true;
        for (Store store : stores.isEmpty() ? List.of(Store.values()) : stores) {
            String name = released.name() + "-" + store.name().toLowerCase(Locale.ROOT);
            try (Cluster cluster = start("update-" + name, store, released)) {
                RollingUpdate update = new RollingUpdate(cluster, out);
                for (Product next : List.of(today, released)) {
                    passed &= update.passes(name + " to " + next.name(), next);
                }
            } catch (IllegalStateException stuck) {
                passed = false;
                out.println(name + ": FAILED before the update. " + stuck.getMessage());
            }
        }
        System.exit(passed ? 0 : 1);
    }

    /** Instances on a database or Redis are copies that find each other, unless their release cannot do that. */
    private static Cluster start(String name, Store store, Product released) {
        String[] arguments = {
            "--spring.application.name=update",
            "--coordination.jdbc.initialize-schema=always",
            "--spring.main.sources=" + InboxListener.class.getName() + "," + StateLoad.class.getName()
        };
        return store == Store.PEERS || released.name().equals("0.1")
                ? new Cluster(name, 1, store, released, arguments)
                : Cluster.ofCopies(name, Cluster.NODES.size(), store, released, arguments);
    }

    /** Prints the verdict as well. */
    private boolean passes(String title, Product next) {
        int known = history.violations().size();
        String longest = "";
        try {
            List<Pause> pauses = cluster.nodes.stream()
                    .flatMap(node -> replace(node, next).stream())
                    .toList();
            longest = "; at most " + Collections.max(pauses, Comparator.comparing(Pause::length));
            pauses.stream()
                    .filter(pause -> !pause.isExplained())
                    .forEach(pause -> history.violated("Longer than the restart explains: " + pause + "."));
            messages.check();
        } catch (IllegalStateException stuck) {
            cluster.check();
            history.violated(String.valueOf(stuck.getMessage()));
        }
        List<String> violations = history.violations();
        List<String> found = violations.subList(known, violations.size());
        out.println(title + ": " + (found.isEmpty() ? "passed" : "FAILED") + longest);
        found.stream().limit(MOST_PRINTED).forEach(violation -> out.println("    " + violation));
        if (found.size() > MOST_PRINTED) {
            out.println("    and " + (found.size() - MOST_PRINTED) + " more");
        }
        return found.isEmpty();
    }

    private List<Pause> replace(String replaced, Product next) {
        Progress progress = history.progress();
        progress.forgetPauses();
        long began = System.nanoTime();
        cluster.child(replaced).terminate();
        cluster.start(replaced, next);
        cluster.awaitReady(replaced);
        long ready = System.nanoTime();
        List<Pause> pauses = new ArrayList<>();
        for (String node : cluster.nodes) {
            for (Kind kind : WORK.keySet()) {
                cluster.await(
                        "a " + WORK.get(kind) + " at " + node + " after " + replaced + " began with " + next.name(),
                        () -> progress.hasSaid(node, kind, ready));
                pauses.add(new Pause(
                        node, kind, progress.longestPause(node, kind), replaced, Duration.ofNanos(ready - began)));
            }
        }
        return pauses;
    }
}

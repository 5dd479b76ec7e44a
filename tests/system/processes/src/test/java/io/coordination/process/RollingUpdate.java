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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces three instances of a release with the current build and back again, one at a time and under load.
 *
 * <p>Arguments: the folder of the released jars; the stores and {@linkplain LinkType link types} to test, or none for
 * all;  and properties for the instances of the current build, such as {@code --coordination.store=local} to confirm
 * that the checks detect violations.
 */
final class RollingUpdate {

    private static final Map<Kind, String> WORK_DESCRIPTIONS = Map.of(
            Kind.ACCEPTED, "write under a lock",
            Kind.RECEIVED, "message from another instance",
            Kind.CHANGED, "change of the shared state");

    private static final int MAX_PRINTED = 10;

    /**
     * The longest time for which one instance reported no successful work of one kind while an instance was being
     * replaced.
     *
     * @param restart how long the replaced instance was not ready
     */
    private record Pause(String node, Kind work, Duration length, String replaced, Duration restart) {

        /** A request may wait this long for a lock even without a restart. */
        private static final Duration TOLERANCE = Duration.ofSeconds(2);

        boolean isExplainedByRestart() {
            // The replaced instance may wait once before it stops, and once after it starts
            return length.compareTo(restart.plus(TOLERANCE.multipliedBy(node.equals(replaced) ? 2 : 1))) <= 0;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%.1f s without a %s at %s, while %s restarted in %.1f s",
                    length.toMillis() / 1e3,
                    WORK_DESCRIPTIONS.get(work),
                    node,
                    replaced,
                    restart.toMillis() / 1e3);
        }
    }

    private final PrintStream out;
    private final Cluster cluster;
    private final History history;

    /** How discovered instances are linked, or null if the instances are listed as members. */
    private final @Nullable LinkType linkType;

    private final HandledMessages handledMessages;
    private final MessageLossChecker lossChecker;
    private final DurableWork durableWork;
    private final ShopWork shopWork;

    private RollingUpdate(Cluster cluster, @Nullable LinkType linkType, PrintStream out) {
        this.out = out;
        this.cluster = cluster;
        this.linkType = linkType;
        this.history = cluster.history();
        cluster.awaitProgress(cluster.nodes);
        awaitDiscoveredLinks();
        this.handledMessages = new HandledMessages(cluster);
        this.lossChecker = new MessageLossChecker(cluster);
        this.durableWork = new DurableWork(cluster);
        this.shopWork = new ShopWork(cluster);
    }

    public static void main(String[] arguments) {
        Product released = Product.released(Path.of(arguments[0]));
        List<String> options = List.of(arguments).subList(1, arguments.length);
        Product current = Product.today(
                options.stream().filter(argument -> argument.startsWith("--")).toList());
        List<String> names =
                options.stream().filter(argument -> !argument.startsWith("--")).toList();
        List<Store> stores = select(Store.values(), names);
        List<LinkType> linkTypes = select(LinkType.values(), names);
        List<String> validNames = Stream.of(List.of(Store.values()), List.of(LinkType.values()))
                .<Enum<?>>flatMap(List::stream)
                .map(RollingUpdate::name)
                .toList();
        if (!validNames.containsAll(names)) {
            System.out.println("The arguments must be among " + validNames + ", but are " + names + ".");
            System.exit(2);
        }
        PrintStream out = System.out;
        // Keep log output from being interleaved with the results
        System.setOut(System.err);
        // Not during the first restart, because the other members wait only 30 s for the stopped one
        Jvm.prepareArchive();
        boolean passed = true;
        for (Store store : stores) {
            // Instances on a database or Redis discover each other
            if (store == Store.PEERS) {
                passed &= runAndCheck(released, current, store, null, out);
            } else {
                for (LinkType linkType : linkTypes) {
                    passed &= runAndCheck(released, current, store, linkType, out);
                }
            }
        }
        System.exit(passed ? 0 : 1);
    }

    /** Returns the named values, or all values if none is named. */
    private static <E extends Enum<E>> List<E> select(E[] values, List<String> names) {
        List<E> selected =
                Stream.of(values).filter(value -> names.contains(name(value))).toList();
        return selected.isEmpty() ? List.of(values) : selected;
    }

    private static String name(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static boolean runAndCheck(
            Product released, Product current, Store store, @Nullable LinkType linkType, PrintStream out) {
        String name = released.name() + "-" + name(store) + (linkType == null ? "" : "-" + name(linkType));
        try (Cluster cluster = start("update-" + name, store, linkType, released)) {
            RollingUpdate update = new RollingUpdate(cluster, linkType, out);
            boolean passed = true;
            for (Product next : List.of(current, released)) {
                passed &= update.runAndCheck(name + " to " + next.name(), next);
            }
            return passed;
        } catch (IllegalStateException failure) {
            out.println(name + ": FAILED before the update. " + failure.getMessage());
            return false;
        }
    }

    private static Cluster start(String name, Store store, @Nullable LinkType linkType, Product released) {
        List<String> arguments = new ArrayList<>(
                List.of("--spring.application.name=update", "--coordination.jdbc.initialize-schema=always"));
        // More workers would keep two cores busy, so that the listener with the inbox falls behind on MariaDB
        arguments.add("--process.workers=1");
        arguments.addAll(DurableLoad.ARGUMENTS);
        arguments.addAll(ShopLoad.ARGUMENTS);
        // Release 0.7 needs this property, and the current build accepts it
        arguments.add("--coordination.defaults=v2");
        arguments.add(Stream.of(InboxListener.class, StateLoad.class, DurableLoad.class, ShopLoad.class)
                .map(Class::getName)
                .collect(Collectors.joining(",", "--spring.main.sources=", "")));
        if (linkType == null) {
            return new Cluster(name, 1, store, released, arguments.toArray(String[]::new));
        }
        arguments.add("--coordination.peers.direct=" + (linkType == LinkType.DIRECT));
        // About five messages per second from each instance, so that some are published during every start and stop
        arguments.add("--process.talk-pause=400");
        return Cluster.withDiscovery(name, Cluster.NODES.size(), store, released, arguments.toArray(String[]::new));
    }

    /** Runs one update, and prints its result. */
    private boolean runAndCheck(String title, Product next) {
        int previousViolationCount = history.violations().size();
        String details = "";
        long startedAt = System.nanoTime();
        long refusedBefore = history.count(Kind.PUBLISH_REFUSED);
        try {
            List<Pause> pauses = cluster.nodes.stream()
                    .flatMap(node -> replace(node, next).stream())
                    .toList();
            details = "; at most " + Collections.max(pauses, Comparator.comparing(Pause::length));
            pauses.stream()
                    .filter(pause -> !pause.isExplainedByRestart())
                    .forEach(pause ->
                            history.addViolation("The pause is longer than the restart explains: " + pause + "."));
            if (linkType != null) {
                cluster.nodes.forEach(lossChecker::awaitAll);
            }
            handledMessages.check();
            details += "; " + history.published(startedAt, Long.MAX_VALUE).size() + " messages published, "
                    + (history.count(Kind.PUBLISH_REFUSED) - refusedBefore) + " refused";
            details += "; " + durableWork.check(next);
            details += "; " + shopWork.check(next);
        } catch (IllegalStateException failure) {
            cluster.checkHistory();
            history.addViolation(String.valueOf(failure.getMessage()));
        }
        List<String> violations = history.violations();
        List<String> newViolations = violations.subList(previousViolationCount, violations.size());
        out.println(title + ": " + (newViolations.isEmpty() ? "passed" : "FAILED") + details);
        newViolations.stream().limit(MAX_PRINTED).forEach(violation -> out.println("    " + violation));
        if (newViolations.size() > MAX_PRINTED) {
            out.println("    and " + (newViolations.size() - MAX_PRINTED) + " more");
        }
        return newViolations.isEmpty();
    }

    private List<Pause> replace(String replaced, Product next) {
        ChildProcess stopping = cluster.child(replaced);
        durableWork.awaitWorkInProgress(replaced);
        if (linkType != null) {
            lossChecker.awaitAll(replaced);
        }
        Progress progress = history.progress();
        progress.resetPauses();
        long startedAt = System.nanoTime();
        stopping.terminate();
        cluster.start(replaced, next);
        cluster.awaitReady(replaced);
        long readyAt = System.nanoTime();
        List<Pause> pauses = new ArrayList<>();
        for (String node : cluster.nodes) {
            for (Kind kind : WORK_DESCRIPTIONS.keySet()) {
                cluster.await(
                        "a " + WORK_DESCRIPTIONS.get(kind) + " at " + node + " after " + replaced + " started with "
                                + next.name(),
                        () -> progress.hasReported(node, kind, readyAt));
                pauses.add(new Pause(
                        node,
                        kind,
                        progress.longestPause(node, kind),
                        replaced,
                        Duration.ofNanos(readyAt - startedAt)));
            }
        }
        if (linkType != null) {
            lossChecker.checkStopped(stopping);
        }
        awaitDiscoveredLinks();
        // With each mix of versions, because the next restart may clear the caches
        shopWork.awaitProgress();
        return pauses;
    }

    private void awaitDiscoveredLinks() {
        if (linkType != null) {
            cluster.awaitLinks(linkType);
        }
    }
}

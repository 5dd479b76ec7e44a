package io.coordination.process;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Injects faults into the servers of a shop. Each server gets its next fault once it is selling again, so faults on
 * different servers overlap. Some faults affect all servers at the same time. The seed determines the order and the
 * lengths of the faults, but not their timing.
 */
final class RandomFaults {

    private static final List<ServerFault> KINDS = List.of(ServerFault.values());
    private static final int ALL_SERVERS_ONE_IN = 12;
    private static final int MAX_DELAY_MILLIS = 1_500;

    private record PlannedFault(ServerFault fault, List<TicketServer> servers, Duration delayBefore, Duration length) {

        /** Estimates the time until the servers sell again. Used only to spread the faults evenly. */
        Duration estimatedTime() {
            return delayBefore.plus(length).plusSeconds(fault == ServerFault.KILL ? 8 : 1);
        }
    }

    private final TicketShop shop;
    private final Random random;

    RandomFaults(TicketShop shop, long seed) {
        this.shop = shop;
        this.random = new Random(seed);
    }

    /**
     * Injects the given number of faults, and returns when the last fault has ended. A fault that affects all servers
     * counts once for each server.
     */
    void inject(int faults) throws InterruptedException, ExecutionException {
        ExecutorService executor = Executors.newCachedThreadPool();
        Map<TicketServer, Future<?>> lastFaultByServer = new HashMap<>();
        try {
            for (PlannedFault plannedFault : plan(faults)) {
                List<Future<?>> earlierFaults = new ArrayList<>();
                plannedFault.servers().stream()
                        .filter(lastFaultByServer::containsKey)
                        .forEach(server -> earlierFaults.add(lastFaultByServer.get(server)));
                Future<?> completion = executor.submit(() -> {
                    awaitAll(earlierFaults);
                    run(plannedFault);
                    return null;
                });
                plannedFault.servers().forEach(server -> lastFaultByServer.put(server, completion));
            }
            awaitAll(lastFaultByServer.values());
        } finally {
            executor.shutdownNow();
        }
    }

    /**
     * Plans the faults. Each kind of fault occurs once before any kind is repeated. The first fault is a kill, because
     * its restart takes longest.
     */
    private List<PlannedFault> plan(int faults) {
        List<PlannedFault> plannedFaults = new ArrayList<>();
        List<ServerFault> kinds = new ArrayList<>(KINDS);
        Map<TicketServer, Duration> busyUntil = new HashMap<>();
        shop.servers.forEach(server -> busyUntil.put(server, Duration.ZERO));
        int planned = 0;
        while (planned < faults) {
            if (kinds.isEmpty()) {
                kinds.addAll(KINDS);
                Collections.shuffle(kinds, random);
            }
            boolean mayAffectAllServers = planned >= KINDS.size() && planned + shop.servers.size() <= faults;
            List<TicketServer> servers = mayAffectAllServers && random.nextInt(ALL_SERVERS_ONE_IN) == 0
                    ? shop.servers
                    : List.of(Collections.min(shop.servers, Comparator.comparing(busyUntil::get)));
            ServerFault fault = kinds.remove(0);
            Duration delay = Duration.ofMillis(random.nextInt(MAX_DELAY_MILLIS));
            PlannedFault plannedFault = new PlannedFault(fault, servers, delay, fault.randomDuration(random));
            Duration startOffset =
                    Collections.max(servers.stream().map(busyUntil::get).toList());
            servers.forEach(server -> busyUntil.put(server, startOffset.plus(plannedFault.estimatedTime())));
            plannedFaults.add(plannedFault);
            planned += servers.size();
        }
        return plannedFaults;
    }

    private void run(PlannedFault plannedFault) throws IOException, InterruptedException {
        plannedFault.servers().forEach(TicketServer::awaitSales);
        Thread.sleep(plannedFault.delayBefore().toMillis());
        shop.beginFault(plannedFault.fault(), plannedFault.servers());
        Thread.sleep(plannedFault.length().toMillis());
        for (TicketServer server : plannedFault.servers()) {
            shop.endFault(plannedFault.fault(), server);
        }
    }

    private static void awaitAll(Iterable<Future<?>> futures) throws InterruptedException, ExecutionException {
        for (Future<?> future : futures) {
            future.get();
        }
    }
}

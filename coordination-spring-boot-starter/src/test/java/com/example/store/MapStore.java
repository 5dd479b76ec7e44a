package com.example.store;

import io.coordination.ProcessId;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;
import io.coordination.job.JobStore;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.store.StoreDiscovery;
import io.coordination.store.StoreProvider;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** A store as a third party would write it, with nothing but the public API. Its maps stand for a server. */
final class MapStore {

    private final LongSupplier micros;
    private final MapLeases leases;
    private final Map<String, MapRegistry> registries = new ConcurrentHashMap<>();
    private final Map<String, Consumer<String>> receivers = new ConcurrentHashMap<>();
    private final MapJobs jobs = new MapJobs();

    MapStore() {
        this(() -> ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
    }

    MapStore(LongSupplier micros) {
        this.micros = micros;
        this.leases = new MapLeases(micros);
    }

    /** Returns the bean of one instance. */
    StoreProvider connect() {
        return new StoreProvider() {
            @Override
            public String name() {
                return "maps";
            }

            @Override
            public BlockingLeaseStore leases() {
                return leases;
            }

            @Override
            public Optional<StoreDiscovery> discovery(String cluster) {
                MapRegistry registry = registries.computeIfAbsent(cluster, name -> new MapRegistry());
                return Optional.of(StoreDiscovery.of(registry, registry, new MapMailbox()));
            }

            @Override
            public Optional<JobStore> jobs() {
                return Optional.of(jobs);
            }
        };
    }

    private final class MapRegistry implements Registry, NodeIdReservations {
        private final Map<String, Entry> entries = new ConcurrentHashMap<>();
        private final Map<String, Reservation> reservations = new ConcurrentHashMap<>();

        @Override
        public void put(String id, ProcessId process, String details, Duration lifetime) {
            long now = micros.getAsLong();
            entries.compute(
                    id,
                    (key, old) -> new Entry(
                            process,
                            details,
                            old == null || old.until() <= now ? now : old.since(),
                            now + lifetime.toNanos() / 1_000));
        }

        @Override
        public void remove(String id) {
            entries.remove(id);
        }

        @Override
        public List<Entry> list() {
            return entries.values().stream()
                    .filter(entry -> entry.until() > micros.getAsLong())
                    .toList();
        }

        @Override
        public Reservation reserve(String nodeId, String claimant, Duration lifetime) {
            long now = micros.getAsLong();
            return reservations.compute(
                    nodeId,
                    (key, old) ->
                            old == null || old.until() <= now || old.claimant().equals(claimant)
                                    ? new Reservation(claimant, now + lifetime.toNanos() / 1_000)
                                    : old);
        }

        @Override
        public void release(String nodeId, String claimant) {
            reservations.computeIfPresent(nodeId, (key, old) -> old.claimant().equals(claimant) ? null : old);
        }
    }

    private final class MapMailbox implements Mailbox {
        private final String address = UUID.randomUUID().toString().replace("-", "");

        @Override
        public String address() {
            return address;
        }

        @Override
        public void open(Consumer<String> receiver) {
            receivers.put(address, receiver);
        }

        @Override
        public void send(List<Packet> packets) {
            packets.forEach(
                    packet -> receivers.getOrDefault(packet.to(), text -> {}).accept(packet.text()));
        }
    }

    private final class MapJobs implements JobStore {
        private final Map<String, Row> rows = new HashMap<>();
        private final Map<String, String> histories = new HashMap<>();

        @Override
        public synchronized Rows read(List<String> names) {
            return new Rows(Instant.EPOCH.plus(micros.getAsLong(), ChronoUnit.MICROS), select(rows, names));
        }

        @Override
        public synchronized Set<String> replace(List<Change> changes) {
            Set<String> written = new HashSet<>();
            for (Change change : changes) {
                if (rows.getOrDefault(change.job(), new Row(0, "")).version() == change.expected()) {
                    rows.put(change.job(), change.next());
                    histories.put(change.job(), change.prependTo(histories.getOrDefault(change.job(), "")));
                    written.add(change.job());
                }
            }
            return written;
        }

        @Override
        public synchronized Map<String, String> histories(List<String> names) {
            return select(histories, names);
        }

        private <V> Map<String, V> select(Map<String, V> all, List<String> names) {
            return names.stream().filter(all::containsKey).collect(Collectors.toMap(name -> name, all::get));
        }
    }
}

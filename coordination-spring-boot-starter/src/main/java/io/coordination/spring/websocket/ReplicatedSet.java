package io.coordination.spring.websocket;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Replicates this process's set of facts to every other process, over a channel that may lose messages. A fact is a
 * short list of strings that describes a destination, a session or a subscription. Changes are sent in numbered
 * batches, and a receiver that misses a batch requests all facts again. Performs no I/O itself and is not thread-safe.
 */
final class ReplicatedSet {
    /** The maximum combined length of the strings in a fact. */
    static final int MAX_FACT_LENGTH = 4_096;

    static final int MAX_FACTS = 500_000;
    private static final int MAX_FACT_ELEMENTS = 4;

    /**
     * A batch is split only after it exceeds this size, so a smaller batch signals to the receiver that no changes are
     * pending.
     */
    private static final int BATCH_BYTES = 32 << 10;

    /** Sent instead of a batch number to request all facts. */
    private static final long RESYNC_REQUEST = -1;

    interface Callbacks {
        /** Sends a batch or a resync request. Returns false if the channel currently has no capacity. */
        boolean send(ProcessId to, Body body);

        void onAdded(ProcessId owner, List<String> fact);

        void onRemoved(ProcessId owner, List<String> fact);
    }

    private static final class Replica {
        /** The local facts whose addition or removal has not been sent to the remote process yet. */
        final Set<List<String>> unsent = new LinkedHashSet<>();

        final Set<List<String>> facts = new HashSet<>();

        /**
         * The facts of the remote process that have not been received again since a resync started. They are kept until
         * the resync completes, so that no frame misses its subscribers.
         */
        final Set<List<String>> unconfirmed = new HashSet<>();

        long nextOutboundBatch;
        long nextInboundBatch;
        boolean hasRequestedResync;
        boolean isSynchronized;

        /** Whether the last batch sent to the remote process was full, so that a smaller one must follow. */
        boolean expectsMore;

        /** Whether the next batch replaces all earlier ones. */
        boolean needsResync;

        Replica(long firstBatchNumber) {
            nextOutboundBatch = firstBatchNumber;
        }
    }

    private final Callbacks callbacks;
    private final Set<List<String>> localFacts = new LinkedHashSet<>();
    private final Map<ProcessId, Replica> replicas = new LinkedHashMap<>();

    /** Ensures that batch numbers never repeat, even for a process that leaves and returns. */
    private long batchCounter;

    ReplicatedSet(Callbacks callbacks) {
        this.callbacks = callbacks;
    }

    /** Adds a fact. Returns false if it is too long or there are too many facts. Must be followed by {@link #flush}. */
    boolean add(List<String> fact) {
        boolean fits = localFacts.size() < MAX_FACTS
                && fact.stream().mapToInt(String::length).sum() <= MAX_FACT_LENGTH;
        if (fits && localFacts.add(fact)) {
            toggleUnsent(fact);
        }
        return fits;
    }

    void remove(List<String> fact) {
        if (localFacts.remove(fact)) {
            toggleUnsent(fact);
        }
    }

    /**
     * Queues a change of the fact for every replica. A change and its inverse cancel out, which bounds the backlog for
     * a slow process.
     */
    private void toggleUnsent(List<String> fact) {
        for (Replica replica : replicas.values()) {
            if (!replica.unsent.remove(fact)) {
                replica.unsent.add(fact);
            }
        }
    }

    void onLinked(ProcessId process) {
        resync(replicas.computeIfAbsent(process, key -> new Replica(batchCounter + 1)));
    }

    void onDeparted(ProcessId process) {
        Replica replica = replicas.remove(process);
        if (replica != null) {
            replica.facts.forEach(fact -> callbacks.onRemoved(process, fact));
        }
    }

    private void resync(Replica replica) {
        replica.needsResync = true;
        replica.unsent.clear();
        replica.unsent.addAll(localFacts);
    }

    void flush() {
        replicas.forEach((process, replica) -> {
            boolean hasCapacity = true;
            while (hasCapacity && (!replica.unsent.isEmpty() || replica.needsResync || replica.expectsMore)) {
                hasCapacity = send(process, replica);
            }
        });
    }

    /** Sends a batch even if nothing has changed, so that the receiver can detect the loss of the previous one. */
    void sendHeartbeat() {
        replicas.forEach((process, replica) -> {
            replica.hasRequestedResync = false;
            send(process, replica);
        });
        flush();
    }

    private boolean send(ProcessId process, Replica replica) {
        WireWriter writer = new WireWriter();
        writer.signed(replica.nextOutboundBatch);
        writer.octet(replica.needsResync ? 1 : 0);
        List<List<String>> batch = new ArrayList<>();
        for (List<String> fact : replica.unsent) {
            if (writer.length() > BATCH_BYTES) {
                break;
            }
            batch.add(fact);
            writer.octet(localFacts.contains(fact) ? 1 : 0);
            writer.octet(fact.size());
            fact.forEach(element -> writer.bytes(element.getBytes(StandardCharsets.UTF_8)));
        }
        Body body = writer.body();
        boolean isAccepted = callbacks.send(process, body);
        if (isAccepted) {
            batchCounter = Math.max(batchCounter, ++replica.nextOutboundBatch);
            replica.needsResync = false;
            replica.expectsMore = body.length() > BATCH_BYTES;
            batch.forEach(replica.unsent::remove);
        }
        return isAccepted;
    }

    void onReceived(ProcessId from, Body body) throws MalformedMessageException {
        Replica replica = replicas.get(from);
        if (replica == null) {
            return;
        }
        WireReader batch = new WireReader(body);
        long number = batch.signed();
        if (number == RESYNC_REQUEST) {
            resync(replica);
            return;
        }
        boolean isResync = batch.choice(1) == 1;
        if (isResync || number == replica.nextInboundBatch) {
            if (isResync) {
                replica.unconfirmed.addAll(replica.facts);
            }
            applyBatch(from, replica, batch);
            if (body.length() <= BATCH_BYTES) {
                replica.unconfirmed.forEach(fact -> removeFact(from, replica, fact));
                replica.unconfirmed.clear();
                replica.isSynchronized = true;
            }
            replica.nextInboundBatch = number + 1;
        } else {
            replica.nextInboundBatch = 0;
            requestResync(from, replica);
        }
    }

    /** Whether all facts that a process had when it was linked have been received. */
    boolean isSynchronizedWith(ProcessId process) {
        Replica replica = replicas.get(process);
        return replica != null && replica.isSynchronized;
    }

    /** Requests all facts from a process, unless its batches are already arriving. */
    void requestResyncIfNothingReceived(ProcessId process) {
        Replica replica = replicas.get(process);
        if (replica != null && replica.nextInboundBatch == 0) {
            requestResync(process, replica);
        }
    }

    private void requestResync(ProcessId process, Replica replica) {
        if (!replica.hasRequestedResync) {
            WireWriter request = new WireWriter();
            request.signed(RESYNC_REQUEST);
            replica.hasRequestedResync = callbacks.send(process, request.body());
        }
    }

    private void removeFact(ProcessId owner, Replica replica, List<String> fact) {
        if (replica.facts.remove(fact)) {
            callbacks.onRemoved(owner, fact);
        }
    }

    private void applyBatch(ProcessId from, Replica replica, WireReader batch) throws MalformedMessageException {
        while (batch.hasMore()) {
            boolean isAdded = batch.choice(1) == 1;
            String[] elements = new String[batch.choice(MAX_FACT_ELEMENTS)];
            for (int i = 0; i < elements.length; i++) {
                elements[i] = batch.text(MAX_FACT_LENGTH);
            }
            List<String> fact = List.of(elements);
            replica.unconfirmed.remove(fact);
            if (!isAdded) {
                removeFact(from, replica, fact);
            } else if (replica.facts.add(fact)) {
                callbacks.onAdded(from, fact);
            }
        }
    }
}

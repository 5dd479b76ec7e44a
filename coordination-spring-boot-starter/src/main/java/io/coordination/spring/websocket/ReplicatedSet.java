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
 * Replicates this process's set of facts to every other process, over a channel that may lose messages. Changes are
 * sent in numbered batches, and a receiver that misses a batch requests all facts again. Performs no I/O itself and is
 * not thread-safe.
 */
final class ReplicatedSet {
    /** The maximum total number of characters in the words of a fact. */
    static final int LONGEST_FACT = 4_096;

    static final int MOST_FACTS = 500_000;
    private static final int MOST_WORDS = 4;

    /**
     * A batch is split only after it exceeds this size, so a smaller batch signals to the receiver that no changes are
     * pending.
     */
    private static final int BATCH_BYTES = 32 << 10;

    /** Sent instead of a batch number to request all facts. */
    private static final long AGAIN = -1;

    interface Outlet {
        /** Returns false if the channel currently has no capacity. */
        boolean send(ProcessId to, Body body);

        void added(ProcessId owner, List<String> fact);

        void removed(ProcessId owner, List<String> fact);
    }

    private static final class Other {
        /** The local facts whose addition or removal has not been sent to the remote process yet. */
        final Set<List<String>> unsent = new LinkedHashSet<>();

        final Set<List<String>> facts = new HashSet<>();

        /**
         * The facts of the remote process that have not been received again since a resync started. They are kept until
         * the resync completes, so that no frame misses its subscribers.
         */
        final Set<List<String>> unconfirmed = new HashSet<>();

        long nextOut;
        long nextIn;
        boolean hasAsked;
        boolean hasSentAll;

        /** Whether the last batch sent to the remote process was full, so that a smaller one must follow. */
        boolean expectsMore;

        /** Whether the next batch replaces all earlier ones. */
        boolean beginsAgain;

        Other(long first) {
            nextOut = first;
        }
    }

    private final Outlet outlet;
    private final Set<List<String>> own = new LinkedHashSet<>();
    private final Map<ProcessId, Other> others = new LinkedHashMap<>();

    /** Ensures that batch numbers never repeat, even for a process that leaves and returns. */
    private long batches;

    ReplicatedSet(Outlet outlet) {
        this.outlet = outlet;
    }

    /** Adds a fact. Returns false if it is too long or there are too many facts. Must be followed by {@link #flush}. */
    boolean add(List<String> fact) {
        boolean fits = own.size() < MOST_FACTS
                && fact.stream().mapToInt(String::length).sum() <= LONGEST_FACT;
        if (fits && own.add(fact)) {
            toggle(fact);
        }
        return fits;
    }

    void remove(List<String> fact) {
        if (own.remove(fact)) {
            toggle(fact);
        }
    }

    /** A change and its inverse cancel out, which bounds the backlog for a slow process. */
    private void toggle(List<String> fact) {
        for (Other other : others.values()) {
            if (!other.unsent.remove(fact)) {
                other.unsent.add(fact);
            }
        }
    }

    void linked(ProcessId process) {
        beginAgain(others.computeIfAbsent(process, key -> new Other(batches + 1)));
    }

    void gone(ProcessId process) {
        Other other = others.remove(process);
        if (other != null) {
            other.facts.forEach(fact -> outlet.removed(process, fact));
        }
    }

    private void beginAgain(Other other) {
        other.beginsAgain = true;
        other.unsent.clear();
        other.unsent.addAll(own);
    }

    void flush() {
        others.forEach((process, other) -> {
            boolean hasRoom = true;
            while (hasRoom && (!other.unsent.isEmpty() || other.beginsAgain || other.expectsMore)) {
                hasRoom = send(process, other);
            }
        });
    }

    /** Sends a batch even if nothing has changed, so that the receiver can detect the loss of the previous one. */
    void beat() {
        others.forEach((process, other) -> {
            other.hasAsked = false;
            boolean unused = send(process, other);
        });
        flush();
    }

    private boolean send(ProcessId process, Other other) {
        WireWriter to = new WireWriter();
        to.signed(other.nextOut);
        to.octet(other.beginsAgain ? 1 : 0);
        List<List<String>> batch = new ArrayList<>();
        for (List<String> fact : other.unsent) {
            if (to.length() > BATCH_BYTES) {
                break;
            }
            batch.add(fact);
            to.octet(own.contains(fact) ? 1 : 0);
            to.octet(fact.size());
            fact.forEach(word -> to.bytes(word.getBytes(StandardCharsets.UTF_8)));
        }
        Body body = to.body();
        boolean isTaken = outlet.send(process, body);
        if (isTaken) {
            batches = Math.max(batches, ++other.nextOut);
            other.beginsAgain = false;
            other.expectsMore = body.length() > BATCH_BYTES;
            batch.forEach(other.unsent::remove);
        }
        return isTaken;
    }

    void received(ProcessId from, Body body) throws MalformedMessageException {
        Other other = others.get(from);
        if (other == null) {
            return;
        }
        WireReader batch = new WireReader(body) {};
        long number = batch.signed();
        if (number == AGAIN) {
            beginAgain(other);
            return;
        }
        boolean replaces = batch.choice(1) == 1;
        if (replaces || number == other.nextIn) {
            if (replaces) {
                other.unconfirmed.addAll(other.facts);
            }
            read(from, other, batch);
            if (body.length() <= BATCH_BYTES) {
                other.unconfirmed.forEach(fact -> forget(from, other, fact));
                other.unconfirmed.clear();
                other.hasSentAll = true;
            }
            other.nextIn = number + 1;
        } else {
            other.nextIn = 0;
            ask(from, other);
        }
    }

    /** Whether all facts that a process had when it was linked have been received. */
    boolean hasAllOf(ProcessId process) {
        Other other = others.get(process);
        return other != null && other.hasSentAll;
    }

    /** Requests all facts from a process, unless its batches are already arriving. */
    void askIfSilent(ProcessId process) {
        Other other = others.get(process);
        if (other != null && other.nextIn == 0) {
            ask(process, other);
        }
    }

    private void ask(ProcessId process, Other other) {
        if (!other.hasAsked) {
            WireWriter request = new WireWriter();
            request.signed(AGAIN);
            other.hasAsked = outlet.send(process, request.body());
        }
    }

    private void forget(ProcessId owner, Other other, List<String> fact) {
        if (other.facts.remove(fact)) {
            outlet.removed(owner, fact);
        }
    }

    private void read(ProcessId from, Other other, WireReader batch) throws MalformedMessageException {
        while (batch.hasMore()) {
            boolean isAdded = batch.choice(1) == 1;
            String[] words = new String[batch.choice(MOST_WORDS)];
            for (int i = 0; i < words.length; i++) {
                words[i] = batch.text(LONGEST_FACT);
            }
            List<String> fact = List.of(words);
            other.unconfirmed.remove(fact);
            if (!isAdded) {
                forget(from, other, fact);
            } else if (other.facts.add(fact)) {
                outlet.added(from, fact);
            }
        }
    }
}

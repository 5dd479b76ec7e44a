package io.coordination.process;

import io.coordination.process.Line.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The messages that instances have published and received. It derives the causal past of each message from the order in
 * which each process reported its events, so ordering needs no clock. Not thread-safe.
 */
final class TalkHistory {

    private final Map<Run, Teller> tellers = new LinkedHashMap<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<BitSet> past = new ArrayList<>();
    private final Map<String, Long> saidAt = new HashMap<>();
    private final Map<String, Run> speakers = new HashMap<>();
    private final Set<String> heardElsewhere = new HashSet<>();
    private final List<String> objections = new ArrayList<>();

    void add(Run run, Kind kind, String word) {
        tellers.computeIfAbsent(run, each -> new Teller()).told.add(new Told(kind, word));
    }

    void add(Run run, Line line) {
        if (line.kind() == Kind.SAID) {
            saidAt.put(line.words(), line.at());
        }
        add(run, line.kind(), line.words());
    }

    /**
     * Returns the violations among all events reported so far. A message that was received before its publisher's own
     * line was read is checked on the next call.
     */
    List<String> objections() {
        followAll();
        return List.copyOf(objections);
    }

    private void followAll() {
        boolean further = true;
        while (further) {
            further = false;
            for (Map.Entry<Run, Teller> each : tellers.entrySet()) {
                further |= follow(each.getKey(), each.getValue());
            }
        }
    }

    /**
     * Returns the messages, among those reported so far, that all instances should receive. A killed process loses the
     * messages that had not reached another process.
     */
    Set<String> published() {
        followAll();
        return speakers.keySet().stream()
                .filter(word -> !speakers.get(word).isKilled || heardElsewhere.contains(word))
                .collect(Collectors.toSet());
    }

    /** The messages that were published between two times of {@link System#nanoTime}. */
    Set<String> published(long from, long until) {
        return published().stream()
                .filter(word -> saidAt.getOrDefault(word, Long.MIN_VALUE) > from)
                .filter(word -> saidAt.getOrDefault(word, Long.MAX_VALUE) < until)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the messages published since {@code from} that a process has not received: those published up to
     * {@code until}, and later ones whose successors it has received.
     */
    Set<String> missed(Run run, long from, long until) {
        Set<String> due = published(from, until);
        Teller teller = tellers.getOrDefault(run, new Teller());
        return published(from, Long.MAX_VALUE).stream()
                .filter(word -> {
                    int number = Objects.requireNonNull(numbers.get(word));
                    return !teller.heard.get(number) && (due.contains(word) || teller.pastOfHeard.get(number));
                })
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean follow(Run run, Teller teller) {
        boolean further = false;
        for (Told next = teller.told.peek(); next != null; next = teller.told.peek()) {
            Integer word = numbers.get(next.word);
            if (next.kind == Kind.SAID) {
                numbers.put(next.word, past.size());
                speakers.put(next.word, run);
                past.add((BitSet) teller.knows.clone());
                teller.knows.set(past.size() - 1);
            } else if (word == null) {
                return further;
            } else if (next.kind == Kind.HEARD) {
                hear(run, teller, next.word, word);
            } else {
                speakers.remove(next.word);
            }
            teller.told.remove();
            further = true;
        }
        return further;
    }

    private void hear(Run run, Teller teller, String said, int word) {
        if (teller.heard.get(word)) {
            objections.add(run + " has received " + said + " twice.");
        } else if (teller.pastOfHeard.get(word)) {
            objections.add(run + " has received " + said + " after a message that causally depends on it.");
        }
        if (!run.equals(speakers.get(said))) {
            heardElsewhere.add(said);
        }
        teller.heard.set(word);
        teller.pastOfHeard.or(past.get(word));
        teller.knows.or(past.get(word));
        teller.knows.set(word);
    }

    private record Told(Kind kind, String word) {}

    private static final class Teller {
        private final Queue<Told> told = new ArrayDeque<>();
        private final BitSet knows = new BitSet();
        private final BitSet heard = new BitSet();
        private final BitSet pastOfHeard = new BitSet();
    }
}

package io.coordination.durable;

import io.coordination.causal.DeadLetter;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageId;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors.Waiting;
import io.coordination.durable.DeadLetterStore.Filter;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.Bounds;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves operator queries from the tables, and provides the stored dead letters to {@link KeptDeadLetters}. */
final class Backlogs implements DurableListeners, KeptDeadLetters.StoredDeadLetters {

    private static final int MAX_DEAD_LETTERS = 1_000;
    private static final Duration CONFIRM_TIMEOUT = Duration.ofDays(365);

    private final LocalTopics topics;
    private final ListenerPauses pauses;
    private final DurableStore store;
    private final String node;

    /** The exceptions of this instance's most recent dead letters, by dead letter id. */
    private final Map<String, Throwable> causes = new LinkedHashMap<>();

    Backlogs(LocalTopics topics, ListenerPauses pauses) {
        this.pauses = pauses;
        this.topics = topics;
        this.store = topics.context.store();
        this.node = topics.context.self().nodeId();
    }

    @Override
    public List<ListenerBacklog> backlogs() {
        List<ListenerBacklog> backlogs = new ArrayList<>();
        Map<ListenerName, Long> deadLetterCounts =
                topics.usesTables() ? store.deadLetters().counts() : Map.of();
        for (TopicProgress progress : topics.queryBacklogs()) {
            Map<String, TopicProgress> byListener = progress.byListener();
            Cursor start = progress.cursor(Kind.START);
            for (Cursor cursor : progress.listeners().isEmpty() ? List.of(start) : progress.listeners()) {
                long deadLetters =
                        deadLetterCounts.getOrDefault(new ListenerName(cursor.topic(), cursor.listener()), 0L);
                backlogs.add(backlog(byListener.getOrDefault(cursor.listener(), progress), cursor, deadLetters));
            }
        }
        backlogs.sort(Comparator.comparing(ListenerBacklog::topic).thenComparing(ListenerBacklog::listener));
        return backlogs;
    }

    private ListenerBacklog backlog(TopicProgress progress, Cursor cursor, long deadLetters) {
        Waiting waiting =
                progress.hasUnhandled(cursor) ? store.cursors().unhandled(progress, cursor) : new Waiting(0, 0);
        long age = waiting.oldest() == 0 ? 0 : Math.max(0, progress.now() - waiting.oldest());
        return new ListenerBacklog(
                cursor.topic(),
                cursor.listener(),
                cursor.kind() == Kind.ONCE,
                waiting.messages(),
                Duration.of(age, ChronoUnit.MICROS),
                deadLetters,
                progress.findRunningNodes(cursor.listener()),
                progress.findPause(cursor.listener()).orElse(null));
    }

    /** Returns the progress of the topic, or empty if the topic has no such listener. */
    private Optional<TopicProgress> findProgress(String topic, String listener) {
        return topics.queryProgress().stream()
                .filter(candidate -> candidate.topic().equals(topic) && candidate.hasListener(listener))
                .findFirst();
    }

    @Override
    public List<StoredDeadLetter> deadLetters(@Nullable String listener, int maximum) {
        Bounds.requireBetween("maximum", maximum, 1, MAX_DEAD_LETTERS);
        return find(new Filter(null, listener, null), maximum);
    }

    private List<StoredDeadLetter> find(Filter filter, int maximum) {
        return topics.usesTables() ? store.deadLetters().find(filter, maximum) : List.of();
    }

    @Override
    public boolean redeliver(String id) {
        return find(new Filter(id, null, null), 1).stream().anyMatch(letter -> redeliver(letter) != null);
    }

    /**
     * Redelivers a dead letter. Returns the key of the message in the log, or null if the dead letter no longer exists
     * or is already being redelivered.
     */
    private @Nullable String redeliver(StoredDeadLetter letter) {
        TopicProgress progress = findProgress(letter.topic(), letter.listener())
                .orElseThrow(
                        () -> new IllegalStateException("The dead letter cannot be redelivered, because the topic \""
                                + LogText.of(letter.topic()) + "\" has no listener \"" + LogText.of(letter.listener())
                                + "\". Start an instance with that listener, or discard the letter."));
        String key = progress.find(letter.listener(), "").orElseThrow().kind() == Kind.ONCE
                ? store.deadLetters().moveToLog(letter)
                : store.deadLetters().copyToLog(letter, selectReceiver(letter, progress));
        topics.onCommit(letter.topic());
        return key;
    }

    /**
     * Selects the instance that receives a redelivery. Prefers the instance on which the message failed, then this
     * instance, then any running instance.
     */
    private String selectReceiver(StoredDeadLetter letter, TopicProgress progress) {
        List<String> running = progress.findRunningInstances(letter.listener()).stream()
                .map(Cursor::node)
                .toList();
        return Stream.concat(Stream.of(letter.node(), node), running.stream())
                .filter(running::contains)
                .findFirst()
                .orElse("");
    }

    @Override
    public boolean discard(String id) {
        return !find(new Filter(id, null, null), 1).isEmpty()
                && store.deadLetters().delete(id);
    }

    @Override
    public boolean retire(String topic, String listener) {
        TopicProgress snapshot = findProgress(topic, listener).orElse(null);
        if (snapshot == null) {
            return false;
        }
        Retention.requireStopped(snapshot, listener);
        store.deliveries().clear(new ListenerName(topic, listener), Long.MAX_VALUE);
        store.types().remove(topic, listener);
        return !store.cursors()
                .change(topic, progress -> Retention.retire(progress, listener))
                .delete()
                .isEmpty();
    }

    @Override
    public void pause(String listener) {
        pause(listener, node);
    }

    @Override
    public void pause(String listener, String by) {
        try {
            if (pauses.pause(listener, by)) {
                TimeUnit.MILLISECONDS.sleep(RecentProgress.MAX_AGE.toMillis());
            }
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
    }

    @Override
    public void resume(String listener) {
        pauses.resume(listener);
    }

    // ---- for KeptDeadLetters

    void recordCause(String deadLetter, Throwable cause) {
        synchronized (causes) {
            causes.put(deadLetter, cause);
            if (causes.size() > MAX_DEAD_LETTERS) {
                causes.remove(causes.keySet().iterator().next());
            }
        }
    }

    private Throwable causeOf(StoredDeadLetter letter) {
        Throwable cause;
        synchronized (causes) {
            cause = causes.get(letter.id());
        }
        return cause != null ? cause : new StoredFailure(letter.error());
    }

    @Override
    public List<DeadLetter> letters() {
        return deadLetters(null, MAX_DEAD_LETTERS).stream()
                .map(letter -> new DeadLetter(
                        letter.listener(),
                        letter.topic(),
                        letter.message(),
                        letter.payload(),
                        letter.attempts(),
                        causeOf(letter),
                        letter.headers()))
                .toList();
    }

    @Override
    public @Nullable CompletionStage<MessageId> redeliver(DeadLetter letter) {
        // A listener that runs on each instance may have failed on several instances
        StoredDeadLetter chosen = find(new Filter(null, letter.subscriber(), letter.id()), MAX_DEAD_LETTERS).stream()
                .filter(candidate -> candidate.topic().equals(letter.topic()))
                .min(Comparator.comparing(candidate -> !candidate.node().equals(node)))
                .orElse(null);
        if (chosen == null && !topics.isLogListener(letter.topic(), letter.subscriber())) {
            return null;
        }
        String key = redeliver(chosen != null ? chosen : restoreDeadLetter(letter));
        if (key == null) {
            throw alreadyProcessedException(letter);
        }
        return topics.confirmations.whenHandled(letter.topic(), key, letter.id(), CONFIRM_TIMEOUT);
    }

    /**
     * Restores a dead letter that is no longer stored, but that the application may have retained elsewhere. This is
     * rejected for a once-per-application listener, which may have handled the message in the meantime.
     */
    private StoredDeadLetter restoreDeadLetter(DeadLetter letter) {
        boolean isOncePerApplication = findProgress(letter.topic(), letter.subscriber())
                .flatMap(progress -> progress.find(letter.subscriber(), ""))
                .filter(cursor -> cursor.kind() == Kind.ONCE)
                .isPresent();
        if (isOncePerApplication) {
            throw alreadyProcessedException(letter);
        }
        String identity = topics.context.self() + " " + topics.context.time().nanos() + " " + letter.id();
        StoredDeadLetter stored = new StoredDeadLetter(
                UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8))
                        .toString(),
                letter.topic(),
                letter.subscriber(),
                node,
                letter.id(),
                letter.payload(),
                letter.attempts(),
                "Redelivered by the application",
                Instant.EPOCH.plus(topics.context.time().micros(), ChronoUnit.MICROS),
                letter.headers());
        store.deadLetters().put(stored);
        return stored;
    }

    private static IllegalStateException alreadyProcessedException(DeadLetter letter) {
        return new IllegalStateException("The dead letter " + letter.id() + " of \"" + LogText.of(letter.subscriber())
                + "\" cannot be redelivered: it has already been redelivered or discarded.");
    }

    /** Represents an exception thrown in another process. */
    private static final class StoredFailure extends RuntimeException {

        private static final long serialVersionUID = 1L;

        StoredFailure(String error) {
            super(LogText.of(error), null, false, false);
        }
    }
}

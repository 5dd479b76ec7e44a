package io.coordination.causal;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest dead letters of this process in memory, and gives them to their subscribers again. Those of durable topics are
 * stored, and it gives access to them too.
 *
 * <p>Threads: any. Blocking: {@link #giveAgain} as {@link CrossInstanceSynchronizer#publish}. With durable topics, it and
 * {@link #letters} ask the database.
 */
public final class KeptDeadLetters {

    private static final Duration UNTIL_HANDLED = Duration.ofDays(365);

    private final int most;
    private final Deque<DeadLetter> letters = new ArrayDeque<>();

    /** The subscribers that are given a letter again, by the request in the {@link Envelope}. */
    private final Map<String, String> requests = new ConcurrentHashMap<>();

    private final AtomicLong lastRequest = new AtomicLong();
    private volatile @Nullable CrossInstanceSynchronizer messages;
    private volatile @Nullable Stored stored;

    /** The dead letters in a database. */
    public interface Stored {

        /** {@return the oldest letters of all instances} */
        List<DeadLetter> letters();

        /** {@return as {@link KeptDeadLetters#giveAgain}; null if the letter belongs elsewhere} */
        @Nullable
        CompletionStage<MessageId> giveAgain(DeadLetter letter);
    }

    /** Keeps so many letters at most. To be given to a {@link SynchronizerBuilder}. */
    public KeptDeadLetters(int most) {
        if (most < 1) {
            throw new IllegalArgumentException("At least 1 dead letter is kept, but it was " + most + ".");
        }
        this.most = most;
    }

    /** Lists these letters too, and lets them be given again. */
    public void include(Stored value) {
        stored = value;
    }

    /** {@return the stored letters, then those in memory; of each the oldest first} */
    public List<DeadLetter> letters() {
        Stored source = stored;
        return source == null
                ? inMemory()
                : Stream.concat(source.letters().stream(), inMemory().stream()).toList();
    }

    /** {@return the letters in memory, the oldest first} */
    public List<DeadLetter> inMemory() {
        synchronized (letters) {
            return List.copyOf(letters);
        }
    }

    /**
     * Gives a letter to its subscriber in this process once more, with as many attempts as any message. It may have been kept elsewhere.
     *
     * @return completes when it is handled, or a dead letter again
     * @throws MessageRefusedException if there is no room for it now
     * @throws IllegalStateException if this process does not have the subscriber
     */
    public CompletionStage<MessageId> giveAgain(DeadLetter letter) {
        Stored source = stored;
        CompletionStage<MessageId> redelivered =
                source == null || inMemory().contains(letter) ? null : source.giveAgain(letter);
        return redelivered != null ? redelivered : publishAgain(letter);
    }

    private CompletionStage<MessageId> publishAgain(DeadLetter letter) {
        CrossInstanceSynchronizer target = messages;
        if (target == null
                || target.status().subscribers().stream()
                        .noneMatch(each -> each.name().equals(letter.subscriber())
                                && each.topic().equals(letter.topic()))) {
            throw new IllegalStateException("This instance has no subscriber \"" + letter.subscriber()
                    + "\" of the topic \"" + letter.topic() + "\" that could be given the dead letter.");
        }
        ProcessId self = target.status().process();
        String request = self + "#" + lastRequest.incrementAndGet();
        requests.put(request, letter.subscriber());
        try {
            CompletionStage<MessageId> handled = target.publish(
                            letter.topic(),
                            Envelope.again(request, letter.payload()),
                            PublishOptions.defaults()
                                    .withGuarantee(Guarantee.HANDLED)
                                    .withConfirmWithin(UNTIL_HANDLED))
                    .whenComplete((id, failure) -> requests.remove(request));
            synchronized (letters) {
                letters.remove(letter);
            }
            return handled;
        } catch (RuntimeException refused) {
            requests.remove(request);
            throw refused;
        }
    }

    void attach(CrossInstanceSynchronizer synchronizer) {
        messages = synchronizer;
    }

    boolean hasAsked(String request, String subscriber) {
        return subscriber.equals(requests.get(request));
    }

    void keep(DeadLetter letter) {
        synchronized (letters) {
            if (letters.size() == most) {
                letters.remove();
            }
            letters.add(letter);
        }
    }
}

package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.runtime.internal.Bounds;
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
 * Retains the most recent dead letters of this process in memory, and redelivers them to their subscribers. It also
 * provides access to the dead letters of durable topics, which are stored in the database.
 *
 * <p>Thread-safe. {@link #redeliver} blocks like {@link CrossInstanceSynchronizer#publish}. With durable topics, that
 * method and {@link #letters} query the database.
 */
public final class KeptDeadLetters {

    private static final PublishOptions REDELIVERY =
            PublishOptions.defaults().withGuarantee(Guarantee.HANDLED).withConfirmWithin(Duration.ofDays(365));

    private final int capacity;
    private final Deque<DeadLetter> letters = new ArrayDeque<>();

    /** The subscribers to which a letter is being redelivered, by the request id in the {@link Envelope}. */
    private final Map<String, String> subscribersByRequest = new ConcurrentHashMap<>();

    private final AtomicLong lastRequestNumber = new AtomicLong();
    private volatile @Nullable CrossInstanceSynchronizer attachedSynchronizer;
    private volatile @Nullable StoredDeadLetters storedDeadLetters;

    /** The dead letters stored in a database. */
    public interface StoredDeadLetters {

        /** {@return the oldest letters of all instances} */
        List<DeadLetter> letters();

        /**
         * {@return the same as {@link KeptDeadLetters#redeliver}, or {@code null} if the letter is not from this store}
         */
        @Nullable
        CompletionStage<MessageId> redeliver(DeadLetter letter);
    }

    /** Creates a buffer that retains at most the given number of letters. Pass it to a {@link SynchronizerBuilder}. */
    public KeptDeadLetters(int capacity) {
        this.capacity = Bounds.requirePositive("The number of dead letters to keep", capacity);
    }

    /** Includes the given stored letters in {@link #letters}, and makes them available for redelivery. */
    public void include(StoredDeadLetters source) {
        storedDeadLetters = source;
    }

    /** {@return the stored letters followed by the letters in memory, each group oldest first} */
    public List<DeadLetter> letters() {
        StoredDeadLetters source = storedDeadLetters;
        return source == null
                ? inMemory()
                : Stream.concat(source.letters().stream(), inMemory().stream()).toList();
    }

    /** {@return the letters in memory, oldest first} */
    public List<DeadLetter> inMemory() {
        synchronized (letters) {
            return List.copyOf(letters);
        }
    }

    /**
     * Redelivers a letter to its subscriber in this process, with the same number of attempts as any other message. The
     * letter need not have been retained by this object.
     *
     * @return a stage that completes when the message has been handled or has become a dead letter again
     * @throws MessageRefusedException if there is currently no capacity for the message
     * @throws IllegalStateException if this process does not have the subscriber
     */
    public CompletionStage<MessageId> redeliver(DeadLetter letter) {
        StoredDeadLetters source = storedDeadLetters;
        CompletionStage<MessageId> redelivered =
                source == null || inMemory().contains(letter) ? null : source.redeliver(letter);
        return redelivered != null ? redelivered : republish(letter);
    }

    /** An alias for {@link #redeliver}. */
    public CompletionStage<MessageId> giveAgain(DeadLetter letter) {
        return redeliver(letter);
    }

    private CompletionStage<MessageId> republish(DeadLetter letter) {
        CrossInstanceSynchronizer target = attachedSynchronizer;
        if (target == null
                || target.status().subscribers().stream()
                        .noneMatch(candidate -> candidate.name().equals(letter.subscriber())
                                && candidate.topic().equals(letter.topic()))) {
            throw new IllegalStateException("This instance has no subscriber \"" + letter.subscriber()
                    + "\" of the topic \"" + letter.topic() + "\" to which the dead letter could be redelivered.");
        }
        ProcessId self = target.status().process();
        String request = self + "#" + lastRequestNumber.incrementAndGet();
        subscribersByRequest.put(request, letter.subscriber());
        try {
            Body payload = Envelope.redelivery(request, letter.payload());
            CompletionStage<MessageId> handled = target.publish(
                            letter.topic(), payload, REDELIVERY.withHeaders(letter.headers()))
                    .whenComplete((id, failure) -> subscribersByRequest.remove(request));
            synchronized (letters) {
                letters.remove(letter);
            }
            return handled;
        } catch (RuntimeException refused) {
            subscribersByRequest.remove(request);
            throw refused;
        }
    }

    void attach(CrossInstanceSynchronizer synchronizer) {
        attachedSynchronizer = synchronizer;
    }

    boolean hasRequested(String request, String subscriber) {
        return subscriber.equals(subscribersByRequest.get(request));
    }

    void retain(DeadLetter letter) {
        synchronized (letters) {
            if (letters.size() == capacity) {
                letters.remove();
            }
            letters.add(letter);
        }
    }
}

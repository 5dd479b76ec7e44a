package io.coordination.causal;

import io.coordination.causal.SyncMessage.Published;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one sender, indexed by number. Each message has its own slot in an array, which grows with the
 * distance between the lowest and the highest number.
 */
final class MessageBuffer {

    private static final int SMALLEST = 16;

    /** A larger array is released when it becomes empty. */
    private static final int MOST_IDLE = 1_024;

    private @Nullable Published[] places = new Published[SMALLEST];
    private int size;

    @Nullable
    Published get(long number) {
        Published message = places[place(number)];
        return message != null && message.id().number() == number ? message : null;
    }

    /** Adds a message, replacing any message with the same number. */
    void add(Published message) {
        Object unused = remove(message.id().number());
        while (places[place(message.id().number())] != null) {
            grow();
        }
        places[place(message.id().number())] = message;
        size++;
    }

    /** Returns the removed message. */
    @Nullable
    Published remove(long number) {
        Published message = get(number);
        if (message != null) {
            places[place(number)] = null;
            size--;
            if (size == 0 && places.length > MOST_IDLE) {
                places = new Published[SMALLEST];
            }
        }
        return message;
    }

    /** Returns the messages whose numbers match the predicate, in order. */
    List<Published> all(LongPredicate numbers) {
        List<Published> found = new ArrayList<>();
        for (Published message : places) {
            if (message != null && numbers.test(message.id().number())) {
                found.add(message);
            }
        }
        found.sort(Comparator.comparingLong(message -> message.id().number()));
        return found;
    }

    private int place(long number) {
        return (int) number & places.length - 1;
    }

    private void grow() {
        @Nullable Published[] before = places;
        places = new Published[2 * before.length];
        for (Published message : before) {
            if (message != null) {
                // Doubling the length cannot cause two messages to share a slot
                places[place(message.id().number())] = message;
            }
        }
    }
}

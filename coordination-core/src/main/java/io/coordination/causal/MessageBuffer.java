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

    private static final int INITIAL_CAPACITY = 16;

    /** A larger array is released when it becomes empty. */
    private static final int MAX_IDLE_CAPACITY = 1_024;

    private @Nullable Published[] slots = new Published[INITIAL_CAPACITY];
    private int size;

    @Nullable
    Published get(long number) {
        Published message = slots[slotIndex(number)];
        return message != null && message.id().number() == number ? message : null;
    }

    /** Adds a message, replacing any message with the same number. */
    void add(Published message) {
        remove(message.id().number());
        while (slots[slotIndex(message.id().number())] != null) {
            grow();
        }
        slots[slotIndex(message.id().number())] = message;
        size++;
    }

    /** Removes and returns the message with the given number, or returns null if there is none. */
    @Nullable
    Published remove(long number) {
        Published message = get(number);
        if (message != null) {
            slots[slotIndex(number)] = null;
            size--;
            if (size == 0 && slots.length > MAX_IDLE_CAPACITY) {
                slots = new Published[INITIAL_CAPACITY];
            }
        }
        return message;
    }

    /** Returns the messages whose numbers match the predicate, in order. */
    List<Published> findAll(LongPredicate numberFilter) {
        List<Published> found = new ArrayList<>();
        for (Published message : slots) {
            if (message != null && numberFilter.test(message.id().number())) {
                found.add(message);
            }
        }
        found.sort(Comparator.comparingLong(message -> message.id().number()));
        return found;
    }

    private int slotIndex(long number) {
        return (int) number & slots.length - 1;
    }

    private void grow() {
        @Nullable Published[] oldSlots = slots;
        slots = new Published[2 * oldSlots.length];
        for (Published message : oldSlots) {
            if (message != null) {
                // Doubling the length cannot cause two messages to share a slot
                slots[slotIndex(message.id().number())] = message;
            }
        }
    }
}

package io.coordination.lock;

import io.coordination.lock.internal.Hold;
import io.coordination.lock.internal.LeaseOwner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The open handles of one grant, with their holds. They form a stack, whose top decides who may enter the lease, so that
 * the work of a saga or a transaction takes turns. Thread-safe. Its monitor is taken before that of an owner.
 */
final class Holders {

    /** @param step the operation for which the handle was entered, or null */
    private record Entry(List<Hold> holds, @Nullable LeaseOwner step) {

        /** Whether this is asynchronous work, beside which no operation may work even in the thread's own lease. */
        boolean runsBeside(Caller caller) {
            return holds.stream()
                    .allMatch(hold -> hold.is(Hold.Kind.BOUND)
                            && !(hold instanceof LeaseFrame)
                            && !caller.owners().contains(hold.owner));
        }

        /** A thread enters its own lease at once, except that the steps of its saga still take turns. */
        boolean excludes(Caller caller) {
            return !caller.isBound()
                    || step != null && !caller.owners().contains(step) && step.isWithinAny(caller.owners());
        }
    }

    private final SequencedMap<Lease, Entry> byHandle = new LinkedHashMap<>(2);

    /** The entered handles whose work may still be running. */
    private final Map<Lease, Entry> turns = new LinkedHashMap<>(2);

    synchronized void openFirst(Lease handle) {
        byHandle.put(handle, new Entry(new ArrayList<>(), null));
    }

    /** Opens another handle for the work of the source, which hides no later one. Returns false if all are closed. */
    synchronized boolean openBeside(Lease source, Lease handle) {
        if (byHandle.isEmpty()) {
            return false;
        }
        boolean isOnTop = byHandle.lastEntry().getKey() == source;
        openFirst(handle);
        if (!isOnTop) {
            byHandle.putFirst(handle, byHandle.pollLastEntry().getValue());
        }
        return true;
    }

    /** Opens a handle if it is the caller's turn. */
    synchronized boolean tryEnter(Caller caller, Lease handle) {
        boolean mayEnter = !byHandle.isEmpty() && findBlocking(caller).isEmpty();
        if (mayEnter) {
            turns.put(handle, new Entry(new ArrayList<>(), caller.operation()));
            byHandle.put(handle, turns.get(handle));
        }
        return mayEnter;
    }

    /** Closes a handle, whose holds end unless they are frames. Returns true if it was the last one. */
    synchronized boolean close(Lease handle) {
        end(handle, hold -> !(hold instanceof LeaseFrame));
        byHandle.remove(handle);
        turns.remove(handle);
        return byHandle.isEmpty();
    }

    /** Adds a hold in place of those that match. A frame also begins on a handle that is closed. */
    synchronized void begin(Lease handle, Hold hold, Predicate<Hold> replaced) {
        end(handle, replaced);
        Entry entry = byHandle.get(handle);
        if (entry != null && entry.holds.add(hold) || hold instanceof LeaseFrame) {
            hold.owner.add(hold);
        }
    }

    synchronized void end(Lease handle, Predicate<Hold> filter) {
        for (Hold hold : holdsOf(handle)) {
            if (filter.test(hold)) {
                Objects.requireNonNull(byHandle.get(handle)).holds.remove(hold);
                hold.owner.remove(hold);
            }
        }
    }

    /** Lets the source of a handle decide again who may enter, if that handle is on top. */
    synchronized void moveBelow(Lease handle, Lease source) {
        Entry entry = byHandle.get(source);
        if (entry != null && byHandle.lastEntry().getKey() == handle) {
            byHandle.putLast(source, entry);
        }
    }

    synchronized List<Hold> holdsOf(Lease handle) {
        Entry entry = byHandle.get(handle);
        return entry == null ? List.of() : List.copyOf(entry.holds);
    }

    /** Returns the owners of the latest handle that has any, whose waiters may have their turn. */
    synchronized List<LeaseOwner> findOwnersOnTop() {
        return byHandle.sequencedValues().reversed().stream()
                .map(entry -> entry.holds.stream()
                        .filter(Hold::allowsEntry)
                        .map(hold -> hold.owner)
                        .toList())
                .filter(owners -> !owners.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /**
     * Returns the owners that keep a caller from the lease.
     *
     * @param caller null for one in another instance
     */
    synchronized List<LeaseOwner> findBlockers(@Nullable Caller caller) {
        return (caller == null ? byHandle.values() : findBlocking(caller))
                .stream()
                        .flatMap(entry -> entry.holds.stream())
                        .filter(hold -> !hold.is(Hold.Kind.LOOSE))
                        .map(hold -> hold.owner)
                        .toList();
    }

    /** Returns the handles that must be closed, or left to their keeper, before the caller may enter. */
    private List<Entry> findBlocking(Caller caller) {
        List<Entry> blocking = new ArrayList<>(0);
        for (Entry entry : byHandle.sequencedValues().reversed()) {
            if (entry.holds.stream().noneMatch(caller::isAdmittedBy)) {
                if (entry.excludes(caller)) {
                    blocking.add(entry);
                }
            } else if (caller.isBlocking()) {
                // Work without a thread is in no transaction, so it also waits for one that keeps an earlier handle
                break;
            }
        }
        if (caller.isBound() && caller.operation() != null) {
            turns.values().removeIf(entry -> entry.holds.stream().anyMatch(hold -> hold.is(Hold.Kind.KEPT)));
            turns.values().stream().filter(entry -> entry.runsBeside(caller)).forEach(blocking::add);
        }
        return blocking;
    }
}

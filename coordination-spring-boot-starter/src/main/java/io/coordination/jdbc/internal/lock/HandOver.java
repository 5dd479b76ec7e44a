package io.coordination.jdbc.internal.lock;

import io.coordination.lock.SharedWakeUps;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The new state of a lock with waiters after the ticket of its holder or of its next waiter is released. A ticket
 * identifies one request for the lock. Follows the same rules as {@code release.lua}.
 *
 * @param previousRow the row as it was read; it is updated only if it is still unchanged
 * @param releasedByHolder whether the released ticket holds the lease
 * @param isFree whether the lock is free afterwards, which starts the reservation for the next ticket
 * @param wakeTarget the process to wake, {@link SharedWakeUps#EVERYBODY} for all, or null for none
 */
record HandOver(
        LeaseRow previousRow,
        boolean releasedByHolder,
        boolean isFree,
        String next,
        int waiterState,
        @Nullable String wakeTarget) {

    /** @param queue the waiting tickets, in any order */
    static HandOver of(LeaseRow row, String released, List<String> queue) {
        boolean releasedByHolder = row.owner().equals(released);
        String next = row.next().equals(released) ? "" : row.next();
        if (!releasedByHolder && row.isHeld()) {
            return new HandOver(row, false, false, next, row.waiterState(), null);
        }
        if (row.waiterState() == 0) {
            // At most one instance is waiting, so a broadcast does not wake any instance unnecessarily
            return new HandOver(row, releasedByHolder, true, next, 0, next.isEmpty() ? null : SharedWakeUps.EVERYBODY);
        }
        List<String> others =
                queue.stream().filter(ticket -> !ticket.equals(released)).toList();
        String first = Stream.concat(Stream.of(next), others.stream())
                .filter(ticket -> !ticket.isEmpty())
                .min(Comparator.comparingLong(LeaseRow::timeMicros))
                .orElse("");
        boolean isOnlyWaiter =
                (next.isEmpty() || next.equals(first)) && others.stream().allMatch(first::equals);
        if (isOnlyWaiter || row.mustWakeAll()) {
            // A waiter whose request was rejected may not have joined the queue yet
            return new HandOver(row, releasedByHolder, true, first, 0, SharedWakeUps.EVERYBODY);
        }
        boolean losesQueuePosition = !next.isEmpty() && !next.equals(first) && !others.contains(next);
        return new HandOver(
                row,
                releasedByHolder,
                true,
                first,
                row.waiterState(),
                losesQueuePosition ? SharedWakeUps.EVERYBODY : LeaseRow.parseProcess(first));
    }
}

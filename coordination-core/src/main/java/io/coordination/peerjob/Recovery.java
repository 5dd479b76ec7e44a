package io.coordination.peerjob;

import io.coordination.ProcessId;
import io.coordination.peerjob.JobMessage.Kind;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Copies the jobs of all other voters into the replica of a voter that has just started and has therefore lost its
 * promises. If a voter stays unreachable, a majority is sufficient after a timeout. A pure state machine that is not
 * thread-safe.
 */
final class Recovery {

    private static final long RETRY_INTERVAL_NANOS = Duration.ofMillis(250).toNanos();

    /** The next page to request from one voter. */
    private record Cursor(long page, String after, long requestAt) {}

    private final ProcessId self;
    private final Replica replica;
    private final BiConsumer<String, JobMessage> outbox;
    private final long timeout;
    private final Map<String, Cursor> pending = new HashMap<>();
    private long deadline = Alarm.NEVER;

    Recovery(
            ProcessId self,
            List<String> voters,
            Duration timeout,
            Replica replica,
            BiConsumer<String, JobMessage> outbox) {
        this.self = self;
        this.replica = replica;
        this.outbox = outbox;
        this.timeout = timeout.toNanos();
        if (voters.contains(self.nodeId())) {
            voters.forEach(voter -> pending.put(voter, new Cursor(0, "", Long.MIN_VALUE)));
            pending.remove(self.nodeId());
        }
    }

    boolean isDone() {
        return pending.isEmpty();
    }

    /** Returns the time at which the next tick is due. The first call starts the recovery. */
    long tick(Voters voters, long now) {
        deadline = Math.min(deadline, now + timeout);
        pending.keySet().removeAll(voters.withoutStore());
        long due = deadline > now ? deadline : Alarm.NEVER;
        for (String voter : voters.reachable()) {
            Cursor cursor = pending.computeIfPresent(voter, (key, next) -> requestIfDue(voter, next, now));
            due = cursor == null ? due : Math.min(due, cursor.requestAt);
        }
        if (due == Alarm.NEVER && voters.all().size() - pending.size() >= voters.quorum()) {
            pending.clear();
        }
        return isDone() ? Alarm.NEVER : due;
    }

    private Cursor requestIfDue(String voter, Cursor cursor, long now) {
        if (cursor.requestAt > now) {
            return cursor;
        }
        List<StoredJob> after = List.of(StoredJob.absent(cursor.after));
        outbox.accept(voter, new JobMessage(Kind.COPY, self.incarnation(), cursor.page, after));
        return new Cursor(cursor.page, cursor.after, now + RETRY_INTERVAL_NANOS);
    }

    void onPage(String voter, JobMessage page) {
        Cursor cursor = pending.get(voter);
        if (cursor == null || cursor.page != page.round()) {
            return;
        }
        pending.remove(voter);
        for (StoredJob job : page.jobs()) {
            replica.mergeCopy(job);
            pending.put(voter, new Cursor(cursor.page + 1, job.name(), Long.MIN_VALUE));
        }
    }
}

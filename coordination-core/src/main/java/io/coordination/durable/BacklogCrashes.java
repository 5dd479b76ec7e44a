package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.durable.KeyTransaction.KeyRow;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the crashes during the messages of a listener that runs on each instance. A message that has crashed an
 * instance is among the first that the next process finds waiting. So a process marks each of these in the table of
 * keys while it runs, and a mark of a process that has stopped counts as a crash. Used only by the listener's task.
 */
final class BacklogCrashes {

    static final int MAX_MARKED_MESSAGES = 16;

    private static final Logger log = LoggerFactory.getLogger("io.coordination.durable");

    /** What happens with a message. */
    sealed interface Decision {}

    /** The caller must call {@link #end} afterwards. */
    record Run() implements Decision {}

    /** Another listener is running a message alone. */
    record Postpone() implements Decision {}

    /** The caller must store a dead letter, and then call {@link #end}. */
    record GiveUp(int crashes) implements Decision {}

    private final ListenerInvoker<?> invoker;
    private final Runnable retry;
    private final Deliveries deliveries;
    private final CrashLimit limit;
    private final Set<String> markedKeys = new TreeSet<>();
    private boolean isAlone;

    /** @param retry requests a later call of {@link #end} */
    BacklogCrashes(ListenerInvoker<?> invoker, Runnable retry) {
        this.invoker = invoker;
        this.retry = retry;
        this.deliveries = invoker.context.store().deliveries();
        this.limit = new CrashLimit(invoker.subscriber.options().attempts());
    }

    Decision begin(LogEntry entry, long lastMarkedPosition) {
        if (entry.position() > lastMarkedPosition) {
            return new Run();
        }
        TopicProgress progress = invoker.progress.get();
        String key = deliveries.toStorageKey(invoker.name, "!" + entry.position());
        try {
            return deliveries.runExclusively(invoker.name, transaction -> mark(key, entry, progress, transaction));
        } catch (RuntimeException failure) {
            markedKeys.remove(key);
            leaveIsolation();
            throw failure;
        }
    }

    private Decision mark(String key, LogEntry entry, TopicProgress progress, KeyTransaction transaction) {
        KeyTransaction.Snapshot snapshot = transaction.begin(List.of(key), MAX_MARKED_MESSAGES, 0);
        KeyRow previous = snapshot.requested().stream().findFirst().orElse(null);
        String self = invoker.context.self().toString();
        int crashes = previous == null ? 0 : previous.crashes();
        if (previous != null && !previous.owner().equals(self)) {
            if (isRunning(previous.owner(), progress)) {
                return crashes == 0 ? new Run() : new Postpone();
            }
            crashes++;
        }
        if (limit.mustRunAlone(0, crashes) && !isAlone) {
            isAlone = invoker.isolation.tryAcquire();
            if (!isAlone) {
                return new Postpone();
            }
        }
        markedKeys.add(key);
        if (limit.isExceeded(0, crashes)) {
            return new GiveUp(crashes);
        }
        List<String> obsolete = snapshot.earliest().stream()
                .filter(row -> row.first() == 0 && row.dueAt() <= snapshot.now())
                .filter(row ->
                        row.failedPosition() <= progress.start() && !row.key().equals(key))
                .map(KeyRow::key)
                .toList();
        transaction.write(
                0, Map.of(), List.of(new KeyRow(key, self, snapshot.now(), entry.position(), 0, 0, crashes)), obsolete);
        return new Run();
    }

    private boolean isRunning(String process, TopicProgress progress) {
        String node = ProcessId.parse(process).nodeId();
        return !node.equals(invoker.context.self().nodeId())
                && progress.findRunningNodes(invoker.name.name()).contains(node);
    }

    /** Removes the marks of this process, which would hold up other instances, or count as crashes. Does not throw. */
    void end() {
        leaveIsolation();
        List<String> keys = List.copyOf(markedKeys);
        try {
            if (!keys.isEmpty()) {
                deliveries.runExclusively(invoker.name, transaction -> {
                    transaction.begin(keys, 0, 0);
                    transaction.write(0, Map.of(), List.of(), keys);
                    return true;
                });
                markedKeys.clear();
            }
        } catch (RuntimeException failure) {
            log.debug("The listener {} will try again to remove the mark of a message.", invoker.name.name(), failure);
            retry.run();
        }
    }

    private void leaveIsolation() {
        if (isAlone) {
            isAlone = false;
            invoker.isolation.release();
        }
    }
}

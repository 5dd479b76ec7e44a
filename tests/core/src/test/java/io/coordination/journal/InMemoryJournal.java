package io.coordination.journal;

import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** One instance's access to {@link SimulatedTables}, without delays or faults. Thread-safe. */
final class InMemoryJournal implements Journal {

    private final SimulatedTables tables;
    private final String node;
    private final ThreadLocal<OpenTransaction> transaction = new ThreadLocal<>();

    InMemoryJournal(SimulatedTables tables, String node) {
        this.tables = tables;
        this.node = node;
    }

    private <T> T atomically(Supplier<T> statement) {
        synchronized (tables) {
            return statement.get();
        }
    }

    /** Runs the work in a transaction of the application, which is rolled back if the work throws an exception. */
    void inTransaction(Runnable work) {
        OpenTransaction current = new OpenTransaction();
        transaction.set(current);
        try {
            work.run();
            current.checks.forEach(Runnable::run);
            synchronized (tables) {
                tables.commit(current, node);
            }
            current.isCommitted = true;
        } finally {
            current.isCompleting = true;
            transaction.remove();
            synchronized (tables) {
                tables.rollBack(current);
            }
        }
    }

    @Override
    public void renew(String owner, Duration lease) {
        atomically(() -> tables.renew(owner, lease));
    }

    @Override
    public String begin(Intent intent, String owner) {
        return atomically(() -> tables.begin(intent, owner, node));
    }

    @Override
    public String findStepId(String name, String operationId) {
        return atomically(() -> tables.findStepWithId(name, operationId));
    }

    @Override
    public End end(End end) {
        return atomically(() -> tables.end(end, node));
    }

    @Override
    public boolean isEnding(String stepId) {
        return atomically(() -> tables.hasUncommittedEnd(stepId));
    }

    @Override
    public Transaction transaction() {
        return transaction.get();
    }

    @Override
    public StoredStep step(String stepId) {
        return atomically(() -> tables.step(stepId));
    }

    @Override
    public List<StoredStep> steps(String attempt) {
        return atomically(() -> tables.steps(attempt));
    }

    @Override
    public boolean replace(String rootId, Progress expected, Progress next) {
        return atomically(() -> tables.replace(rootId, expected, next));
    }

    @Override
    public void write(List<Change> changes) {
        atomically(() -> tables.write(changes));
    }

    @Override
    public List<String> attemptsHoldingLocks(Collection<Resource> locks) {
        return atomically(() -> tables.attemptsHoldingLocks(locks));
    }

    @Override
    public Map<String, String> due(Progress.State state, String owner, String after, int maxResults) {
        NavigableMap<String, String> page = new TreeMap<>(atomically(() -> tables.findDue(state, owner)));
        page.headMap(after, true).clear();
        while (page.size() > maxResults) {
            page.pollLastEntry();
        }
        return page;
    }

    @Override
    public Statistics survey() {
        return atomically(tables::survey);
    }

    @Override
    public List<String> stuck(int maxResults) {
        return atomically(tables::findStuck).stream().limit(maxResults).toList();
    }

    @Override
    public boolean cleanUp() {
        return atomically(() -> tables.deleteOrphans() || tables.deleteExpiredSteps());
    }

    private final class OpenTransaction implements Transaction {

        private final List<Runnable> checks = new ArrayList<>();
        private boolean isCompleting;
        private boolean isCommitted;

        @Override
        public boolean canWrite() {
            return true;
        }

        @Override
        public boolean end(End end) {
            return atomically(() -> tables.endInTransaction(this, end));
        }

        @Override
        public void beforeCommit(Runnable check) {
            checks.add(check);
        }

        @Override
        public boolean isCompleting() {
            return isCompleting;
        }

        @Override
        public boolean isCommitted() {
            return isCommitted;
        }

        @Override
        public boolean isRolledBackToSavepoint() {
            return false;
        }
    }
}

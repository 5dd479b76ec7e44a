package io.coordination.lock;

import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An in-memory store that several managers in this JVM can share. It replies synchronously. The number of unused
 * records is bounded by a few hundred, or by the number that were in use if that is higher. Evicting a record is safe
 * because the fencing token bases of all resources come from one clock. Thread-safe.
 */
public final class LocalLeaseStore implements LeaseStore, WakeUps {

    /** The number of records at which unused records are first evicted. */
    static final int INITIAL_SWEEP_THRESHOLD = 256;

    private static final ReleaseAnswer RELEASED = new ReleaseAnswer.Released();
    private static final AcquireAnswer NO_FREE_PERMIT = new AcquireAnswer.NoFreePermit();

    private final TimeSource time;
    private final HybridClock tokenClock = new HybridClock();
    private final ConcurrentHashMap<Resource, LocalRecord> records = new ConcurrentHashMap<>();
    private final List<Consumer<? super Resource>> listeners = new CopyOnWriteArrayList<>();
    private final int initialSweepThreshold;
    private final AtomicInteger sweepThreshold;

    /** Creates a store that measures leases with {@code time}, which the managers must also use. */
    public LocalLeaseStore(TimeSource time) {
        this(time, INITIAL_SWEEP_THRESHOLD);
    }

    LocalLeaseStore(TimeSource time, int initialSweepThreshold) {
        this.time = time;
        this.initialSweepThreshold = initialSweepThreshold;
        this.sweepThreshold = new AtomicInteger(initialSweepThreshold);
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        // The wall clock only seeds the token, and the request has just read it
        Moment now = new Moment(time.nanos(), request.sentAt().micros());
        Permit firstPermit = request.permit();
        reply.accept(firstPermit == null ? acquireSingle(request, now) : searchFreePermit(request, firstPermit, now));
    }

    private AcquireAnswer acquireSingle(LeaseRequest request, Moment now) {
        return withRecord(request.resource(), now, record -> record.acquire(request, now, tokenClock));
    }

    private AcquireAnswer searchFreePermit(LeaseRequest request, Permit firstPermit, Moment now) {
        for (int steps = 0; steps < firstPermit.limit(); steps++) {
            Permit permit = firstPermit.plus(steps);
            LeaseRequest permitRequest = request.only(permit);
            AcquireAnswer answer = withRecord(
                    permitRequest.resource(),
                    now,
                    record -> record.isAvailableTo(permitRequest.ticket(), now)
                            ? record.acquire(permitRequest, now, tokenClock)
                            : NO_FREE_PERMIT);
            if (answer instanceof AcquireAnswer.Granted granted) {
                return new AcquireAnswer.PermitGranted(permit, granted);
            }
        }
        return NO_FREE_PERMIT;
    }

    private <T> T withRecord(Resource resource, Moment now, Function<LocalRecord, T> action) {
        while (true) {
            LocalRecord record = records.get(resource);
            if (record == null) {
                sweepIfNeeded(now);
                record = records.computeIfAbsent(resource, absent -> new LocalRecord());
            }
            synchronized (record) {
                if (!record.isEvicted) {
                    return action.apply(record);
                }
            }
        }
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        RenewAnswer answer = new RenewAnswer.NotHeld();
        LocalRecord record = records.get(request.resource());
        if (record != null) {
            synchronized (record) {
                answer = record.renew(request, time.now());
            }
        }
        reply.accept(answer);
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        boolean hasOtherWaiters = false;
        LocalRecord record = records.get(resource);
        if (record != null) {
            synchronized (record) {
                hasOtherWaiters = record.release(ticket, time);
            }
        }
        reply.accept(RELEASED);
        if (hasOtherWaiters) {
            listeners.forEach(listener -> listener.accept(resource));
        }
    }

    @Override
    public Subscription subscribe(Consumer<? super Resource> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** {@return the number of resources that are held or waited for, including some that recently were} */
    public int size() {
        return records.size();
    }

    /** Scans all records, but rarely enough that the amortized cost per new record is constant. */
    private void sweepIfNeeded(Moment now) {
        int limit = sweepThreshold.get();
        if (records.size() < limit || !sweepThreshold.compareAndSet(limit, Integer.MAX_VALUE)) {
            return;
        }
        records.forEach((resource, record) -> {
            synchronized (record) {
                if (record.isEmpty(now)) {
                    record.isEvicted = true;
                    records.remove(resource, record);
                }
            }
        });
        sweepThreshold.set(Math.max(initialSweepThreshold, 2 * records.size()));
    }
}

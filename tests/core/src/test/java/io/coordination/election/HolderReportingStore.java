package io.coordination.election;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LockStatus;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** A lease store that reports the current holder when a lock is busy, as the database and Redis stores do. */
record HolderReportingStore(LeaseStore store, Map<Resource, LockStatus.Elsewhere> holders) implements LeaseStore {

    HolderReportingStore(LeaseStore store) {
        this(store, new ConcurrentHashMap<>());
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        store.acquire(request, answer -> {
            if (answer instanceof AcquireAnswer.Granted granted) {
                holders.put(
                        request.resource(),
                        LockStatus.Elsewhere.read(request.ticket().owner().toString(), granted.tokenBase()));
            }
            reply.accept(
                    answer instanceof AcquireAnswer.Busy busy
                            ? new AcquireAnswer.Busy(busy.remaining(), busy.holder(), holders.get(request.resource()))
                            : answer);
        });
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        store.renew(request, reply);
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        store.release(resource, ticket, reply);
    }
}

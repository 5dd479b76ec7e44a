package io.coordination.election;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import java.util.function.Consumer;

/**
 * A per-process view of the store that ignores mutual exclusion for one lock name: it always grants those leases, with
 * its own tokens.
 */
final class UnguardedStore implements LeaseStore {

    private final LeaseStore store;
    private final String unguardedLockName;
    private long tokenBase;

    UnguardedStore(LeaseStore store, String unguardedLockName) {
        this.store = store;
        this.unguardedLockName = unguardedLockName;
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        if (request.resource().name().equals(unguardedLockName)) {
            reply.accept(new AcquireAnswer.Granted(++tokenBase, request.sentAt(), false));
        } else {
            store.acquire(request, reply);
        }
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        if (request.resource().name().equals(unguardedLockName)) {
            reply.accept(new RenewAnswer.Renewed(request.sentAt(), false));
        } else {
            store.renew(request, reply);
        }
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        store.release(resource, ticket, reply);
    }
}

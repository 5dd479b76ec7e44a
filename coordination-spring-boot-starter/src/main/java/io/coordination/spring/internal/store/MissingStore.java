package io.coordination.spring.internal.store;

import io.coordination.CoordinationException;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.internal.PermanentFailure;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import java.util.function.Consumer;

/** Stands in if {@code auto} finds no store, so that a context that uses no coordination can start. It refuses each use. */
public final class MissingStore implements LeaseStore {

    public static final String NAME = "none";

    /** Thrown for a use of the missing store. */
    public static final class MissingStoreException extends CoordinationException implements PermanentFailure {

        private static final long serialVersionUID = 1L;

        MissingStoreException(String message) {
            super(message, null);
        }
    }

    /** @param use what needs the store, as the subject of a sentence */
    public static MissingStoreException failure(String use) {
        return new MissingStoreException(
                use + " needs a store, but the application has neither a DataSource nor a RedisConnectionFactory."
                        + " Add spring-boot-starter-jdbc or spring-boot-starter-data-redis, or list the instances as voters in coordination.peers.members."
                        + " If there is only one instance, as in a test, set coordination.store=local.");
    }

    /** Fails if the properties already show a use. */
    public MissingStore(CoordinationProperties properties) {
        if (!properties.election().groups().isEmpty()) {
            throw failure("coordination.election.groups");
        } else if (!properties.caches().names().isEmpty()) {
            throw failure("coordination.caches.names");
        } else if (properties.websocket().spanInstances()) {
            throw failure("coordination.websocket.span-instances");
        }
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        reply.accept(new AcquireAnswer.Unknown(failure("A lock")));
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        reply.accept(new RenewAnswer.NotHeld());
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        reply.accept(new ReleaseAnswer.Released());
    }
}

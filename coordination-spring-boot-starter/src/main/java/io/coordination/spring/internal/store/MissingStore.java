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

    private static final String CHOICES = """


            Choose where the instances keep their locks, in application.yml.

            In a database. Add spring-boot-starter-jdbc and the driver:

                spring.application.name: shop
                spring.datasource:
                  url: jdbc:postgresql://localhost/shop
                  username: shop
                  password: ${DATABASE_PASSWORD}
                coordination.jdbc.initialize-schema: always

            In Redis. Add spring-boot-starter-data-redis:

                spring.application.name: shop
                spring.data.redis.host: localhost

            In three instances that vote, each with its own node-id:

                coordination:
                  node-id: a
                  peers:
                    secret: ${COORDINATION_SECRET}
                    members:
                      a: ws://host-a:8090
                      b: ws://host-b:8090
                      c: ws://host-c:8090

            In this JVM, if there is only one instance, as in a test:

                coordination.store: local
            """;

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
                        + CHOICES);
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

package io.coordination.r2dbc;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.lock.Lease;
import org.springframework.data.annotation.Id;
import org.springframework.data.repository.reactive.ReactiveCrudRepository;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs a test's work under each combination of annotations. */
class Accounts {

    record Account(@Id String id, long balance) {}

    interface Repository extends ReactiveCrudRepository<Account, String> {}

    private static final String FENCED_UPDATE =
            "update account set balance = :balance, token = :token where id = :id and token <= :token";

    private final Repository repository;
    private final DatabaseClient database;

    Accounts(Repository repository, DatabaseClient database) {
        this.repository = repository;
        this.database = database;
    }

    /** Increments the balance without synchronization, so an update is lost if two calls overlap. */
    public Mono<Void> incrementBalance(String id) {
        return repository
                .findById(id)
                .flatMap(account -> repository.save(new Account(id, account.balance() + 1)))
                .then();
    }

    @WithLock(name = "account", key = "#id")
    public <T> Mono<T> runLocked(String id, Mono<T> work) {
        return work;
    }

    @WithLock(name = "account", key = "#id", waitAtMost = "0s")
    public <T> Mono<T> runLockedWithoutWait(String id, Mono<T> work) {
        return work;
    }

    @WithLock(name = "account", key = "#id", waitAtMost = "120s")
    @Transactional
    public <T> Mono<T> runInLockedTransaction(String id, Mono<T> work) {
        return work;
    }

    @WithLock(name = "account", key = "#id")
    @Transactional
    public <T> Flux<T> runInLockedFluxTransaction(String id, Mono<T> work) {
        return work.flux();
    }

    @AtomicOperation
    @WithLock(name = "account", key = "#id")
    public <T> Mono<T> runAsOperation(String id, Mono<T> work) {
        return work;
    }

    @AtomicOperation
    @WithLock(name = "account", key = "#id")
    @Transactional
    public <T> Mono<T> runAsTransactionalOperation(String id, Mono<T> work) {
        return work;
    }

    @AtomicOperation(name = "flux-sale", rollback = "refund")
    @WithLock(name = "account", key = "#id")
    @Transactional
    public <T> Flux<T> sellAsFlux(String id, Mono<T> work, Runnable onRefund) {
        return work.flux();
    }

    public void refund(String id, Mono<?> work, Runnable onRefund) {
        onRefund.run();
    }

    @Transactional
    public <T> Mono<T> runInTransaction(Mono<T> work) {
        return work;
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public <T> Mono<T> runInNewTransaction(Mono<T> work) {
        return work;
    }

    @WithLock(name = "account", key = "#id")
    public Mono<Void> setBalance(String id, long balance) {
        return Mono.deferContextual(context -> database.sql(FENCED_UPDATE)
                        .bind("balance", balance)
                        .bind("token", context.get(Lease.class).token().value())
                        .bind("id", id)
                        .fetch()
                        .rowsUpdated())
                .flatMap(rows -> rows == 1 ? Mono.empty() : Mono.error(new IllegalStateException("Stale token")));
    }
}

package io.coordination.spring.internal.message;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.PublishOptions;
import io.coordination.spring.message.ReactiveMessages;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Ties messages to the transaction in the Reactor context. */
public record ReactivePublisher(CrossInstanceSynchronizer messages, MessageRuntime runtime)
        implements ReactiveMessages {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");

    @Override
    public Mono<Void> publishAfterCommit(String topic, Object payload, PublishOptions options) {
        Mono<Void> publish = Mono.fromCompletionStage(() -> messages.publish(topic, payload, options))
                .subscribeOn(Schedulers.boundedElastic())
                .then();
        return TransactionSynchronizationManager.forCurrentTransaction()
                .onErrorResume(NoTransactionException.class, none -> Mono.empty())
                .filter(transaction -> transaction.isSynchronizationActive() && transaction.isActualTransactionActive())
                .doOnNext(transaction -> {
                    runtime.requirePublishable(topic, payload);
                    Pending.of(transaction).add(topic, publish);
                })
                .hasElement()
                .flatMap(isDeferred -> isDeferred ? Mono.empty() : publish);
    }

    /** The messages of one transaction, in their order. */
    private static final class Pending implements TransactionSynchronization {

        private final Queue<Mono<Void>> publications = new ConcurrentLinkedQueue<>();

        /** The calls of a transaction may be concurrent, and Spring does not guard its synchronizations. */
        static Pending of(TransactionSynchronizationManager transaction) {
            synchronized (Pending.class) {
                for (TransactionSynchronization registered : transaction.getSynchronizations()) {
                    if (registered instanceof Pending pending) {
                        return pending;
                    }
                }
                Pending created = new Pending();
                transaction.registerSynchronization(created);
                return created;
            }
        }

        void add(String topic, Mono<Void> publish) {
            publications.add(publish.doOnError(failure -> log.error(
                            "A transaction has committed, but publishing its message to the topic \"{}\" has failed",
                            topic,
                            failure))
                    .onErrorComplete());
        }

        /** The cache keeps a subscriber that cancels after the commit from stopping the messages. */
        @Override
        public Mono<Void> afterCompletion(int status) {
            return status == STATUS_COMMITTED ? Flux.concat(publications).then().cache() : Mono.empty();
        }
    }
}

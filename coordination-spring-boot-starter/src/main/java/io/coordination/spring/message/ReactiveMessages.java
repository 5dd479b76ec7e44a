package io.coordination.spring.message;

import io.coordination.causal.PublishOptions;
import reactor.core.publisher.Mono;

/** Publishes messages from reactive code, without blocking. The starter provides this bean. Thread-safe. */
public interface ReactiveMessages {

    /** Like {@link #publishAfterCommit(String, Object, PublishOptions)}, with the default options. */
    default Mono<Void> publishAfterCommit(String topic, Object payload) {
        return publishAfterCommit(topic, payload, PublishOptions.defaults());
    }

    /**
     * Publishes a message after the subscriber's reactive transaction has committed, and not at all if it rolls back.
     * Without such a transaction, it publishes at once. Do not change the payload in the meantime.
     *
     * <p>The result fails if the payload cannot be published. A refusal after the commit is logged. The message is not
     * stored with the transaction, so it is lost if the instance dies just after the commit.
     */
    Mono<Void> publishAfterCommit(String topic, Object payload, PublishOptions options);
}

package io.coordination.r2dbc;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.state.SharedStates;

/** Beans that use the features that require JDBC transactions. */
final class JdbcFeatures {

    static final String DURABLE_TOPIC = "coordination.messages.topics.sales.publish=durable";

    private JdbcFeatures() {}

    record FencingGuardUser(JdbcFencingGuard guard) {}

    record SharedStatesUser(SharedStates states) {}

    static class ExactlyOnce {

        @CausalListener(topic = "news", name = "archive", exactlyOnce = true)
        public void onNews(String text) {}
    }

    static class Durable {

        @AtomicOperation(name = "transfer", durable = true, rollback = "undo")
        public void transfer(String id) {}

        public void undo(String id) {}
    }
}

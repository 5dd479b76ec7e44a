package io.coordination.spring.autoconfigure;

import io.coordination.durable.DurableTopics;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.PlatformTransactionManager;

/** Checks at the start that a listener can run once for the application. */
record OnceRequirements(MessageProperties properties, ListableBeanFactory beans) {

    /** Returns what is missing and what to do; null if nothing is. */
    @Nullable
    String objection(String topic) {
        if (!properties.durableTopics().contains(topic)) {
            return "oncePerApplication needs a durable topic. Set coordination.messages.topics[" + topic
                    + "].publish=durable on all instances.";
        }
        DurableTopics topics = beans.getBeanProvider(DurableTopics.class).getIfAvailable();
        if (topics == null) {
            return "oncePerApplication needs a JdbcOutbox. Add spring-boot-starter-jdbc and a DataSource, and define no other kind of Outbox."
                    + MissingDataSourceAnalyzer.WITH_R2DBC;
        }
        String problem = topics.tableProblem();
        if (problem != null) {
            return "oncePerApplication needs the tables of durable topics. " + problem;
        }
        return beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique() == null
                ? "oncePerApplication needs the transaction manager of the outbox's DataSource. Define one, or make it the primary one."
                : null;
    }
}

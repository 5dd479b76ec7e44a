package io.coordination.spring.internal.message;

import io.coordination.durable.DurableTopics;
import io.coordination.spring.autoconfigure.MessageProperties;
import io.coordination.spring.internal.store.MissingDataSourceAnalyzer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.PlatformTransactionManager;

/** Checks at startup that the requirements of a once-per-application listener are met. */
public record OnceRequirements(MessageProperties properties, DurableTopicNames ownTopics, ListableBeanFactory beans) {

    /** Returns a description of the unmet requirement and its remedy, or null if all requirements are met. */
    @Nullable
    String findProblem(String topic) {
        DurableTopics topics = beans.getBeanProvider(DurableTopics.class).getIfAvailable();
        if (topics == null) {
            return "oncePerApplication requires a JdbcOutbox. Add spring-boot-starter-jdbc and a DataSource,"
                    + " and do not define any other kind of Outbox." + MissingDataSourceAnalyzer.R2DBC_HINT;
        }
        if (!ownTopics.names().contains(topic)) {
            return "oncePerApplication requires a durable topic. Set coordination.messages.topics[" + topic
                    + "].publish=durable.";
        }
        String problem = topics.tableProblem();
        if (problem != null) {
            return "oncePerApplication requires the tables for durable topics. " + problem;
        }
        return beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique() == null
                ? "oncePerApplication requires a transaction manager for the outbox's DataSource."
                        + " Define one, or mark it as primary."
                : null;
    }
}

package io.coordination.spring.autoconfigure;

import io.coordination.causal.Inbox;
import io.coordination.causal.Outbox;
import io.coordination.causal.Subscriber;
import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.jdbc.InboxCleanup;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.spring.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.message.DurableTopicNames;
import io.coordination.spring.internal.message.ExactlyOnceWarnings;
import io.coordination.spring.internal.message.InboxSweeper;
import io.coordination.spring.internal.message.MessageSubscribers;
import io.coordination.spring.internal.store.TableInitializerBean;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Auto-configuration for the warnings about {@code exactlyOnce} listeners, and for the cleanup of their inbox. Both
 * also apply if the application defines its own {@link JdbcInbox}.
 */
@AutoConfiguration(after = {CoordinationMessagesAutoConfiguration.class, JdbcInboxAutoConfiguration.class})
@ConditionalOnClass({JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
@ConditionalOnBean({Inbox.class, MessageSubscribers.class})
public final class ExactlyOnceAutoConfiguration {

    @Bean(destroyMethod = "")
    InboxSweeper coordinationInboxSweeper(
            ObjectProvider<Inbox> inboxes,
            BeanFactory beans,
            CoordinationProperties properties,
            Environment environment,
            LocalInstance instance) {
        String application = Objects.requireNonNullElseGet(
                properties.jdbc().application(), () -> environment.getProperty("spring.application.name", ""));
        return new InboxSweeper(
                () -> inboxes.stream()
                        .filter(JdbcInbox.class::isInstance)
                        .map(inbox -> new InboxCleanup(
                                (JdbcInbox) inbox,
                                application,
                                instance.cluster(),
                                instance.id(),
                                () -> members(beans)))
                        .toList(),
                () -> beans.getBeanProvider(Outbox.class).getIfUnique(),
                instance.time(),
                instance.scheduler());
    }

    /** Starts after messaging, when all listeners are known and this instance has joined the others. */
    @Bean
    CoordinationLifecycle coordinationExactlyOnceLifecycle(
            ObjectProvider<MessageSubscribers> subscribers,
            ObjectProvider<InboxSweeper> sweeper,
            ObjectProvider<TableInitializerBean> tables,
            DurableTopicNames durableTopics,
            CoordinationProperties properties,
            ApplicationContext context) {
        return new CoordinationLifecycle(Phases.MESSAGES + 1, context)
                .behind(StartGate.openedBy(Inbox.class, UsedBeans.of(context)))
                .onFirstStart(() -> {
                    List<Subscriber<?>> listeners = subscribers.getObject().getSubscribersWithInbox();
                    ExactlyOnceWarnings warnings = new ExactlyOnceWarnings(
                            properties,
                            durableTopics.names(),
                            members(context),
                            () -> tables.stream().allMatch(TableInitializerBean::isEmbedded));
                    listeners.forEach(warnings::warnAbout);
                    sweeper.getObject().start(listeners.size());
                });
    }

    /** Stops after messaging, because listeners use the inbox until then. */
    @Bean
    CoordinationLifecycle coordinationInboxSweeperLifecycle(
            ObjectProvider<InboxSweeper> sweeper, ApplicationContext context) {
        return new CoordinationLifecycle(Phases.MESSAGES - 1, context)
                .behind(StartGate.openedBy(Inbox.class, UsedBeans.of(context)))
                .onClose(() -> sweeper.getObject().close());
    }

    private static List<Member> members(BeanFactory beans) {
        Channel links = UsedBeans.of(beans).find(Channel.class);
        return links == null ? List.of() : links.members();
    }
}

package io.coordination.spring.autoconfigure;

import io.coordination.causal.Inbox;
import io.coordination.causal.Outbox;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.message.InboxRuntime;
import io.coordination.spring.internal.message.MessageRuntime;
import io.coordination.spring.internal.store.TableInitializerBean;
import java.util.Objects;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Auto-configuration for the warnings about {@code exactlyOnce} listeners, and for the cleanup of their inbox. Both
 * also apply if the application defines its own {@link JdbcInbox}.
 */
@AutoConfiguration(after = {CoordinationMessagesAutoConfiguration.class, JdbcInboxAutoConfiguration.class})
@ConditionalOnClass({JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
@ConditionalOnBean({Inbox.class, MessageRuntime.class})
public final class ExactlyOnceAutoConfiguration {

    @Bean
    InboxRuntime coordinationInboxRuntime(
            MessageRuntime messages,
            CoordinationProperties properties,
            LocalInstance instance,
            ApplicationContext context) {
        String application = Objects.requireNonNullElse(
                properties.jdbc().application(), context.getEnvironment().getProperty("spring.application.name", ""));
        return new InboxRuntime(
                messages,
                properties,
                instance,
                application,
                UsedBeans.of(context),
                context.getBeanProvider(Inbox.class),
                context.getBeanProvider(Outbox.class),
                context.getBeanProvider(TableInitializerBean.class));
    }
}

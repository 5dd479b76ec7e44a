package io.coordination.spring.internal.message;

import io.coordination.spring.autoconfigure.CoordinationMessagesAutoConfiguration;
import io.coordination.spring.autoconfigure.JdbcInboxAutoConfiguration;
import io.coordination.spring.internal.lock.LockContext;
import io.coordination.spring.message.FakeSynchronizer;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Creates applications with {@code @CausalListener} methods that receive their messages from a local fake synchronizer.
 */
final class ListenerContext {

    private ListenerContext() {}

    static ApplicationContextRunner with(Class<?>... beans) {
        return withMessaging(LockContext.with(beans));
    }

    static ApplicationContextRunner withDatabase(Class<?>... beans) {
        return withMessaging(LockContext.withDatabaseAnd(beans))
                .withConfiguration(AutoConfigurations.of(JdbcInboxAutoConfiguration.class));
    }

    private static ApplicationContextRunner withMessaging(ApplicationContextRunner runner) {
        return runner.withConfiguration(AutoConfigurations.of(CoordinationMessagesAutoConfiguration.class))
                .withBean(FakeSynchronizer.class);
    }
}
